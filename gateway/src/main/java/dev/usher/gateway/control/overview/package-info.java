/// Passes each gateway's verdict, flows and senders through the store, and adds up those of all gateways.
@NullMarked
package dev.usher.gateway.control.overview;

import org.jspecify.annotations.NullMarked;
