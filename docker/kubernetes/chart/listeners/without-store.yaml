# The listeners of gateways without a store. To change them, copy this list to gateway.config.listeners in your values.
# The chart leaves a listener out if pool.services lacks the service of the same name.
# With tls.secretName, the chart adds this to each: tls: {certificates: [{cert_file: tls.crt, key_file: tls.key}]}
- name: otlp_grpc
  address: ":4317"
  routes: [{match: {ingest: otlp_grpc}, target: {cluster: main, service: otlp_grpc}}]
- name: otlp_http
  address: ":4318"
  routes: [{match: {ingest: otlp_http}, target: {cluster: main, service: otlp_http}}]
