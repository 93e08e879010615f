/// HTTP/2 connections of clients and to Directors, with their streams, flow control and limits.
@NullMarked
package dev.usher.gateway.data.relay.http.h2;

import org.jspecify.annotations.NullMarked;
