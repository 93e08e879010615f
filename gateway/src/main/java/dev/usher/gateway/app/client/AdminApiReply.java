package dev.usher.gateway.app.client;

import java.net.http.HttpHeaders;

/// A whole response of the management API. *Immutable.*
record AdminApiReply(int statusCode, HttpHeaders headers, String body) {}
