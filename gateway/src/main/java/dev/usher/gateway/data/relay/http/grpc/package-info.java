/// Statuses, deadlines and message boundaries of gRPC calls, for `h2`. Of the HTTP packages it imports only `message`.
@NullMarked
package dev.usher.gateway.data.relay.http.grpc;

import org.jspecify.annotations.NullMarked;
