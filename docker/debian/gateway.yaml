# The gateway of this machine. /usr/share/doc/usher/examples/gateway.yaml explains the settings.
#
#   systemctl enable --now usher-gateway    starts it; the first user's password is then in
#                                           /var/lib/usher/gateway/first-user.password
#   systemctl reload usher-gateway          applies changes of this file
#
# As it is, only this machine can reach it.
version: 1

gateway:
  data_dir: /var/lib/usher/gateway

store:
  url: sqlite:/var/lib/usher/gateway/usher.db

admin:
  address: 127.0.0.1:8480

# journald drops lines at high rates, and the gateway's warnings with them. /etc/logrotate.d/usher rotates this file.
log:
  access: {file: /var/log/usher/access.log}

# For sidecars. In /etc/usher, make the certificate and let the service read its key:
#   usher certificate authority && usher certificate server gateway --host NAME
#   chgrp usher gateway.key && chmod g+r gateway.key
# control:
#   address: 0.0.0.0:8482
#   advertise: NAME
#   tls: {cert_file: gateway.crt, key_file: gateway.key}

# With cluster_of, a sender's token or registered Device chooses its cluster, so a new cluster needs no change here.
# The cluster main gets all other senders. Delete its routes to refuse them.
# With ingest, Agents can only send. For other paths and for WebSockets, add routes with match: {path_prefix: PATH}.
listeners:
  - name: agents
    address: 127.0.0.1:8080
    routes:
      - match: {ingest: [otlp_http, otlp_grpc, otel_arrow, remote_write, loki_push, splunk_hec, influx_write]}
        target: {cluster_of: token, service: http}
      - match: {ingest: [otlp_http, otlp_grpc, otel_arrow, remote_write, loki_push, splunk_hec, influx_write]}
        target: {cluster: main, service: http}
  # For Agents on other machines. The optional usher-gateway.socket holds this port, and needs this listener.
  # - name: agents-tls
  #   address: 0.0.0.0:8443
  #   tls: {certificates: [{cert_file: gateway.crt, key_file: gateway.key}]}
  #   routes:
  #     - match: {ingest: [otlp_http, otlp_grpc, otel_arrow, remote_write, loki_push, splunk_hec, influx_write]}
  #       target: {cluster_of: token, service: http}
  #     - match: {ingest: [otlp_http, otlp_grpc, otel_arrow, remote_write, loki_push, splunk_hec, influx_write]}
  #       target: {cluster: main, service: http}
  # For Devices; delete these two if your Directors take no syslog. Each spool keeps messages below data_dir while no
  # Director takes them. Syslog has no token, so give the cluster an allow-list before you change the address to 0.0.0.0.
  - name: syslog-tcp
    protocol: tcp
    address: 127.0.0.1:5514
    framing: auto
    token: not_required
    spool: {size: 1GiB}
    routes:
      - target: {cluster_of: device, service: syslog_tcp}
      - target: {cluster: main, service: syslog_tcp}
  - name: syslog-udp
    protocol: udp
    address: 127.0.0.1:5514
    token: not_required
    director_protocol: tcp # by UDP, a Director that pauses would lose messages unnoticed
    receive_buffer: 32MiB # holds what arrives while a gateway starts
    spool: {size: 1GiB}
    routes:
      - target: {cluster_of: device, service: syslog_tcp}
      - target: {cluster: main, service: syslog_tcp}
