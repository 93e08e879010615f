version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s, drain_timeout: 1s}}
admin: {address: "127.0.0.1:8480"}
log: {access: {format: "off"}}
listeners:
  - name: syslog-tcp
    protocol: tcp
    address: 127.0.0.1:5514
    framing: auto
    director_framing: octet_counted
    spool: {size: 16MiB}
    routes:
      - {match: {source: [127.0.0.2]}, target: {cluster: main, service: audit}}
      - target: {cluster: main, service: syslog_tcp}
  - {name: syslog-udp, protocol: udp, address: "127.0.0.1:5514", spool: {size: 16MiB}, target: {cluster: main, service: syslog_udp}}
  - {name: flows, protocol: udp, address: "127.0.0.1:2055", flow: auto, spool: {size: 16MiB}, target: {cluster: main, service: flows}}
clusters:
  - name: main
    type: pool
    health: {service: http, path: /}
    directors:
      - {name: collector, address: 127.77.0.1, services: {http: 901, syslog_tcp: 902, audit: 903, syslog_udp: 904, flows: 905}}
