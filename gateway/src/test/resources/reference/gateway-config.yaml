introduction: |
  # Gateway configuration

  This page lists every key of the file that `usher gateway FILE` reads. [`config/gateway.yaml`](../../config/gateway.yaml) is a complete example, and [`config/minimal.yaml`](../../config/minimal.yaml) a small one.
  `usher validate FILE` reports all mistakes of a file at once. [Reloading](../operate/reload.md) says which keys can change while the gateway runs.

  Durations are written as `500ms`, `30s`, `5m`, `1h` or `2d`, and sizes as `512B`, `32KiB`, `64MiB` or `2GiB`. Relative paths start at the folder of the file. Unknown keys are mistakes.
  A dash in the column Default means that the key may be left out; a section that is left out has the defaults of its keys, or is switched off if one of them is required.
  In headings, `[]` stands for each item of a list, and `listeners[tcp]` for each listener with `protocol: tcp`.

  | Part | Sections |
  | --- | --- |
  | The process | [`gateway`](#gateway), [`admin`](#admin), [`metrics`](#metrics), [`control`](#control), [`store`](#store), [`log`](#log), [`tracing`](#tracing) |
  | Listeners | [HTTP](#listenershttp), [TCP and syslog](#listenerstcp), [UDP](#listenersudp) |
  | Clusters | [`clusters`](#clusters), [`directors`](#clustersdirectors), [`access`](#clustersaccess), [`balancing`](#clustersbalancing), [`health`](#clustershealth), [`update`](#clustersupdate) |
defaults:
  listeners[].target: this or `routes`
  listeners[].routes: this or `target`
  listeners[udp].timeouts.idle: "`1h` with `flow`, else `1m`"
  store.secret_key: required for PostgreSQL
  clusters[].directors: required
  clusters[].directors[].port: the cluster's `port`
  clusters[].services.<name>.tls.enabled: "`true` with `protocol: h2`, else `false`"
  clusters[].update.cron: "required with `method: schedule`, unless `interval` is given"
# A key that is not listed here gets its comment from config/gateway.yaml. Those below have a comment that needs the
# lines around it to be understood.
keys:
  version: The version of this file format.
  gateway: Settings of the gateway process itself.
  admin: The address that serves the management API, the console, `/livez`, `/readyz` and `/metrics`, and who may use it.
  log: The process log and the access log.
  store.url: The database. Write `sqlite:path` for one gateway, or `postgresql://user@host:port/database` for several, with the optional parameters `sslmode`, `sslrootcert`, `sslcert`, `sslkey` and `currentSchema`.
  store.password: The password for PostgreSQL, unless `url` contains it.
  gateway.name: The name of this gateway in logs and for other gateways. It may be written as `${env:NAME}` or `${file:path}`.
  gateway.device_accounts: For how many source addresses each TCP and UDP listener keeps an account of their traffic, which `usher get devices` shows. Traffic of further addresses is relayed all the same.
  gateway.zone: The zone in which this gateway runs, for clusters with `prefer_local_zone`. It may be written as `${env:NAME}` or `${file:path}`.
  gateway.load_shedding: When the gateway counts as overloaded. It then answers a part of what its heaviest sources send with 503 and `Retry-After`.
  gateway.load_shedding.event_loop_lag: The gateway is overloaded when an event loop is this late three times in a row, and has used a processor for a quarter of this time before each. `0s` switches this check off.
  gateway.load_shedding.heap_percent: The gateway is overloaded when this percentage of the heap stays in use after a full garbage collection. `0` switches this check off.
  admin.address: Where the gateway listens for operators, scripts and probes. An address other than loopback needs `tls`.
  admin.tls: The certificate with which the admin address serves HTTPS. With it, HTTP/2 is offered beside HTTP/1.1.
  admin.api_tokens[].name: The name of the API token, unique in this list.
  admin.api_tokens[].permissions: What the token may do. A permission is `CLUSTER_`, `DIRECTOR_` or `DEVICE_`, followed by `READ`, `CREATE`, `UPDATE` or `DELETE`.
  admin.users[].email: The address with which the user logs in. It must be unique, ignoring case.
  admin.users[].permissions: What the user may do, with the same permissions as for API tokens.
  admin.sessions.idle: A login session ends after this time without a request.
  admin.sessions.absolute: A login session ends this long after the login, even if it is in use.
  metrics.address: Where the gateway serves `/metrics` to scrapers.
  control.address: Where the gateway listens for sidecars.
  log.access.format: The format of the [access log](access-log.md); `off` switches it off.
  log.access.file: The file that the access log is appended to, or `stdout` for standard output.
  tracing.endpoint: The URL that spans are sent to. If it has no path, `/v1/traces` is added.
  tracing.headers: HTTP headers that are sent with each export.
  tracing.headers.<name>: The value of the header with this name.
  listeners[].name: The name of the listener in logs, metrics and tokens. It must be unique.
  listeners[].protocol: What the listener accepts. `http` covers HTTP/1.1, HTTP/2, gRPC and WebSocket; `tcp` covers syslog and any other stream; `udp` covers syslog, flows and SNMP, and needs Linux.
  listeners[http].address: Where the listener accepts connections. Write an IPv6 address as `[address]:port`. With port 0, the system chooses a port.
  listeners[tcp].address: Where the listener accepts connections, written as for HTTP.
  listeners[udp].address: Where the listener receives datagrams. With `0.0.0.0` or `[::]`, a reply leaves from the address that the Device sent to.
  listeners[].tls: The certificates with which the listener terminates TLS; without this section it accepts plain connections. The files are loaded again within 5 seconds of a change.
  listeners[].tls.certificates: The certificates of the listener. It presents the one for the server name that the client requests, or the first one if none matches.
  listeners[].tls.certificates[].cert_file: The certificate chain in PEM, with the server's certificate first.
  listeners[].tls.certificates[].key_file: The private key of the certificate, in PEM.
  listeners[].tls.client_ca_file: Certificate authorities in PEM. With this key, each client must present a certificate that one of them has signed. On an HTTP listener, Directors get its subject as `X-Usher-Client-Subject`.
  listeners[].tls.crl_file: Revocation lists in PEM or DER, signed by the authorities of `client_ca_file`.
  listeners[http].routes: The routes that choose a cluster and a service for each request. The first one that matches is used.
  listeners[tcp].routes: The routes that choose a cluster and a service by the TLS server name. The first one that matches is used.
  listeners[udp].routes: Use `target` instead, as datagrams have nothing that a route could match.
  listeners[].target: The cluster and the service that get all traffic of the listener.
  listeners[].target.cluster: A cluster of this file or, with a store, one that is created by the console, the command line or the API. That one need not exist yet.
  listeners[].target.service: A service that all Directors of the cluster have.
  listeners[].routes[].match: The conditions of the route, all of which must hold. Without it, the route matches everything.
  listeners[].routes[].target: The cluster and the service that get the traffic of this route.
  listeners[].routes[].target.cluster: A cluster of this file or of the store, as in the listener's `target`.
  listeners[].routes[].target.service: A service that all Directors of the cluster have.
  listeners[tcp].routes[].match.host: The TLS server name, or `*.` and a name for all names below it. It needs `tls` or `tls_passthrough`.
  listeners[tcp].routes[].match.path_prefix: Only HTTP listeners allow this key.
  listeners[tcp].routes[].match.header: Only HTTP listeners allow this key.
  listeners[udp].routes[].match.host: UDP listeners do not allow this key.
  listeners[udp].routes[].match.path_prefix: Only HTTP listeners allow this key.
  listeners[udp].routes[].match.header: Only HTTP listeners allow this key.
  listeners[].routes[].match.header.<name>: On an HTTP listener, the value that the header with this name must have.
  listeners[].limits: Limits of this listener. Each holds for one gateway.
  listeners[].timeouts: How long the listener waits for clients and Directors.
  listeners[http].forwarded_header: The header in which `trusted_proxies` pass on the client's address, `X-Forwarded-For` or `Forwarded` (RFC 7239). The other one is ignored, because proxies may pass it on as the client wrote it.
  listeners[].limits.connections: How many connections may be open. Further ones are closed as soon as they are accepted.
  listeners[tcp].limits.connections_per_source: How many connections one address may have open. Behind a proxy of `accept_from`, the limit holds for each forwarded address.
  listeners[].limits.connections_per_second: How many new connections are accepted in a second; further ones are closed. Of this and the other rates, a second's worth may be used at once.
  listeners[].limits.connections_per_second_per_source: How many new connections one address may open in a second. Trusted proxies are exempt.
  listeners[].limits.handshakes_per_second: How many TLS handshakes may begin in a second; further connections are closed before theirs begins. It needs `tls`.
  listeners[http].proxy_protocol: Whether the listener reads headers of the PROXY protocol.
  listeners[http].limits.body_size: The largest body that a request may have. Bodies are streamed, so a large one needs no more memory.
  listeners[http].limits.requests_per_second_per_source: How many authorised requests one address may send in a second. Further ones get 429 and `Retry-After`.
  listeners[http].limits.requests_per_second_per_token: How many requests may come in a second with one token or, without a token, with one subject of a client certificate.
  listeners[].timeouts.handshake: How long a client may take for the TLS handshake.
  listeners[].timeouts.connect: How long the gateway may take to connect to a Director.
  listeners[http].timeouts.header: How long a client may take from the first byte of a request to the end of its headers.
  listeners[http].timeouts.body: How long a client may take for a body with `Content-Length`, plus the time that `limits.min_body_rate` adds. Time in which the gateway does not read is not counted.
  listeners[http].timeouts.idle: The longest pause between two requests, two parts of a body, or two frames of a WebSocket.
  listeners[tcp].framing: Where syslog messages end. `auto` decides by the first messages, lets a NUL end a line too, and finds messages without line ends. With `none`, bytes are relayed both ways, a connection ends with its Director, and `director_framing`, `spread`, `resend` and `messages` are not allowed.
  listeners[tcp].tls_passthrough: Whether the Director answers the TLS handshake, in place of the gateway. Routes can then match the server name by `host`.
  listeners[tcp].token: "How a client proves that it may connect. With `required`, it sends an HTTP `CONNECT` request with `Proxy-Authorization: Bearer TOKEN` before its data. With `first_line`, it sends the line `Bearer TOKEN`. With `client_certificate`, its certificate takes the token's place. `as_cluster` means `required` if the cluster requires tokens, which is a mistake with `framing` or `tls_passthrough`."
  listeners[tcp].proxy_protocol: Whether the listener reads and sends headers of the PROXY protocol.
  listeners[tcp].proxy_protocol.send: "`v1` and `v2` send a PROXY header to Directors, like `source_address: proxy_v1` and `proxy_v2`."
  listeners[tcp].timeouts.header: How long a client may take to finish a PROXY header that it has begun, and to send the token.
  listeners[tcp].timeouts.idle: A connection is closed after this time without a byte in either direction. A Device that has vanished is noticed after 4 minutes in any case.
  listeners[tcp].timeouts.response: Without framing, this time replaces `idle` once one side has ended its output.
  listeners[tcp].messages.max_size: Messages that are longer are truncated. The origin that `syslog_header` inserts counts too.
  listeners[tcp].messages.resend_window: After this many bytes, the Director has to confirm what it got. For that the gateway ends its output, waits for the Director to close, and connects again. This is about the most that is sent twice after a failure.
  listeners[tcp].messages.confirm_interval: The Director also has to confirm after this time. Keep it below the Director's own idle timeout.
  listeners[tcp].messages.confirm_timeout: If a Director neither reads nor confirms for this long, the connection's messages go to another one.
  listeners[udp].token: Datagrams carry no token. If the cluster requires tokens, `as_cluster` is a mistake, and the listener has to say `not_required`.
  listeners[udp].receive_buffer: The receive buffer that the gateway asks of the kernel for each socket; it has one socket for each processor. Without `CAP_NET_ADMIN`, the kernel grants at most `net.core.rmem_max`.
  listeners[udp].limits.sessions: How many sessions may be open. Each has a socket, so the gateway uses at most half of its limit of open files for them.
  listeners[udp].limits.sessions_per_source: How many sessions one address may have.
  listeners[udp].limits.queue_size: How many bytes of datagrams may wait for Directors, for each processor. One session may use a quarter of it.
  listeners[udp].timeouts.idle: A session ends after this time without a datagram.
  listeners[udp].templates.size_per_exporter: How much of the cache one observation domain of one exporter may use.
  listeners[udp].templates.size: The size of the whole cache. Exporters that began less than a second ago may use only the first half.
  listeners[udp].templates.refresh: How often a Director gets the templates again, in case it was restarted unnoticed.
  clusters[].name: The name of the cluster. It must be unique.
  clusters[].plaintext: Allows sidecars and gateways to coordinate without `tls` on addresses other than loopback.
  clusters[].directors: The Directors of the cluster, an odd number from 3 to 15.
  clusters[].tls.enabled: Whether sidecars and gateways use TLS. For a managed cluster, the gateway makes the certificates, and the other keys are not allowed.
  clusters[].tls.also_trusted: While the authority or the shared certificate is being replaced, the other one, in PEM.
  clusters[].directors[].name: The name of the Director. It must be unique in the whole file.
  clusters[].directors[].address: Where gateways and sidecars reach the Director's machine.
  clusters[].directors[].zone: The zone in which the Director runs, for `prefer_local_zone`.
  clusters[].directors[].services.<name>: The port of the service with this name.
  clusters[].access.restriction: The allow-list, which admits clients by their source address.
  clusters[].access.restriction.enabled: Whether the allow-list is in force. If it is, and `sources` is empty, all clients are refused.
  clusters[].access.tokens: The access tokens of the cluster.
  clusters[].access.tokens.enabled: Whether clients need an access token. A listener's `token` can override this.
  clusters[].access.tokens.list: The tokens that the cluster accepts. `usher token new` generates a token with its entry.
  clusters[].access.tokens.list[].name: The name of the token in logs and metrics. It must be unique in the cluster.
  clusters[].balancing.hash_on: What `consistent_hash` hashes. If a request lacks that token or header, its source address is used.
  clusters[].balancing.local_zone_min_percent: With `prefer_local_zone`, the percentage of the zone's weight that must be available. With less, the gateway uses the Directors of all zones.
  clusters[].balancing.circuit_breaker: When a gateway stops sending new exchanges to one service of a Director.
  clusters[].balancing.circuit_breaker.max_in_flight: A service gets nothing new while it has this many requests, streams or unframed TCP connections in flight. If all Directors are at the limit, the answer is 503. `0` means no limit.
  clusters[].balancing.circuit_breaker.failures: A service is ejected after this many failures in a row, for 1 second at first, and for up to 30 seconds if it happens again.
  clusters[].balancing.rebalance.automatic: Whether streams move by themselves. With `false`, they move only after `usher rebalance`.
  clusters[].health.check: With `http`, an HTTP/1.1 request for `path` must get a status 2xx or 3xx. With `tcp`, the Director must accept a connection. With `grpc`, `grpc.health.v1.Health/Check` must return `SERVING`.
  clusters[].health.interval: The time from the start of one check to the start of the next.
  clusters[].health.timeout: How long one check may take.
  clusters[].retry.budget_percent: How many retries are allowed for every hundred requests.
  clusters[].retry.minimum_per_second: How many retries are allowed in each second, however few requests there are.
  clusters[].services.<name>: The settings for the Directors' service with this name.
  clusters[].services.<name>.tls: TLS from the gateway to this service. If it is left out, TLS is used only with the protocol `h2`.
  clusters[].services.<name>.tls.enabled: Whether TLS is used. With protocols other than `h2`, this key must be written if `ca` or `server_name` is; with `false`, those are ignored.
  clusters[].update.mode: The gateways run the rollout by themselves; there is no other mode.
  clusters[].update.cron: When scheduled rollouts start, as five cron fields, or six with seconds in front. Its times must be at least 30 seconds apart. If both the day of the month and the day of the week are given, either is enough.
  clusters[].update.time_zone: The time zone of `cron`. A fixed time fires once, even if summer time skips or repeats it. If the minute or the hour begins with `*`, `cron` fires whenever the clock matches.
