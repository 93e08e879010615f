version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s, drain_timeout: 1s}}
admin:
  address: 127.0.0.1:8480
  api_tokens: [{name: ci, email: ci@example.com, digest: "sha256:ac00f7d357b21169c0f8c6d0674d0ff85ac77841d02ef1af324885f40f59d049", permissions: [CLUSTER_READ, DEVICE_READ]}]
log: {access: {format: "off"}}
listeners:
  - name: agents
    address: 127.0.0.1:8080
    routes:
      - {match: {path_prefix: /refused}, target: {cluster: down, service: http}}
      - {match: {path_prefix: /neighbour}, target: {cluster: replaced, service: http}}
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
