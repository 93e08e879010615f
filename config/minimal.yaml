# The smallest gateway: OTLP without TLS on this machine, and three Directors.
# gateway.yaml explains the settings.
version: 1

listeners:
  - name: agents
    address: 127.0.0.1:8080
    routes: [{match: {ingest: [otlp_http, otlp_grpc]}, target: {cluster: local, service: http}}]

clusters:
  - name: local
    directors:
      - {name: director-1, address: 127.0.0.1, port: 8081, services: {http: 9001}}
      - {name: director-2, address: 127.0.0.1, port: 8083, services: {http: 9002}}
      - {name: director-3, address: 127.0.0.1, port: 8085, services: {http: 9003}}
