# Usher's image, with its tag. The chart of a release has this set. With the chart from the repository, give the
# address to which you have pushed the image that docker/package builds.
image: ""
imagePullSecrets: []
clusterDomain: cluster.local
# For the volumes of gateways and sidecars. Empty means the default class.
storageClass: ""

store:
  # With true, the gateways keep clusters, tokens and users in the PostgreSQL database that the Secret usher-store names.
  # With false, they need no database and balance over `pool`. Set directors.enabled to false as well.
  enabled: true

# The collectors behind gateways without a store. In the gateways' configuration they are the pool `main`.
pool:
  # The DNS name of the collectors' headless Service, such as collectors.monitoring.svc.
  discover: ""
  # The collectors' ports, by the name of their service. Set one to null if your collectors do not have it.
  services: {otlp_grpc: 4317, otlp_http: 4318}
  # The allow-list: the IP addresses, ranges and CIDR blocks that may send. With null, every address may send.
  allow: null
  # The tokens of which each sender needs one. With null, senders need none. `usher token new --name NAME` prints a token
  # and its entry, which has only a digest: {name: agents, digest: "sha256:...", expires: unlimited}.
  tokens: null
  # Any other setting of the pool, such as `health: {port: 13133, path: /}` or
  # `balancing: {policy: consistent_hash, hash_on: trace_id}`.
  config: {}

tls:
  # The Secret with the gateways' certificate in tls.crt and tls.key, as cert-manager writes it. A renewal needs no restart.
  # Empty means the Secret usher-tls with a store, and no TLS without a store.
  secretName: ""

# A HorizontalPodAutoscaler in place of gateway.replicas. It is for gateways with neither a store nor a volume.
autoscaling:
  enabled: false
  minReplicas: 2
  maxReplicas: 10
  # The percentage of gateway.resources.requests.cpu that the average gateway should use.
  targetCPUUtilizationPercentage: 70

# A ServiceMonitor, with which the Prometheus Operator scrapes each gateway as the job `usher`.
serviceMonitor:
  enabled: false
  # The labels by which your Prometheus selects ServiceMonitors, such as {release: kube-prometheus-stack}.
  labels: {}
  interval: 30s

gateway:
  # With a store, the gateways' certificate must name each gateway.
  replicas: 2
  # Java allows a quarter of the memory limit for the heap, and as much for buffers. The other half is for the
  # JVM itself, TLS and the kernel's socket buffers. No CPU limit: throttling would stop the event loops.
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  # Each gateway's volume. The listeners that have no `spool` in the values share its room for their spools.
  # It needs a tenth more than the spools that you write yourself, and at least 512Mi more.
  # Empty means 1Gi. Without a store, only a new installation that has spools and no autoscaler gets that default,
  # an upgrade keeps what is installed, and `none` means no volume.
  # Changing the size later takes the steps in docs/install/kubernetes.md.
  volumeSize: ""
  # A pod that stops goes on serving for this long. The load balancer must notice the stop within that time.
  preStopSeconds: 30
  # The exchanges in flight then have this long to finish.
  drainSeconds: 30
  nodeSelector: {}
  tolerations: []
  # The gateways' configuration file. The chart adds the gateways' names, the store or the pool, and the gateways' own addresses.
  # Unless you write `listeners` here, the chart takes them from its file listeners/with-store.yaml or listeners/without-store.yaml.
  # Each listener becomes a port of a Service. If Kubernetes does not allow the listener's name, the port gets another name.
  # The file becomes a ConfigMap, so write no password here. Add the password to the Secret usher-store, and write ${file:KEY}.
  config:
    gateway:
      event_loops: 2
    log:
      format: json
      access: {format: json}

services:
  # Many clouds give no load balancer to a Service with both protocols. With false, the Service usher has all ports.
  separateUdp: true
  # The port that senders use, by the listener's name, if it is not the listener's own: {agents: 443, syslog-udp: 514}.
  # Keep the listeners themselves above 1023, as CRI-O and containerd before 2.0 let only root bind lower ports.
  ports: {}
  # The Service usher. An empty type means LoadBalancer with a store, and ClusterIP without a store.
  tcp: {type: "", loadBalancerClass: "", annotations: {}}
  # The Service usher-udp.
  udp: {type: "", loadBalancerClass: "", annotations: {}}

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
        # For gateways that forward datagrams by UDP, as those do that were first installed with chart 0.7.0 or earlier.
        udplog: {listen_address: "0.0.0.0:5514"}
      exporters:
        debug: {}
      service:
        extensions: [health_check]
        pipelines:
          logs: {receivers: [otlp, tcplog, udplog], exporters: [debug]}
          metrics: {receivers: [otlp], exporters: [debug]}
          traces: {receivers: [otlp], exporters: [debug]}
