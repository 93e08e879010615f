version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s, drain_timeout: 5s}}
admin:
  address: 127.0.0.1:8480
  api_tokens: [{name: ci, email: ci@example.com, digest: "sha256:ac00f7d357b21169c0f8c6d0674d0ff85ac77841d02ef1af324885f40f59d049", permissions: [CLUSTER_READ, DEVICE_READ]}]
log: {access: {format: "off"}}
listeners:
  - name: throttled
    protocol: tcp
    address: 127.0.0.1:5514
    framing: lf
    director_protocol: otlp_http
    spool: {size: 64MiB}
    target: {cluster: logs, service: http}
  - name: refused
    protocol: tcp
    address: 127.0.0.1:6514
    tls: {certificates: [{cert_file: gateway.crt, key_file: gateway.key}], client_ca_file: firewall.crt}
    framing: lf
    director_protocol: otlp_http
    spool: {size: 16MiB}
    target: {cluster: logs, service: http}
  - name: gelf
    protocol: udp
    address: 127.0.0.1:5514
    director_protocol: tcp
    director_framing: nul
    spool: {size: 16MiB}
    target: {cluster: logs, service: gelf}
clusters:
  - name: logs
    type: pool
    health: {service: http, interval: 5s, timeout: 4s}
    directors: [{name: l-1, address: 127.77.0.1, services: {http: 901, gelf: 902}}]
