version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s, drain_timeout: 1s}}
admin:
  address: 127.0.0.1:8480
  api_tokens: [{name: ci, email: ci@example.com, digest: "sha256:271edbee17bb94de273dcf6c6a325457288df995a5364b904be0f4428e2293e9", permissions: [CLUSTER_READ, DEVICE_READ]}]
log: {access: {format: "off"}}
listeners:
  - name: agents
    address: 127.0.0.1:8080
    routes:
      - {match: {path_prefix: /refused}, target: {cluster: down, service: http}}
      - target: {cluster: replaced, service: http, fallback: {cluster: logs, service: http}}
  - {name: syslog-udp, protocol: udp, address: "127.0.0.1:5514", target: {cluster: down, service: syslog}}
  - name: syslog-otlp
    protocol: tcp
    address: 127.0.0.1:5514
    framing: lf
    director_protocol: otlp_http
    spool: {size: 16MiB}
    target: {cluster: logs, service: http}
clusters:
  - {name: logs, type: pool, health: {service: http}, directors: [{name: l-1, address: 127.77.0.1, services: {http: 901}}]}
  - {name: down, type: pool, health: {service: http}, directors: [{name: d-1, address: 127.77.0.2, services: {http: 902, syslog: 904}}]}
  - {name: replaced, type: pool, health: {service: http}, directors: [{name: r-1, address: 127.77.0.2, services: {http: 903}}]}
