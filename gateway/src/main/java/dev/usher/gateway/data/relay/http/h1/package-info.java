/// HTTP/1.1 connections of clients and to Directors. A client that begins with the preface is handed over to `h2`.
@NullMarked
package dev.usher.gateway.data.relay.http.h1;

import org.jspecify.annotations.NullMarked;
