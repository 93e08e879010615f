# Required: where you have pushed the image that docker/package builds, with its tag.
image: ""
imagePullSecrets: []
clusterDomain: cluster.local
# For the volumes of gateways and sidecars. Empty means the default class.
storageClass: ""

gateway:
  # The certificate in the Secret usher-tls must name each gateway.
  replicas: 2
  # Java allows a quarter of the memory limit for the heap, and as much for buffers. The other half is for the
  # JVM itself, TLS and the kernel's socket buffers. No CPU limit: throttling would stop the event loops.
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  # Each gateway's volume. It needs a tenth more than all spools together, and at least 512Mi more.
  # Changing it later takes the steps in docs/install/kubernetes.md.
  volumeSize: 1Gi
  # A pod that stops goes on serving for this long. The load balancer must notice the stop within that time.
  preStopSeconds: 30
  # The exchanges in flight then have this long to finish.
  drainSeconds: 30
  nodeSelector: {}
  tolerations: []
  # The gateways' configuration file. The chart adds their names, their store, and the addresses admin, control and metrics.
  # Each listener becomes a port of a Service. Where Kubernetes does not allow its name, the port gets another.
  # It becomes a ConfigMap. So add an issuer's proxy with a password to the Secret usher-store, and write ${file:KEY}.
  config:
    gateway:
      event_loops: 2
    log:
      format: json
      access: {format: json}
    listeners:
      - name: agents
        address: 0.0.0.0:8443
        tls:
          certificates: [{cert_file: tls.crt, key_file: tls.key}]
        routes:
          # Recommended: with these two, each token leads to its cluster, and a new cluster needs no route. They are
          # no default, because an upgrade of the chart must not change where senders go.
          # - {match: {path_prefix: /v1/}, target: {cluster_of: token, service: otlp_http}}
          # - {target: {cluster_of: token, service: otlp_grpc}}
          - {match: {path_prefix: /v1/}, target: {cluster: main, service: otlp_http}}
          - {target: {cluster: main, service: otlp_grpc}}
      # Devices send no token: only the cluster's allow-list protects these two.
      - name: syslog-tcp
        protocol: tcp
        address: 0.0.0.0:5514
        token: not_required
        framing: auto
        director_framing: lf
        source_address: syslog_header
        # Both spools must fit into gateway.volumeSize.
        spool: {size: 256MiB}
        # Recommended in place of target: a registered Device goes to its cluster, and any other to main.
        # routes: [{target: {cluster_of: device, service: syslog_tcp}}, {target: {cluster: main, service: syslog_tcp}}]
        target: {cluster: main, service: syslog_tcp}
      - name: syslog-udp
        protocol: udp
        address: 0.0.0.0:5514
        token: not_required
        session: none
        source_address: syslog_header
        spool: {size: 256MiB}
        # Recommended in place of target: a registered Device goes to its cluster, and any other to main.
        # routes: [{target: {cluster_of: device, service: syslog_udp}}, {target: {cluster: main, service: syslog_udp}}]
        target: {cluster: main, service: syslog_udp}

services:
  # Many clouds give no load balancer to a Service with both protocols. With false, the Service usher has all ports.
  separateUdp: true
  # The port that senders use, by the listener's name, if it is not the listener's own: {agents: 443, syslog-udp: 514}.
  # Keep the listeners themselves above 1023, as CRI-O and containerd before 2.0 let only root bind lower ports.
  ports: {}
  # The Service usher.
  tcp: {type: LoadBalancer, loadBalancerClass: "", annotations: {}}
  # The Service usher-udp.
  udp: {type: LoadBalancer, loadBalancerClass: "", annotations: {}}

directors:
  # With false the chart runs only gateways, for collectors that run elsewhere.
  enabled: true
  # A stored cluster can grow later with `usher grow`, but not shrink.
  replicas: 3
  image: otel/opentelemetry-collector-contrib:0.159.0
  args: [--config=/etc/director/collector.yaml]
  health: {port: 13133, path: /}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}
  # The gateways have this long to drain a Director whose pod stops.
  drainSeconds: 60
  nodeSelector: {}
  tolerations: []
  # The files in /etc/director. This OpenTelemetry Collector only logs what it gets: put your own exporters here.
  # tcplog and udplog are aliases of tcp_log and udp_log, which older images do not know.
  files:
    collector.yaml: |
      extensions:
        health_check: {endpoint: "0.0.0.0:13133"}
      receivers:
        otlp:
          protocols:
            grpc: {endpoint: "0.0.0.0:4317"}
            http: {endpoint: "0.0.0.0:4318"}
        tcplog: {listen_address: "0.0.0.0:5514"}
        udplog: {listen_address: "0.0.0.0:5514"}
      exporters:
        debug: {}
      service:
        extensions: [health_check]
        pipelines:
          logs: {receivers: [otlp, tcplog, udplog], exporters: [debug]}
          metrics: {receivers: [otlp], exporters: [debug]}
          traces: {receivers: [otlp], exporters: [debug]}
