# The gateway of compose.yaml. Its Directors, cluster and token are in the store; `setup` creates them and /secrets.
version: 1

gateway:
  name: gateway
  data_dir: /var/lib/usher/gateway

store:
  url: postgresql://usher@postgres:5432/usher?sslmode=disable
  password: ${file:/secrets/store-password}
  secret_key: ${file:/secrets/store-key}

admin:
  address: 0.0.0.0:8480
  tls: {cert_file: /secrets/gateway.crt, key_file: /secrets/gateway.key}
  users:
    - email: admin@localhost
      password_hash: ${file:/secrets/password-hash}
      permissions: [CLUSTER_READ, CLUSTER_CREATE, CLUSTER_UPDATE, CLUSTER_DELETE, DIRECTOR_READ, DIRECTOR_CREATE,
        DIRECTOR_UPDATE, DIRECTOR_DELETE, DEVICE_READ, DEVICE_CREATE, DEVICE_UPDATE, DEVICE_DELETE]

metrics:
  address: 0.0.0.0:9464
  token_file: /secrets/metrics-token

control:
  address: 0.0.0.0:8482
  advertise: gateway
  tls: {cert_file: /secrets/gateway.crt, key_file: /secrets/gateway.key}

listeners:
  - name: https
    address: 0.0.0.0:8443
    tls: {certificates: [{cert_file: /secrets/gateway.crt, key_file: /secrets/gateway.key}]}
    routes:
      - {match: {ingest: [otlp_grpc, otel_arrow]}, target: {cluster: main, service: grpc}}
      - match: {ingest: [otlp_http, remote_write, loki_push, splunk_hec, influx_write]}
        target: {cluster: main, service: http}
  - name: http
    address: 0.0.0.0:8080
    routes:
      - {match: {ingest: [otlp_grpc, otel_arrow]}, target: {cluster: main, service: grpc}}
      - match: {ingest: [otlp_http, remote_write, loki_push, splunk_hec, influx_write]}
        target: {cluster: main, service: http}
  # Syslog has no token; compose.yaml publishes its port on loopback only. The spools are in the volume `gateway`.
  - name: syslog-tcp
    protocol: tcp
    address: 0.0.0.0:5514
    framing: auto
    token: not_required
    spool: {size: 1GiB}
    target: {cluster: main, service: syslog_tcp}
  - name: syslog-udp
    protocol: udp
    address: 0.0.0.0:5514
    token: not_required
    director_protocol: tcp # by UDP, a Director that pauses would lose messages unnoticed
    spool: {size: 1GiB}
    target: {cluster: main, service: syslog_tcp}
