/// Relays the datagrams of one socket of a UDP listener: sessions, templates, sockets to Directors, and the system
/// calls that move many datagrams at once. `data.pipeline` creates the relays and decides who may send.
@NullMarked
package dev.usher.gateway.data.relay.datagram;

import org.jspecify.annotations.NullMarked;
