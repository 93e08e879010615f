version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s}}
admin:
  address: 127.0.0.1:8480
  api_tokens: [{name: ci, email: ci@example.com, digest: "sha256:ed155ce800d652efb3bef6b5f1f4559ec440bf2044ec88d46b7979140747949e", permissions: [CLUSTER_READ,CLUSTER_CREATE,CLUSTER_UPDATE,CLUSTER_DELETE,DIRECTOR_READ,DIRECTOR_CREATE,DIRECTOR_UPDATE,DIRECTOR_DELETE,DEVICE_READ,DEVICE_CREATE,DEVICE_UPDATE,DEVICE_DELETE]}]
control: {address: "127.0.0.1:8482", tls: {cert_file: control.crt, key_file: control.key}}
store: {}
log: {access: {format: "off"}}
listeners:
  - name: agents
    address: 127.0.0.1:8080
    routes:
      - {match: {path_prefix: /declared}, target: {cluster: declared, service: http}}
      - {match: {path_prefix: /disabled}, target: {cluster: disabled, service: http}}
      - target: {cluster: managed, service: http}
clusters:
  - name: declared
    directors:
      - {name: d-1, address: 127.77.0.1, port: 931, services: {http: 901}}
      - {name: d-2, address: 127.77.0.1, port: 933, services: {http: 901}}
      - {name: d-3, address: 127.77.0.1, port: 935, services: {http: 901}}
    access:
      tokens: {enabled: true, list: [{name: leaked, digest: "sha256:9b1ec8d7fc79acf1304d2c019bdb96d8f65aee8a9f959ea53096467a73c1aec1", expires: unlimited}]}
  - name: disabled
    directors:
      - {name: x-1, address: 127.77.0.1, port: 941, services: {http: 901}}
      - {name: x-2, address: 127.77.0.1, port: 943, services: {http: 901}}
      - {name: x-3, address: 127.77.0.1, port: 945, services: {http: 901}}
