introduction: |
  # Cause codes

  A cause code says why the gateway refused a connection, request or datagram, or ended it early. The same code appears in these places:

  | Place | Where the code is |
  | --- | --- |
  | HTTP response | `code` in the problem document (`application/problem+json`); for OTLP, at the start of the `message` of its `Status` |
  | gRPC response | at the start of `grpc-message` |
  | WebSocket | the reason in the close frame |
  | [Access log](access-log.md) | `cause`, often with more in `detail` |
  | [Metrics](metrics.md) | the label `reason` of `usher_refused_total` |
  | [`usher explain`](../operate/status.md#why-was-that-refused) | beside the stage that refused |

  Later versions may add codes; they do not rename or remove any. The management API has [error codes of its own](api.md#error-codes).
columns: |
  The table shows what the gateway sends when a cause ends an exchange of each protocol. A dash means that the cause does not occur with that protocol.

  - **HTTP** is the status of the response. [An upload](../traffic/http-grpc-websocket.md#refusals) gets 503 in place of 408, and a trial request in place of 502 and 504. If the Director's response has begun, or if the connection is refused before a request was read, the gateway sends no status: it closes the connection, or resets the HTTP/2 stream.
  - **gRPC** is the `grpc-status` of the call. `RetryInfo`, like `Retry-After` in HTTP, tells the client to try again in 1 to 3 seconds.
  - **WebSocket** is the close code for a WebSocket that is open. A refused upgrade request gets the HTTP status.
  - **TCP**, which includes syslog, has no status, so the connection is closed. A client that began with `CONNECT` and still waits for the answer gets the HTTP status, with 407 in place of 401.
  - **UDP** has no status either. The datagram is refused or lost, or its session ends, and the Device is not told.
never with:
  body_too_large: WebSocket, TCP
  client_certificate_invalid: UDP
  connection_limit: WebSocket
  director_connect_failed: WebSocket
  director_timeout: UDP
  director_tls_failed: WebSocket, UDP
  director_without_http2: WebSocket, TCP, UDP
  export_malformed: WebSocket, TCP, UDP
  export_too_large: WebSocket, TCP, UDP
  export_unsupported: WebSocket, TCP, UDP
  header_timeout: gRPC, WebSocket, UDP
  header_too_large: WebSocket, UDP
  jwt_algorithm: UDP
  jwt_audience: UDP
  jwt_claim: UDP
  jwt_issuer: UDP
  jwt_keys_unavailable: UDP
  jwt_key_unknown: UDP
  jwt_lapsed: UDP
  jwt_malformed: UDP
  jwt_not_yet_valid: UDP
  jwt_signature: UDP
  jwt_subject: UDP
  jwt_too_large: UDP
  jwt_unchecked: UDP
  loop_detected: WebSocket, TCP, UDP
  no_healthy_director: WebSocket
  no_route: UDP
  not_ingest: WebSocket, TCP, UDP
  over_fair_share: WebSocket, TCP, UDP
  plain_http_on_tls: gRPC, WebSocket, TCP, UDP
  rate_limited: WebSocket
  rebalanced: UDP
  relp_on_syslog: HTTP, gRPC, WebSocket, UDP
  slow_client: WebSocket, TCP, UDP
  source_limit: WebSocket
  tls_handshake_failed: gRPC, WebSocket, UDP
  tls_on_plain_syslog: HTTP, gRPC, WebSocket, UDP
  token_ambiguous: UDP
  token_expired: UDP
  token_revoked: UDP
  token_scope: UDP
  token_unknown: UDP
  unsupported_coding: gRPC, WebSocket, TCP, UDP
meanings:
  acl_denied: The client's address is not on the allow-list of the cluster, or is on its deny list. If no cluster of the listener allows the address, the gateway closes the connection as soon as it has accepted it, before TLS. A PROXY header from an address that is not in `proxy_protocol.accept_from` is refused with this code too.
  bad_request: The client broke the rules of its protocol. Examples are malformed or ambiguous HTTP, a path with a `..` segment where routes match by path, a malformed PROXY header, broken syslog framing, and a datagram that is not of the listener's flow protocol.
  body_too_large: The body of the request is larger than `limits.body_size` of the listener. With UDP, the datagram would exceed 65,507 bytes together with the header that `source_address` adds.
  client_certificate_invalid: The client certificate that the connection began with is no longer accepted, because it has expired or was revoked, or because its authority is no longer trusted.
  cluster_disabled: The route leads to a cluster that an operator has disabled. Syslog messages and datagrams are not refused, but wait for the cluster, and have this cause only if there is no room for them.
  connection_limit: The listener already has as many connections as `limits.connections` allows, or as many UDP sessions as `limits.sessions` allows, or the limit of open files leaves no room for another. A closed syslog connection counts too, while its messages wait for a Director. Or the listener is nearly full, and the waiting traffic of the sender's cluster and tenant holds more places than are free.
  director_connect_failed: The gateway could not open a connection to a Director or send a datagram to it, and no retry at another Director succeeded.
  director_drained: The gateway has ended the exchange because its Director was drained, was removed, or fails its health checks. WebSockets are closed when the drain begins, and the rest is cut at its deadline. Failed checks end only streams and TCP connections.
  director_reset: The Director closed the connection before its response was complete, sent an invalid response or one whose head has more than 64 KiB, or became unreachable, so that the gateway cut the exchange. The `detail` in the access log says which.
  director_timeout: The Director did not begin its response within `timeouts.response`, or stopped reading the request. A nearly full listener waits only 10 s for the answer to an upload whose sender has left. With syslog, it had not taken the last messages of a closed connection after `messages.queue_timeout`.
  director_tls_failed: The TLS handshake between the gateway and the Director failed, for example because the gateway does not trust the Director's certificate.
  director_without_http2: The request needs HTTP/2, as every gRPC call does, and the Director's service does not speak it. This does not count as a failure of the Director.
  export_malformed: "An export for a cluster with `hash_on: trace_id` or `resource`, or of a token with `tenant_from`, is truncated, or is not OTLP. The Director that got it whole has refused it too, or the token has no tenant of its own."
  export_too_large: Such an export exceeds the service's `traces.export_size`, before or after decompression, a built-in limit of its structure, or all of the gateway's memory for exports.
  export_unsupported: Such an export has a content type or a compression that the gateway cannot read, and a Director has refused it too or its token has no tenant of its own.
  header_timeout: The client did not send the complete head of its request within `timeouts.header`. The same time holds for a PROXY header that has begun, and for the token on a TCP listener.
  header_too_large: The head of the request is larger than `limits.header_size` of the listener, has more than 128 header fields, or is larger than the Director accepts by HTTP/2. On a TCP listener, the PROXY header or the lines with the token are too long.
  idle_timeout: No data passed for as long as `timeouts.idle` allows. A new HTTP connection that has not yet sent an authorised request gets only `timeouts.header`.
  internal_error: The gateway met a bug of its own while it handled the exchange. The HTTP status is 503 and not 500, so that telemetry exporters send their data again.
  jwt_algorithm: The algorithm of the JWT is not asymmetric, or does not fit its key.
  jwt_audience: The JWT is meant for another audience.
  jwt_claim: A claim of the JWT is missing, or is no valid attribute.
  jwt_issuer: The issuer of the JWT is not accepted here.
  jwt_keys_unavailable: The JWT's key is not known, and the issuer's keys cannot be fetched, or none of them is for signatures.
  jwt_key_unknown: The issuer does not publish the key that the JWT names.
  jwt_lapsed: The JWT of an open exchange has expired, or its key is no longer published.
  jwt_malformed: The token is no signed JWT, lacks its subject or `exp`, has a critical extension, or declares itself to be no access token, as an ID token may.
  jwt_not_yet_valid: The JWT's `nbf` is more than a minute ahead.
  jwt_signature: The signature of the JWT is wrong.
  jwt_subject: The subject of the JWT is not allowed here.
  jwt_too_large: The JWT is longer than 8KiB.
  jwt_unchecked: "A new JWT could not be checked now: too many wait, its address has sent over 100 different bad ones and goes on with over 10 a second (100 times as many if no known key fits them), or its key is unknown and the keys were fetched less than 5 s ago."
  listener_changed: A reload removed the listener of this connection, or changed it in a way that open connections cannot follow.
  loop_detected: The request has come back, through listeners, other gateways or proxies, to the listener and route that have relayed it, or has passed ten gateways. The HTTP status is 503 and not 508, so that senders keep their data.
  no_healthy_director: No Director of the cluster can take the exchange, because all of them are unhealthy, ejected, drained or disabled.
  no_route: No route of the listener matches the host, method, path and headers of the request. On a TCP listener, no route matches the TLS server name. A request other than a POST or PUT, and any gRPC call, also gets this cause if it may not have [its service's secret or tenant](../traffic/routing.md#let-senders-only-send).
  not_ingest: A POST or PUT belongs to no [ingest protocol](ingest.md) that its route passes. Either the route has `ingest`, or its service adds a secret or a tenant and the route names no paths. The status is 503, so that the sender keeps its data. A gRPC call gets `no_route` instead.
  not_ready: The gateway has not yet loaded the cluster or checked its Directors. This also happens when it starts while the store is unreachable and it has no usable copy of the store, and when it cannot decrypt a secret of the service's headers.
  overloaded: A limit of the gateway or of the Directors is reached. The gateway sheds load, is short of buffer memory or has a full queue, or every Director has as many exchanges as `circuit_breaker.max_in_flight` allows.
  over_fair_share: The cluster's Directors are full, and the request's tenant has sent more than [its share](../traffic/rate-limits.md#fair-shares).
  plain_http_on_tls: The client sent plain HTTP to a listener that expects TLS.
  rate_limited: The client exceeded one of the listener's rates for connections, TLS handshakes, requests or datagrams. Only requests get a status; a connection over a rate is closed, and a datagram is not relayed.
  rebalanced: The gateway ended a long-lived stream so that its client opens it again and reaches a Director with less load, or leaves an isolated gateway.
  route_changed: The configuration changed while the exchange was open, and its route now leads to another cluster or service, its Director has another address or port, or a header that the service sets has another value.
  shutting_down: The gateway is stopping, or is handing its sockets to a new process. WebSockets are closed at once, and other exchanges are cut when `gateway.shutdown.drain_timeout` has passed.
  slow_client: The client sent its request body more slowly than `timeouts.body` and `limits.min_body_rate` allow, or left the response unread for longer than `timeouts.read`.
  source_limit: The client's address already has as many connections as `limits.connections_per_source` allows, or as many UDP sessions as `limits.sessions_per_source` allows. Concurrent HTTP/2 requests count like connections.
  relp_on_syslog: A connection to a syslog listener began with RELP's `open` command.
  tls_on_plain_syslog: A connection to a syslog listener without TLS began with a TLS handshake.
  tls_handshake_failed: The TLS handshake between the client and the gateway failed or took longer than `timeouts.handshake`.
  token_ambiguous: "The target has `cluster_of: token`, and two clusters accept the token or JWT."
  token_attribute_missing: "The gateway cannot tell the Director the tenant, or another attribute that the service sends as a header or in its `path_prefix`. The token lacks the attribute, a sender without a token has it neither from its certificate nor from a registered Device, or the service cannot take the tenant of its cluster. In a path, the attribute must be one plain segment. Messages of Devices wait instead."
  token_expired: The access token is known, but its expiry date has passed.
  token_missing: The listener or the cluster requires an access token, and the client sent none.
  token_revoked: The access token was revoked, or it was removed from the configuration file while the exchange that it had authorised was still open. The same holds for a JWT's issuer or subject.
  token_scope: The access token is valid, but not at this listener or not from this source address.
  token_unknown: The cluster has no such access token. The token is mistyped, belongs to another cluster, was removed from the configuration file, or is older than the cluster's last 1,000 revoked tokens.
  unknown_cluster: The route names a cluster that exists neither in the configuration file nor in the store.
  unsupported_coding: The request has a `Transfer-Encoding` other than `chunked`.
remedies:
  acl_denied: Look up `source` in the access log, and add that address to `access.restriction.sources` of the cluster, or take it off the deny list. If it is the address of a proxy, add the proxy to `trusted_proxies` or `proxy_protocol.accept_from` of the listener.
  bad_request: Read `detail` in the access log, and correct the client. Check that the client speaks the protocol and the framing that this listener expects.
  body_too_large: Make the sender's batches smaller, or raise `limits.body_size`. Sending the same request again does not help.
  client_certificate_invalid: Give the client a valid certificate, and let it connect again. If the certificate should be valid, check `tls.client_ca_file` and `tls.crl_file` of the listener.
  cluster_disabled: Run `usher enable cluster NAME`, or route the clients to another cluster.
  connection_limit: Compare `usher_listener_connections` or `usher_udp_sessions` with the limit. Raise the limit, together with the process's limit of open files, or add a gateway. If `usher status` says that waiting traffic holds too many places, mend the Directors of the cluster that it names. If a syslog listener has far fewer open connections than its limit, closed connections hold the places, so bring back the Directors that their messages wait for.
  director_connect_failed: Check with `usher get directors` that the Director is up, that the port of its service is right, and that no firewall is in between.
  director_drained: Nothing, if the client reconnects or retries, as it then reaches another Director. To give long requests more time, raise `--timeout` of `usher drain`, `update.drain_timeout` or `gateway.shutdown.drain_timeout`.
  director_reset: Read the log of the Director that the access log names; look for a crash, a restart or a limit of its own. The Director may have processed the request, so a retry can deliver the data twice.
  director_timeout: Check the load of the Director and of whatever it writes to. If it normally needs this long, raise `timeouts.response`, or `messages.queue_timeout` for syslog.
  director_tls_failed: Read `detail` in the access log, and compare `ca` and `server_name` in `services.NAME.tls` of the cluster with the Director's certificate. If the Director asks for a client certificate, set `gateway.client_certificate`.
  director_without_http2: Route gRPC to the service with the Director's gRPC port, and check `services.NAME.protocol` of the cluster.
  export_malformed: The response and the access log's `detail` name the place. Compare the sender's protocol and compression with its headers.
  export_too_large: Let the sender make smaller batches, or raise the limit that the response names, `traces.export_size` or the gateway's memory.
  export_unsupported: Let the sender use protobuf or JSON, with gzip, zlib, zstd, snappy, lz4 or no compression.
  header_timeout: Check the client and the network for stalls. Raise `timeouts.header` for clients on very slow links.
  header_too_large: Let the client send fewer or shorter headers, or raise `limits.header_size` and the Director's own limit.
  idle_timeout: Nothing, if the client connects again when it has data. Otherwise raise `timeouts.idle`, or let the client send keep-alive messages.
  internal_error: Find the stack trace in the gateway's process log, and report it as a bug.
  jwt_algorithm: Let the issuer sign them with RSA, ECDSA or Ed25519.
  jwt_audience: Let the senders ask for the audience that `usher explain --refused` names.
  jwt_claim: "`usher explain --refused` names the claim."
  jwt_issuer: Compare `access.tokens.issuers` with `usher explain --refused`.
  jwt_keys_unavailable: The gateway's log names the issuer and the reason.
  jwt_key_unknown: Check where the gateway gets the issuer's keys, and that the senders renew their tokens.
  jwt_lapsed: Nothing, if the sender connects again with a new JWT.
  jwt_malformed: "`usher explain --refused` says what they lack."
  jwt_not_yet_valid: Check the clocks of the gateway and the issuer.
  jwt_signature: Check where the gateway gets the issuer's keys, and that the tokens are sent whole.
  jwt_subject: Compare the issuer's subjects with `usher explain --refused`.
  jwt_too_large: Let the issuer put fewer claims into them.
  jwt_unchecked: "`usher explain --refused` names the limit and the senders."
  listener_changed: Nothing, if the client connects again. If the listener was removed, point the client at another one.
  loop_detected: Follow the request id through the access logs of the gateways, and correct the target, fallback or copy that leads back. Two gateways that are each other's fallback refuse this way while both clusters are down.
  no_healthy_director: Run `usher get directors` to see why each one is out. Start the Directors, end their drains, or correct the cluster's `health` settings if the checks ask the wrong port or path.
  no_route: Compare the request with the listener's `routes`, for example with `usher explain --source IP --listener NAME --host HOST --path PATH`, and with [what `ingest` matches](ingest.md). Correct the client's address, or add a route.
  not_ingest: "Nothing, if the request is a query. If it sends data, add its protocol to `match.ingest`, or add a route with `match: {path_prefix: PATH}`. The flags are `--ingest` and `--path-prefix`. `usher explain --refused` shows the line with the path."
  not_ready: Send traffic only to gateways whose `/readyz` answers 200. If the state lasts, `/readyz?verbose` and `usher get gateway` show what is missing.
  overloaded: Read `detail` in the access log, and check `usher_shedding_load` and `usher_director_in_flight`. Give the gateway more memory or processors, add gateways or Directors, or raise the limit that was reached.
  over_fair_share: Nothing, if the flood is short and the Agents repeat their requests. Otherwise let the tenant that `usher status` names send less, or add Directors.
  plain_http_on_tls: Change the client's address from `http://` to `https://`, or point it at a listener without TLS.
  rate_limited: Let the client send larger batches and reuse its connections, or raise the rate in the listener's `limits`.
  rebalanced: Nothing, if the client opens the stream again. To move streams only on request, set `balancing.rebalance.automatic` to `false`.
  route_changed: Nothing, if the client retries, as it then follows the new route.
  shutting_down: Nothing, if the client reconnects to another gateway or to the new process. If requests are cut, raise `gateway.shutdown.drain_timeout`.
  slow_client: Check the client and its link. For links that are slow by nature, lower `limits.min_body_rate`, or raise `timeouts.body` and `timeouts.read`.
  source_limit: If many clients share one address behind NAT, raise the limit. If they come through a proxy, add it to `trusted_proxies` or `proxy_protocol.accept_from`. Otherwise look for a client that leaks connections.
  relp_on_syslog: Send syslog by TCP, or relay RELP by a `tcp` listener without `framing`.
  tls_on_plain_syslog: Point the sender at a listener with `tls`, or turn its TLS off.
  tls_handshake_failed: Read `detail` in the access log. Check that the client trusts the listener's certificate, supports its TLS versions and ciphers, and presents a certificate if `tls.client_ca_file` is set.
  token_ambiguous: "`usher explain` names the two clusters. Remove the token from one, or give their issuers different subjects or audiences."
  token_attribute_missing: "`usher explain --token NAME` names the attribute or the key to write. Add an attribute in the configuration file, or with `usher edit token NAME --cluster CLUSTER`."
  token_expired: Create a new token with `usher create token`, and give it to the client. `usher_token_not_after_seconds` shows which tokens expire next. A sender with an expired JWT does not read its renewed token; restart or update it.
  token_missing: "Let the client send `Authorization: Bearer TOKEN`. For Devices that cannot send a token, set `token: not_required` on their listener, and restrict them by address."
  token_revoked: Nothing, if the client is meant to be locked out. Otherwise give it a new token.
  token_scope: Compare the token's `listeners` and `sources` with the access log, and create a token that covers this client.
  token_unknown: Check with `usher get tokens --cluster NAME` that the token belongs to the cluster that the route leads to. Its value cannot be shown again, so create a new token if in doubt.
  unknown_cluster: Create the cluster, or correct its name in the listener's `target` or `routes`. `usher get gateway` lists such routes.
  unsupported_coding: Let the client compress with `Content-Encoding`, which the gateway passes on unchanged.
