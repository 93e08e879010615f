# OpenTelemetry Collectors in place of the sample Directors: docker compose -f compose.yaml -f compose.otel.yaml up
# The cluster is created once, so run `docker compose down --volumes` when you change between the two.

x-collector: &collector
  image: docker.io/otel/opentelemetry-collector-contrib:0.159.0
  pull_policy: missing
  command: [--config=/etc/collector.yaml]
  volumes: ["./compose/collector.yaml:/etc/collector.yaml:ro,z"]

services:
  director-1: *collector
  director-2: *collector
  director-3: *collector
  create-directors:
    environment: {DIRECTOR_OPTIONS: --service http=4318 --service grpc=4317 --service health=13133}
  create-cluster:
    environment: {CLUSTER_OPTIONS: --health-service health --health-path /}
