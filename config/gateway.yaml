# A large example of a gateway's file. docs/reference/gateway-config.md and usher schema list every key.
#
# Durations are written as 500ms, 30s, 5m, 1h or 2d, sizes as 512B, 32KiB, 64MiB or 2GiB. Paths are relative to this file's
# folder. Settings with a default may be left out; with "Default: none" the feature is then off. Unknown keys are errors.
# docs/operate/configuration.md has the other forms of values, references such as ${env:NAME}, and YAML merges.
# Check a file with: usher validate gateway.yaml
#
# A gateway reads its file again on SIGHUP, and when the file or one that it names by ${file:...} has changed. If it finds
# a mistake, or cannot bind a listener, it applies nothing. Listeners, clusters, users and API tokens can change while it
# runs; docs/operate/configuration.md says what open connections notice. A file with any other change is rejected, as that needs a
# restart. usher reload --or-replace, and systemctl reload, apply it by a new process that takes over the sockets.

# The version of this format. Required: 1.
version: 1

# The gateway process.
gateway:
  # Its name in logs and for other gateways; or ${env:NAME} or ${file:path} with it. Default: usher.
  name: edge-1
  # Folder for the gateway's own files: incidents; spools; the socket for usher reload and --takeover; with a store, a copy of it, used when the
  # gateway starts while the store is away. Default: data.
  data_dir: data
  # Of how many source addresses each TCP and UDP listener keeps an account (usher get devices). Traffic of further ones is
  # relayed all the same. 1..100000. Default: 10000.
  device_accounts: 10000
  # Where it runs, for clusters with prefer_local_zone; or ${env:NAME} or ${file:path} with it. Default: none.
  zone: eu-west-1a
  # How many refusals `usher explain` remembers, and as many other exchanges for each event loop. 0..100000. Default: 1000.
  explain_history: 1000
  # How many threads relay traffic. 1..256. Default: one for each processor, as memory allows.
  # event_loops: 4
  # Whether a busy event loop saves CPU time by pauses, which add up to 1 ms to each step of a request. Default: true.
  event_loop_pauses: true
  # Whether it relays synthetic traffic for up to 2 s before it listens, so that its first requests are fast. Default: true.
  warm_up: true
  # When the gateway is overloaded, and answers a part of what its heaviest sources send with 503 and Retry-After.
  load_shedding:
    # An event loop is this late three times in a row; 0s for never. 0s..10s. Default: 500ms.
    event_loop_lag: 500ms
    # So much of the heap stays in use after a full garbage collection; 0 for never. 0..99. Default: 90.
    heap_percent: 90
  # What happens on SIGTERM.
  shutdown:
    # How long /readyz reports "not ready" before the listeners close. 0s..5m. Default: 5s.
    ready_delay: 5s
    # How long requests in flight may then take to finish; also those of a listener that a reload ends. 0s..1h.
    # Default: 30s.
    drain_timeout: 30s
  # What the gateway presents to Directors that ask for a certificate, also in health checks. Loaded again when its files
  # change. Default: none.
  client_certificate:
    # The certificate and its chain: PEM in any order, or PKCS #12. Required.
    cert_file: certs/gateway.crt
    # Its private key. Leave it out if cert_file holds the key.
    key_file: certs/gateway.key

# The management API, /livez, /readyz and /metrics.
admin:
  # An address other than loopback needs tls. Default: 127.0.0.1:8480.
  address: 127.0.0.1:8480
  # Whether users with TRAFFIC_TAP may read live traffic (usher tap). Default: true.
  taps: true
  # With it, HTTP/2 is offered beside HTTP/1.1. Default: none.
  tls:
    # The certificate and its chain: PEM in any order, or PKCS #12. Required.
    cert_file: certs/gateway.crt
    # Its private key. Leave it out if cert_file holds the key.
    key_file: certs/gateway.key
  # Proxies whose X-Forwarded-For and Host are trusted: IP addresses, ranges or CIDR blocks. Default: none.
  trusted_proxies: []
  # Tokens for scripts; `usher token new --name NAME --api EMAIL` generates one with its entry. Default: none.
  api_tokens:
      # Unique. Required.
    - name: ci
      # Who is responsible for it; shown in the activity log. Required.
      email: ci@example.com
      # SHA-256 of the whole token. Required.
      digest: "sha256:3f1f5cbd2c0bd1bd0b3ef0f0a2c3d1f9a1b1f0c55ea2d30c3c84e6ab6d1c2e01"
      # The roles admin, operator and viewer; or CLUSTER_, DIRECTOR_ and DEVICE_, each with READ, CREATE, UPDATE or
      # DELETE; or TRAFFIC_TAP. Required.
      permissions: [CLUSTER_READ, DIRECTOR_READ, DIRECTOR_UPDATE]
  # People who may log in. With a store but neither users nor api_tokens, the first start creates the user admin@localhost.
  # It prints the password once on a terminal, and otherwise writes it to the file first-user.password. The password's
  # hash is stored in first-user.json beside a SQLite database, or in PostgreSQL for all gateways.
  # This user is valid until this list has an entry. Default: none.
  users:
      # Unique, ignoring case. Required.
    - email: ops@example.com
      # The output of `usher password`, or ${file:path} or ${env:NAME} with it. Required.
      password_hash: "$argon2id$v=19$m=65536,t=3,p=1$YWFhYWFhYWFhYWFhYWFhYQ$iJ/eUZorhPBDwV4V46aJZ4BdVZuIZun8DGvYoVOtW+k"
      # As for api_tokens. Required.
      permissions: [operator, CLUSTER_CREATE]
  # Single sign-on by OpenID Connect, beside the local users. Default: none.
  oidc:
    # The provider's URL. Required.
    issuer: https://id.example.com/realms/company
    # As registered at the provider. Required.
    client_id: usher
    # Default: none, for a public client.
    # client_secret: ${file:oidc.secret}
    # The console's page /login as browsers reach it. Required.
    redirect_url: https://gateway.example.com:8480/login
    # Asked for beside openid and email. Default: none.
    scopes: [groups]
    # Default: email.
    email_claim: email
    # Admits users with email_verified: false. Default: false.
    allow_unverified_email: false
    # Default: groups.
    groups_claim: groups
    # Who may log in. Required.
    groups:
        # As the provider names it. Required.
      - name: support
        # As for api_tokens. Required.
        permissions: [CLUSTER_READ, DIRECTOR_READ, DEVICE_READ]
    # PEM. The authorities to verify the provider with. Default: those that Java trusts.
    # ca: ${file:provider-ca.crt}
    # The proxy through which the gateway reaches the provider. Default: none.
    # proxy: http://proxy.example.com:3128
  # When login sessions end.
  sessions:
    # After this time without a request. Default: 30m.
    idle: 30m
    # After this time in any case. Default: 12h.
    absolute: 12h

# A second address for /metrics, for scrapers that must not reach the admin address. Default: none.
metrics:
  # Required.
  address: 127.0.0.1:9464
  # A file with the bearer token that scrapers must send. The gateway reads it at each scrape. Without it, whoever
  # reaches the address sees the names of tokens and tenants. Default: none.
  token_file: secrets/metrics-token

# Where sidecars connect, by gRPC over TLS. Needs a store. Default: none.
control:
  # Required.
  address: 0.0.0.0:8482
  # Where sidecars reach this gateway: a host, or host:port. The certificate below must contain this host. It is written
  # into the configuration file that can be downloaded for a cluster's sidecars. If left out, it is address; for 0.0.0.0
  # or [::] the machine's first address that is not loopback, or else 127.0.0.1. May be ${env:NAME} or ${file:path}.
  advertise: gateway-1.example.com
  # The gateway's certificate. Sidecars verify it with `ca_file` in their `gateways`; a new Director's setup
  # commands take that from the end of cert_file, where `usher certificate server` puts the authority. Required.
  tls:
    # The certificate and its chain: PEM in any order, or PKCS #12. Required.
    cert_file: certs/gateway.crt
    # Its private key. Leave it out if cert_file holds the key.
    key_file: certs/gateway.key

# Database for what is created through the API (Directors, clusters, tokens), the activity log, the certificate authorities,
# and the enrolments and epoch of sidecars. `store:` with nothing below it is the SQLite file data/usher.db. Without the key
# there is no database, and the gateway serves only the clusters of this file. Default: none.
store:
  # sqlite:path for one gateway, postgresql://user@host:port/database for several, with the parameters of
  # docs/operate/store.md; or ${file:...} with all of it. Default: sqlite:data/usher.db.
  # Off loopback, the default of sslmode is verify-full. A database without TLS needs sslmode=disable.
  url: postgresql://usher@db.example.com:5432/usher?sslmode=verify-full
  # For PostgreSQL, unless the url contains it. Default: none.
  password: ${file:secrets/store-password}
  # Encrypts private keys in the store: 32 random bytes as 64 hexadecimal digits or in base64, the same for all gateways of
  # the store. Required for PostgreSQL; for SQLite a key is generated in a file beside the database. Default: none.
  secret_key: ${file:secrets/store-key}
  # A gateway that starts while the store is away serves its own copy, in which tokens revoked since are still valid. An
  # older copy than this is not used: its clusters answer 503 until the store is back. 0s: the copy is never used.
  # 0s..365d. Default: 1d.
  copy_valid_for: 1d

# Logs.
log:
  # Format of the process log, which goes to standard error: text or json. Default: text.
  format: text
  # The access log: one line for each request.
  access:
    # text, json or off. Default: text.
    format: json
    # A path, or stdout. Default: stdout.
    file: stdout

# A span for each authorised HTTP request, sent by OTLP over HTTP. Without it, traceparent is passed on unchanged.
# Default: none.
tracing:
  # Without a path, /v1/traces is meant. Required.
  endpoint: https://traces.example.com:4318/v1/traces
  # The share of new traces that are recorded. A request with traceparent keeps its own decision. 0..1. Default: 0.01.
  sample_ratio: 0.01
  # Sent with each export; a value may be ${file:path} or ${env:NAME}. Default: none.
  headers: {x-scope-orgid: usher}
  # PEM. The authorities to verify the endpoint with, in place of those that Java trusts. Default: none.
  ca: "${file:certs/collectors-ca.crt}"

# Addresses that accept traffic from Agents and Devices. At least one.
listeners:
    # Unique. Required.
  - name: agents
    # http (HTTP/1.1, HTTP/2, gRPC and WebSocket), tcp or udp; the next listeners show the keys of those. Default: http.
    protocol: http
    # host:port, IPv6 as [address]:port; with port 0 the system chooses one. Required.
    address: 0.0.0.0:8443
    # Without it, the listener accepts plain HTTP. Its files are loaded again within 5 s of a change. Default: none.
    tls:
      # Selected by the server name that the client requests; the first one if none matches. Required.
      certificates:
          # Required.
        - cert_file: certs/gateway.crt
          # Leave it out if cert_file holds the key.
          key_file: certs/gateway.key
          # Opens an encrypted key or a PKCS #12 file. Default: none.
          password:
          # An OCSP response in DER, stapled to handshakes until its next update. Default: none.
          ocsp_file:
      # The oldest TLS version accepted: "1.2" or "1.3". Default: 1.2.
      min_version: "1.2"
      # The cipher suites of TLS 1.2, the preferred one first, by IANA's or OpenSSL's names, such as
      # [ECDHE-ECDSA-AES256-GCM-SHA384]. If empty, the six with ECDHE and AES-GCM or ChaCha20. Default: [].
      ciphers: []
      # PEM. Each client must present a certificate that one of these authorities has signed. Directors get its subject as
      # X-Usher-Client-Subject. Default: none.
      client_ca_file:
      # Revocation lists that these authorities have signed, PEM or DER. Default: none.
      crl_file:
      # Attributes that a sender without a token takes from the subject of its certificate, such as {tenant: OU}.
      # Default: {}.
      client_attributes: {}
    # Proxies whose information about the client's address is used: IP addresses, ranges, CIDR blocks. Default: [].
    trusted_proxies: []
    # The header with that address: x_forwarded_for, or forwarded (RFC 7239). The other one is ignored, because proxies may
    # pass it on as the client wrote it. Default: x_forwarded_for.
    forwarded_header: x_forwarded_for
    # The PROXY protocol, for a load balancer that passes TCP through.
    proxy_protocol:
      # Proxies that must begin each connection with a header of version 1 or 2: IP addresses, ranges, CIDR blocks. Others
      # connect directly, and are refused if they send one. Default: [].
      accept_from: []
    # Whether requests need an access token: as_cluster, required (even if the cluster requires none), not_required, or
    # client_certificate (that takes the token's place; needs tls.client_ca_file). Default: as_cluster.
    token: required
    # A further header in which clients may send the access token. Default: none.
    token_header: X-SF-Token
    # Whether the access token is forwarded to the Director. Default: false.
    forward_credentials: false
    # The first one that matches is used. `target: {…}` in place of `routes` matches everything. One of both is required.
    routes:
        # Without it everything matches. Default: none.
      - match:
          # A host name, or *. and a host name for all names below it. Default: none.
          host: telemetry.example.com
          # Start of the path. //v1/, /./v1/ and /%761/ also match /v1/; the Director gets the path as it was spelled. If a route
          # has a path_prefix, paths with a segment .. are rejected, as servers interpret them differently. Default: none.
          path_prefix: /v1/
          # Only the methods and paths that the senders of these protocols need; docs/reference/ingest.md lists them. Default: none.
          # Without this key and path_prefix, a service that adds a secret or a tenant gets all of them but elasticsearch_bulk.
          ingest: [otlp_http]
          # Headers that the request must have, each with exactly this value. Default: none.
          header:
            x-tenant: acme
        # Whether Directors get the path without match.path_prefix, which then matches only whole segments. Default: false.
        strip_prefix: false
        # Required.
        target:
          # A cluster of this file or, with a store, one that is created by console, command line or API. That one need
          # not exist yet: until it does, requests get 503. Required.
          cluster: eu-west
          # A service that all its Directors have. Required.
          service: otlp_http
      - match: {ingest: [otlp_http, remote_write]}
        target:
          cluster: eu-west
          service: http
    # Limits.
    limits:
      # Open connections; further ones are closed when they are accepted. 1..1000000. Default: 10000.
      connections: 10000
      # Open connections from one address. Of HTTP/2 requests that share a connection at the same time, each after the first
      # one counts like a connection. 1..1000000. Default: 1000.
      connections_per_source: 1000
      # Size of a request's first line and headers together; by HTTP/2 each header counts 32 bytes more. 1KiB..1MiB. Default: 32KiB.
      header_size: 32KiB
      # Size of a request's body, such as 64MiB, or unlimited, as bodies are streamed. Default: unlimited.
      body_size: unlimited
      # So many bytes of a body give its client another second; see timeouts.body. 1B..1GiB. Default: 256B.
      min_body_rate: 256B
      # New connections; further ones are closed when they are accepted. Each of these five rates holds for one gateway,
      # and a second's worth may be used at once. 1..10000000, or unlimited. Default: unlimited.
      connections_per_second: unlimited
      # The same for one address, except trusted_proxies. Default: unlimited.
      connections_per_second_per_source: unlimited
      # TLS handshakes; further connections are closed before theirs begins. Needs tls. Default: unlimited.
      handshakes_per_second: unlimited
      # Authorised requests from one address; further ones get 503 and Retry-After. Default: unlimited.
      requests_per_second_per_source: unlimited
      # The same for one token or, without one, for the subject of a client certificate. Default: unlimited.
      requests_per_second_per_token: unlimited
    # Timeouts.
    timeouts:
      # For the TLS handshake. 10ms..5m. Default: 10s.
      handshake: 10s
      # From the first byte of a request to the end of its headers. 10ms..5m. Default: 10s.
      header: 10s
      # For a body with Content-Length, plus what limits.min_body_rate adds. The time in which the gateway does not read
      # is not counted. 10ms..1d. Default: 30s.
      body: 30s
      # How long a client may leave a response unread; not for gRPC and WebSockets. 10ms..1d. Default: 60s.
      read: 60s
      # Between two requests, two parts of a body, or two frames of a WebSocket. 10ms..1d. Default: 5m.
      idle: 5m
      # To connect to a Director. 10ms..5m. Default: 2s.
      connect: 2s
      # From the end of a request to the first byte of its response. 10ms..1d. Default: 60s.
      # It also ends gRPC calls whose own deadline is later, and limits how long a WebSocket that the gateway closes may
      # take to deliver its last messages to the Director.
      response: 60s

    # A listener for syslog over TLS. docs/traffic/syslog.md explains TCP listeners.
  - name: syslog-tls
    # Required for this kind.
    protocol: tcp
    # Required.
    address: 0.0.0.0:6514
    # Without it, the connections are plain. Default: none.
    tls:
      # As for HTTP. Required.
      certificates: [{cert_file: certs/gateway.crt, key_file: certs/gateway.key}]
      # As for HTTP, like min_version, ciphers, crl_file and client_attributes. Default: none.
      client_ca_file: certs/collectors-ca.crt
    # In place of tls: the Director answers the handshake, and routes match its server name by `host`. Default: false.
    tls_passthrough: false
    # required: an HTTP CONNECT request with `Proxy-Authorization: Bearer TOKEN` comes before the data. first_line: the line
    # `Bearer TOKEN` does. client_certificate: that takes the token's place. not_required. as_cluster: like required if the
    # cluster requires tokens, which is then a mistake with framing or tls_passthrough. Default: as_cluster.
    token: not_required
    # The PROXY protocol.
    proxy_protocol:
      # Proxies that must begin each connection with a header of version 1 or 2: IP addresses, ranges, CIDR blocks. Others
      # connect directly, and are refused if they send one. Default: [].
      accept_from: [10.0.0.0/28]
      # v1 and v2 are the same as source_address: proxy_v1 and proxy_v2. Default: none.
      send: none
    # How Directors learn a Device's address: none, proxy_v1, proxy_v2, syslog_header (needs framing) or transparent (needs
    # CAP_NET_ADMIN and routing). Default: none.
    source_address: syslog_header
    # Where syslog messages end: lf, octet_counted, or auto (either of them, a NUL, or no line end at all). With none,
    # bytes are relayed both ways, a connection ends with its Director, and the keys for messages are not allowed. Default: none.
    framing: auto
    # tcp, or otlp_http for OTLP log exports to an HTTP service, which acknowledges them. Default: tcp.
    director_protocol: tcp
    # The framing for Directors: as_received, octet_counted, lf, or nul (for GELF). With the last two, that byte becomes
    # a space within a message. Default: as_received.
    director_framing: lf
    # Deals the messages of each connection out to all Directors; their order is lost. Default: false.
    spread: false
    # on: messages that a failed Director may not have read are sent again, and some arrive twice. off: they are not, and
    # some are lost. Default: on.
    resend: on
    # Keeps messages on disk while no Director takes them; docs/traffic/spool.md explains it. Every listener
    # with framing has a spool, unless it says `spool: off`.
    spool:
      # When it is full, Devices are no longer read, except for targets that can use its reserve.
      # 1MiB..1024GiB. Default: 1GiB.
      size: 10GiB
      # The listener gets a folder of its own in it. Without it, that lies in `spool` below gateway.data_dir.
      dir: data/spool
    # Limits for the messages of one connection.
    messages:
      # Longer messages are truncated; the origin of syslog_header counts too. 480B..1MiB. Default: 64KiB.
      max_size: 64KiB
      # How much may wait for a Director before the Device is no longer read. 1KiB..1GiB. Default: 4MiB.
      queue_size: 4MiB
      # With spool: off, if no Director takes a message for this long and the queue is full, the Device's connection is
      # closed. The queue of a closed connection is lost after this time. 100ms..1d. Default: none.
      queue_timeout: 5m
      # After this much, the Director has to confirm: the gateway ends its output, waits for the Director to close, and
      # connects again. It is about the most that is sent twice. 1KiB..1GiB. Default: 8MiB.
      resend_window: 8MiB
      # The same after this time; keep it below the Director's own idle timeout. 100ms..1d. Default: 30s.
      confirm_interval: 30s
      # A Director that neither reads nor confirms for this long is left. 100ms..1d. Default: 60s.
      confirm_timeout: 60s
    # Or routes, which can match only `host`: the server name of TLS. This cluster is one in the store.
    target: {cluster: network, service: syslog_tcp}
    # Limits.
    limits:
      # As for HTTP, like the rates of connections and handshakes. Default: 10000.
      connections: 10000
      # Behind a proxy of accept_from, for each forwarded address. Default: 1000.
      connections_per_source: 1000
    # Timeouts.
    timeouts:
      # For the TLS handshake. Default: 10s.
      handshake: 10s
      # For the PROXY header from its first byte, and for the token. Default: 10s.
      header: 10s
      # Without a byte in either direction. A Device that has vanished is noticed after 4 minutes in any case. 10ms..365d.
      # Default: 1d.
      idle: 1d
      # To connect to a Director. Default: 2s.
      connect: 2s
      # Without framing: in place of idle, once one side has ended its output. Default: 60s.
      response: 60s

    # A listener for datagrams: syslog, flows or SNMP. docs/traffic/udp-flows.md explains UDP listeners.
  - name: flows
    # Required for this kind.
    protocol: udp
    # 0.0.0.0 and [::] take both IP versions, and a reply leaves from the address that was asked. Required.
    address: 0.0.0.0:2055
    # A datagram has no token: as_cluster is a mistake if the cluster requires one; then say not_required.
    # Default: as_cluster.
    token: as_cluster
    # Datagrams cannot be told apart by routes, so all go to one service; here of a cluster in the store. Required.
    target: {cluster: collectors, service: flows}
    # none: each datagram goes to the next Director. source: those of one address and port go to one Director.
    # request_reply: as source, and the Director's replies go back. Default: source.
    session: source
    # netflow_v9, ipfix, sflow, or auto for all of them and NetFlow v5: each observation domain of an exporter is a
    # session, and one Director gets them all, templates first. Needs session: source. Default: none.
    flow: auto
    # How Directors learn the Device's address: none, proxy_v2 (a header before each datagram), syslog_header (not for
    # flows) or transparent (needs CAP_NET_ADMIN, and sessions). With flow it is required, and none suits only a single
    # exporter. Default: none.
    source_address: transparent
    # Asked of the kernel for each socket, of which there is one for each event loop. Without CAP_NET_ADMIN it grants at
    # most net.core.rmem_max. 64KiB..512MiB. Default: 8MiB.
    receive_buffer: 8MiB
    # While datagrams arrive in quick succession, they are read at this interval, which saves most of the CPU time. At
    # most 1ms is used for each MiB of receive buffer. 0s..20ms. Default: 1ms.
    batch_delay: 1ms
    # Keeps datagrams on disk while no Director takes them. Every listener without request_reply has a spool, unless
    # it says `spool: off`.
    spool:
      # When it is full, datagrams are lost, except for targets that can use its reserve.
      # 1MiB..1024GiB. Default: 1GiB.
      size: 10GiB
    # The cache of templates, options templates and options data; only with flow.
    templates:
      # For one observation domain of one exporter. 1KiB..1MiB. Default: 64KiB.
      size_per_exporter: 64KiB
      # For all together. Exporters that began less than a second ago get only the first half. 2KiB..1GiB. Default: 32MiB.
      size: 32MiB
      # How often a Director gets them again, in case it was restarted unnoticed. 100ms..1d. Default: 1m.
      refresh: 1m
    # Limits; docs/traffic/udp-flows.md says what happens when one is reached.
    limits:
      # Each session has a socket, so at most half of the limit of open files is used. 1..1000000. Default: 10000.
      sessions: 10000
      # Sessions of one address. 1..1000000. Default: 1000.
      sessions_per_source: 1000
      # What may wait for Directors, for each event loop; one session gets a quarter. 512KiB..1GiB. Default: 8MiB.
      queue_size: 8MiB
    # Timeouts.
    timeouts:
      # A session ends after this long without a datagram. Without flow the default is 1m. 100ms..1d. Default: 1h.
      idle: 1h
      # With request_reply, how long a drain or a shutdown waits for a reply. 100ms..1d. Default: 5s.
      reply: 5s
      # Without a spool, how long datagrams wait while no Director takes them. Without this key, copies and the datagrams
      # of request_reply wait for 10s. 100ms..1d. Default: none.
      queue: 10s

    # A listener that takes syslog by UDP, and sends it on by TCP.
  - name: syslog-udp
    # Required for this kind.
    protocol: udp
    # Required.
    address: 0.0.0.0:5514
    # A TCP service. Required.
    target: {cluster: collectors, service: syslog}
    # The default is udp. With tcp, which the keys below need, each datagram is one message on a shared connection.
    # With otlp_http, it is one record of an OTLP log export.
    director_protocol: tcp
    # lf, octet_counted or nul. Default: lf.
    director_framing: lf
    # Whether messages that a failed Director may not have read are sent again: on or off. Default: on.
    resend: on
    # When a Director has to confirm the messages of a connection.
    messages:
      # After this many bytes. 1KiB..1GiB. Default: 8MiB.
      resend_window: 8MiB
      # And after this time. 100ms..1d. Default: 30s.
      confirm_interval: 30s
      # If it neither reads nor confirms for this long, the messages go to another one. 100ms..1d. Default: 60s.
      confirm_timeout: 60s

# Groups of Directors that get the traffic.
clusters:
    # Unique. Required.
  - name: eu-west
    # Who configures its sidecars: managed (the gateway) or self_managed (you). A pool has none, and therefore no
    # port, revision, plaintext, tls or update. A Director written as host:port implies pool. Default: self_managed.
    type: self_managed
    # Coordination port of Directors that name none; without tls the next port is used too. 1..65534. Default: 8081.
    port: 8081
    # A disabled cluster rejects all requests. Default: true.
    enabled: true
    # Revision that the files of self_managed sidecars should have; others are shown as drift. 1..2147483647. Default: none.
    revision: 7
    # Allows coordination without tls on addresses other than loopback: accepted. Default: none.
    plaintext: accepted
    # Mutual TLS between sidecars and gateways, as in the sidecars' files.
    tls:
      # Default: false.
      enabled: false
      # PEM. Without ca: the certificate that all sidecars and gateways of the cluster share. With ca: one that it signed for
      # this gateway, with a URI such as usher://eu-west/gateway/gateway-1 as alternative name. Required with TLS.
      # Default: none.
      certificate: "${file:certs/eu-west.crt}"
      # Its private key: PEM, not encrypted. Required with TLS. Default: none.
      private_key: "${file:certs/eu-west.key}"
      # PEM. The CA that signed the sidecars' certificates. Without it, all share one key. Default: none.
      ca: "${file:certs/eu-west-ca.crt}"
      # PEM. During a change: the other ca or, without ca, the other shared certificate. Default: none.
      also_trusted: "${file:certs/eu-west-next-ca.crt}"
    # An odd number, 3..15. A pool has 1..64, and with one service each can be written as host:port.
    directors:
        # Unique in the whole file. Required.
      - name: director-1
        # An IP address or a host name. Required.
        address: 10.0.0.11
        # Its coordination port; without tls the next port is used too. 1..65534. Default: 8081.
        port: 8081
        # Its share of the traffic. With 0 it gets only what no other Director can take. 0..1000. Default: 100.
        weight: 100
        # Where it runs, for prefer_local_zone. Default: none.
        zone: eu-west-1a
        # Free text for operators, such as where the machine stands. Default: none.
        description: Rack 4, second row
        # Its data ports, by names that you choose. Must include those that listeners and health use.
        services: {http: 8080, otlp_http: 4318, otlp_grpc: 4317}
      - {name: director-2, address: 10.0.0.12, services: {http: 8080, otlp_http: 4318, otlp_grpc: 4317}}
      - {name: director-3, address: 10.0.0.13, services: {http: 8080, otlp_http: 4318, otlp_grpc: 4317}}
    # Who may use this cluster.
    access:
      # By source address.
      restriction:
        # If true without sources, all requests are rejected. If left out, it is true when there are sources.
        enabled: true
        # Allowed IP addresses, ranges, CIDR blocks. Default: [].
        sources: [10.0.0.0/8, 192.0.2.10-192.0.2.20, 203.0.113.7, "2001:db8::/32"]
        # A file with further ones; see docs/traffic/access.md. Default: none.
        # sources_file: branches.txt
      # Sources that are refused, whatever the allow-list and the tokens say. Default: [].
      deny: [10.66.0.0/16]
      # A file with further ones. Default: none.
      # deny_file: blocked.txt
      # By access token.
      tokens:
        # Whether requests need a token. If left out, it is true when there are tokens or issuers.
        enabled: true
        # Issuers whose JWTs count as tokens; see docs/traffic/access.md. Default: none.
        issuers:
            # Its name in logs and metrics. Required.
          - name: prod
            # The claim iss, below which the keys are discovered. Required.
            issuer: https://localhost:6443
            # What audience_claim must have. Required.
            audience: usher
            # A claim's name or a JSON pointer. Default: aud.
            audience_claim: aud
            # The claim that names the sender. Default: sub.
            subject_claim: sub
            # Who may send; * stands for any text. Required.
            subjects: ["system:serviceaccount:*:otel-agent"]
            # Texts, or claims by their names or JSON pointers. Default: none.
            attributes: {tenant: {claim: /kubernetes.io/namespace}}
            # For each subject. Default: unlimited.
            bytes_per_second: unlimited
            # In place of discovery; keys_file is a third way. Fetching may need ca and credential_file. Default: none.
            keys_url: https://localhost:6443/openid/v1/jwks
            # For fetching the keys, as http://[USER:PASSWORD@]HOST:PORT. Default: none.
            # proxy: http://proxy.example.com:3128
        # `usher token new` generates an entry. Default: none.
        list:
            # Unique in the cluster. Required.
          - name: branch-office
            # SHA-256 of the whole token. Required.
            digest: "sha256:9a0d5e2bb1a0c57cdb37cb1fb4be2f1dc2bb71c8f0a89c0a2a3c5e0a7c7f4d22"
            # When it expires, or unlimited. Required.
            expires: 2027-02-22T00:00:00Z
            # Where it may be used from: IP addresses, ranges, CIDR blocks; empty for everywhere. Default: [].
            sources: [10.1.0.0/16]
            # The listeners that accept it; empty for all. Default: [].
            listeners: [agents]
            # Up to 16 named texts, which a service's headers can send to Directors. Default: none.
            attributes:
              # Printable ASCII, at most 256 characters.
              tenant: acme
            # For a relay: the resource attribute that names the tenant in OTLP exports. Default: none.
            # tenant_from: k8s.namespace.name
            # The tenants that it may name; * stands for letters, digits, _ and -. Default: [].
            # tenants: [shop, "team-*"]
    # How a Director is chosen; docs/traffic/balancing.md explains it.
    balancing:
      # least_requests (of two random Directors the one with fewer requests in flight for its weight), weighted (in turn,
      # by weight), round_robin (in turn; weights other than 0 count the same) or consistent_hash. Default: least_requests.
      policy: least_requests
      # For consistent_hash: source, token, header:NAME, trace_id, resource or "resource:NAME[,NAME]". Without that
      # token or header, the source. Default: source.
      hash_on: source
      # With trace_id or resource, a drain lasts until the Director has had its last part for this long. 0s..1h.
      # Default: 35s.
      drain_linger: 35s
      # For consistent_hash: a Director with this percentage of its fair share of the exchanges in flight, and at least 8,
      # is passed over. 100..1000, or 0 for never, which keeps each key at one Director. Default: 0.
      hash_load_limit: 0
      # The weight of a Director that returns or joins rises from a tenth to all of it in this time. 0s..1h. Default: 0s.
      slow_start: 30s
      # Each gateway uses only the Directors of its own gateway.zone, while enough of them are available. Default: false.
      prefer_local_zone: false
      # That is: this percentage of the zone's weight. With less, all zones are used. 1..100. Default: 50.
      local_zone_min_percent: 50
      # Slow Directors get traffic too while less than this percentage of those that answer is well; with 0 only while
      # none is well. 0..100. Default: 50.
      panic_threshold: 50
      # While the Directors are full, the tenants that send the most bytes are told to wait, and the refused requests of
      # light tenants are offered again. Default: true.
      fair_share: true
      # When one service of a Director gets no more from a gateway.
      circuit_breaker:
        # While it has so many requests, streams or unframed TCP connections in flight; if all have, the answer is 503.
        # 0 for no limit. 0..1000000. Default: 0.
        max_in_flight: 0
        # After so many failures in a row; for 1 s at first, and up to 30 s if it happens again. 1..1000. Default: 5.
        failures: 5
      # How WebSockets, gRPC streams and server-sent events move to a Director that returns or joins.
      rebalance:
        # With false they move only after `usher rebalance`. Default: true.
        automatic: true
        # The share of a service's streams that moves in a second, 1 to 100. Default: 2.
        percent_per_second: 2
        # How long the Director must have been in rotation; up to 64 times as long if it keeps failing. Default: 10s.
        delay: 10s
        # Younger gRPC streams and event streams are left to end by themselves. Default: 30s.
        grace: 30s
        # Whether TCP connections without framing are closed, so that their senders connect again. Default: false.
        close_tcp: false
    # The gateway's health checks. After a failed check the next one follows at once. If `services` below has tls for the
    # checked service, the checks use it too; a tcp check then includes the TLS handshake.
    health:
      # http (status 2xx or 3xx is healthy, by HTTP/1.1), tcp (accepting a connection is) or grpc (SERVING from
      # grpc.health.v1.Health/Check is). With none, only failures of traffic take a Director out. Default: http.
      check: http
      # The service whose port is checked. Default: http.
      service: http
      # A port that is checked in place of that, without TLS or headers. Default: none.
      # port: 13133
      # The path that an http check requests. Default: /health.
      path: /health
      # From the start of one check to the next. 10ms..5m. Default: 500ms.
      interval: 500ms
      # A Director whose checks take longer is slow: it keeps its exchanges, but others get the new ones. 10ms..5m.
      # Default: 400ms.
      timeout: 400ms
      # A slow Director that answers neither a check nor traffic for this long, and at least for `timeout`, is unhealthy.
      # 10ms..5m. Default: 10s.
      silence_timeout: 10s
      # Successful checks in a row that make a Director healthy again. 1..100. Default: 2.
      healthy_after: 2
      # Failed checks in a row that make it unhealthy, and late ones that make it slow. 1..100. Default: 2.
      unhealthy_after: 2
    # How many requests may be retried at another Director.
    retry:
      # For every hundred requests. 0..100. Default: 20.
      budget_percent: 20
      # Each second, however few requests there are. 0..10000. Default: 10.
      minimum_per_second: 10
    # How gateways speak to the services of the Directors; for services that are not listed, the defaults apply.
    services:
      # The name of a service that Directors have.
      otlp_grpc:
        # http1, h2c (HTTP/2 without TLS), h2 (HTTP/2 with TLS), or auto: HTTP/2 for gRPC, HTTP/1.1 for everything else.
        # Default: auto.
        protocol: h2
        # If left out, TLS is used with protocol h2 only.
        tls:
          # Always true with protocol h2. With other protocols it must be written if ca or server_name is; with false,
          # those are ignored.
          enabled: true
          # PEM, at most 10 certificates. The authorities that signed the Directors' certificates. If left out, those that
          # the operating system's Java trusts.
          ca: "${file:certs/collectors-ca.crt}"
          # The name that each Director's certificate must have. If left out, a fixed host, or else the Director's address.
          server_name: collectors.internal
        # Is put before the path of each request, except that of a gRPC call. One segment may be an attribute of the token,
        # as in /insert/{tenant}. Default: none.
        path_prefix: /otlp
        # Query arguments that replace the sender's; {tenant} stands for that attribute. Default: none.
        # query: ["extra_label=team={tenant}"]
        # The Host that Directors get: sender, director (its own name), or a fixed name. Default: sender.
        host: sender
        # none, or gzip for the exports of listeners with director_protocol: otlp_http. Default: none.
        compression: none
        # The limits of OTLP exports that are split; docs/traffic/tail-sampling.md explains them.
        traces:
          # The largest export of a sender, before and after decompression. 64KiB..256MiB. Default: 20MiB.
          export_size: 20MiB
          # The largest message that the Directors take. 64KiB..256MiB. Default: 4MiB.
          part_size: 4MiB
          # Whether parts are compressed; without this key, those of a compressed export are. Default: none.
          gzip: false
        # Request headers for the Directors; docs/traffic/identity.md explains them. With a tenant or a secret here, give
        # the routes to this service `match.ingest`.
        headers:
          # They replace the client's. Default: none.
          set:
            # A text, a secret such as "Bearer ${env:NAME}", or an attribute of the token.
            X-Scope-OrgID: {token_attribute: tenant}
          # Headers of the client that Directors do not get. Default: [].
          remove: [Cookie]
          # Whether health checks of this service send the texts and secrets of set. Default: false.
          health_checks: false
    # Rolling updates, one Director at a time. They need `store` and `control`. Default: none.
    update:
      # auto. Required.
      mode: auto
      # When a rollout starts: immediate, or schedule (by cron or interval; missed times are not made up). Required.
      method: schedule
      # The version that all Directors should run. Required.
      version: "2.5.0"
      # Five fields, or six with seconds in front; due at least 30 s apart. If both the day of the month and the day of
      # the week are given, either is enough. Required with method schedule unless interval is given, not allowed with immediate.
      cron: "0 2 * * 0"
      # Of cron. A fixed time fires once: when the clocks change if summer time skips it, the first time if it is
      # repeated. If minute or hour begins with *, cron fires whenever the clock matches. Default: UTC.
      time_zone: Europe/Berlin
      # Without cron: how often the Directors' versions are compared with `version`. Method immediate also compares them
      # at each change. 30s..24h. Default: 30s.
      interval: 30s
      # How long exchanges in flight may take before their Director is updated. 0s..1h. Default: 60s.
      drain_timeout: 60s
      # A Director that is not healthy at the new version by then is rolled back. 1s..1h. Default: 5m.
      health_timeout: 5m
      # How long an updated Director must be healthy before the next one is updated; it is always given 2 s, so
      # that all gateways use it again. 0s..24h. Default: 30s.
      soak: 30s
      # The rollout pauses after this many Directors until it is resumed; 0 for no pause. 0..14. Default: 0.
      canary: 0
      # Allows versions that are further apart than adjacent minor versions. Default: false.
      allow_version_skip: false
