# One file for all gateways. config/gateway.yaml at the top of the repository explains the keys.
version: 1

gateway:
  name: ${env:POD_NAME}
  data_dir: /var/lib/usher/gateway
  # The load balancer must notice within ready_delay. terminationGracePeriodSeconds must be longer than both together.
  shutdown: {ready_delay: 30s, drain_timeout: 30s}

admin:
  address: 0.0.0.0:8480
  tls: {cert_file: tls.crt, key_file: tls.key}

metrics:
  address: 0.0.0.0:9464

control:
  address: 0.0.0.0:8482
  advertise: ${env:POD_HOST}
  tls: {cert_file: tls.crt, key_file: tls.key}

store:
  url: ${file:store-url}
  secret_key: ${file:store-key}

log:
  format: json
  access: {format: json}

listeners:
  - name: agents
    address: 0.0.0.0:8443
    tls:
      certificates: [{cert_file: tls.crt, key_file: tls.key}]
    routes:
      - {match: {path_prefix: /v1/}, target: {cluster: main, service: otlp_http}}
      - {target: {cluster: main, service: otlp_grpc}}

  # Devices send no token: only the cluster's allow-list protects these two.
  - name: syslog-tcp
    protocol: tcp
    address: 0.0.0.0:5514
    token: not_required
    framing: auto
    director_framing: lf
    source_address: syslog_header
    target: {cluster: main, service: syslog_tcp}
  - name: syslog-udp
    protocol: udp
    address: 0.0.0.0:5514
    token: not_required
    session: none
    source_address: syslog_header
    target: {cluster: main, service: syslog_udp}
