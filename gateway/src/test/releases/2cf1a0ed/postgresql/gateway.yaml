version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s}}
admin:
  address: 127.0.0.1:8480
  api_tokens: [{name: ci, email: ci@example.com, digest: "sha256:ac00f7d357b21169c0f8c6d0674d0ff85ac77841d02ef1af324885f40f59d049", permissions: [CLUSTER_READ,CLUSTER_CREATE,CLUSTER_UPDATE,CLUSTER_DELETE,DIRECTOR_READ,DIRECTOR_CREATE,DIRECTOR_UPDATE,DIRECTOR_DELETE,DEVICE_READ,DEVICE_CREATE,DEVICE_UPDATE,DEVICE_DELETE]}]
control: {address: "127.0.0.1:8482", tls: {cert_file: control.crt, key_file: control.key}}
store: {url: "postgresql://usher@127.0.0.1:5432/usher", secret_key: "ea49c2c9c9f863d3844f7f9d995d8ffb7dcff50750a7ff28041f0b3c2de9ebb0"}
log: {access: {format: "off"}}
listeners:
  - name: agents
    address: 127.0.0.1:8080
    routes:
      - {match: {path_prefix: /declared}, target: {cluster: declared, service: http}}
      - {match: {path_prefix: /disabled}, target: {cluster: disabled, service: http}}
      - {match: {path_prefix: /pool}, target: {cluster: pool, service: http}}
      - target: {cluster: managed, service: http}
clusters:
  - name: declared
    directors:
      - {name: d-1, address: 127.77.0.1, port: 931, services: {http: 901}}
      - {name: d-2, address: 127.77.0.1, port: 933, services: {http: 901}}
      - {name: d-3, address: 127.77.0.1, port: 935, services: {http: 901}}
    access:
      tokens: {enabled: true, list: [{name: leaked, digest: "sha256:3f77c3d330954ce33781301c71a43506b8824428046cb73b30705da27b098f5c", expires: unlimited}]}
  - name: disabled
    directors:
      - {name: x-1, address: 127.77.0.1, port: 941, services: {http: 901}}
      - {name: x-2, address: 127.77.0.1, port: 943, services: {http: 901}}
      - {name: x-3, address: 127.77.0.1, port: 945, services: {http: 901}}
