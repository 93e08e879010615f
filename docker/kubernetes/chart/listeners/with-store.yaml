# The listeners of gateways with a store. To change them, copy this list to gateway.config.listeners in your values.
- name: agents
  address: 0.0.0.0:8443
  tls:
    certificates: [{cert_file: tls.crt, key_file: tls.key}]
  routes:
    # Recommended: with the following two routes, each token leads to its own cluster, and a new cluster needs no route.
    # They are not the default, because an upgrade of the chart must not change where senders go.
    # - {match: {ingest: otlp_http}, target: {cluster_of: token, service: otlp_http}}
    # - {match: {ingest: [otlp_grpc, otel_arrow]}, target: {cluster_of: token, service: otlp_grpc}}
    - {match: {ingest: otlp_http}, target: {cluster: main, service: otlp_http}}
    - {match: {ingest: [otlp_grpc, otel_arrow]}, target: {cluster: main, service: otlp_grpc}}
# Devices send no token, so only the cluster's allow-list protects the two syslog listeners.
# Their spools share gateway.volumeSize.
- name: syslog-tcp
  protocol: tcp
  address: 0.0.0.0:5514
  token: not_required
  framing: auto
  director_framing: lf
  source_address: syslog_header
  # Recommended in place of target: a registered Device goes to its cluster, and any other to main.
  # routes: [{target: {cluster_of: device, service: syslog_tcp}}, {target: {cluster: main, service: syslog_tcp}}]
  target: {cluster: main, service: syslog_tcp}
- name: syslog-udp
  protocol: udp
  address: 0.0.0.0:5514
  token: not_required
  session: none
  source_address: syslog_header
  # By UDP, a collector that pauses would lose messages unnoticed. An upgrade keeps UDP if the installed gateways use it.
  director_protocol: tcp
  # Recommended in place of target: a registered Device goes to its cluster, and any other to main.
  # routes: [{target: {cluster_of: device, service: syslog_tcp}}, {target: {cluster: main, service: syslog_tcp}}]
  target: {cluster: main, service: syslog_tcp}
