introduction: |
  # Ingest protocols

  A route with [`match.ingest`](../traffic/routing.md#let-senders-only-send) lets senders send data, and keeps them from querying or administering the backend. It takes only the methods and paths that this page lists for the protocols that the route names. Any other request goes on to the next route, and is refused if no route matches: a POST or PUT with 503 `not_ingest`, a gRPC call with UNIMPLEMENTED, and any other request with 404 `no_route`.
  The lists follow the source code and documentation of senders and backends. If your sender needs a path that is missing here, add a route with `path_prefix` and `method`.

  The Director gets the path as the sender spelled it, and servers interpret unusual spellings differently. A request therefore matches `ingest` only if all of the following hold:

  - The path is spelled exactly as in the tables below, in the same case. A slash may be doubled, and the path may end with a slash. A path with percent-encoding, `;` parameters, or a segment `.` or `..` does not match.
  - If the route also has a `path_prefix`, the path starts with that prefix. The protocol's path can follow the prefix, so the prefix `/otlp` matches `/otlp/v1/logs`. The prefix can also be a part of the protocol's own path, so the prefix `/v1/logs` matches only logs.
  - No query parameter has `method` in its name, because some servers let such a parameter override the method. Any other query is allowed.
  - The request has none of the headers `X-HTTP-Method-Override`, `X-HTTP-Method`, `X-Method-Override`, `X-Original-URL` and `X-Rewrite-URL`, which could override its method or its path.
  - The request is neither a WebSocket nor a `GET`, `HEAD` or `OPTIONS` with a body. If it is a gRPC call, it can match only the protocols `otlp_grpc` and `otel_arrow`.

  `ingest` does not restrict what a request's body contains. A sender can write any data that the Director accepts for the sender's tenant, or with the credential that the gateway adds.
protocols:
  otlp_http: |
    An OpenTelemetry SDK in a browser sends `OPTIONS` as its CORS preflight. That request carries no token, so it needs a route that [waives the token](../traffic/routing.md#requests-without-a-token).
  otlp_grpc: |
    Only gRPC calls of these methods match `otlp_grpc`. gRPC reflection, gRPC health checks and gRPC-Web do not match. When you test one of these paths with `usher explain`, the command assumes a gRPC call, unless you give another `Content-Type`.
  otel_arrow: |
    These are the streams of the Collector's exporter `otelarrow`. Without a route, they get UNIMPLEMENTED, and the exporter turns to OTLP. The gateway cannot split them, so do not lead them to a cluster with `hash_on: trace_id` or `resource`.
  remote_write: |
    Vector's health check sends `GET` to the write path, and such a request does not match `remote_write`. Turn that check off with `healthcheck: {enabled: false}` on Vector's sink.
  loki_push: |
    `loki_push` does not match Loki's deprecated path `/api/prom/push`; use `remote_write` for that path. To send OTLP to Loki, use `otlp_http`.
  splunk_hec: |
    The gateway does not restrict indexes. A sender's event can name any index that Splunk allows for the HEC token.
  elasticsearch_bulk: |
    **A bulk request can also overwrite, update and delete documents, and an update can return a document.** Its body can name any index, and its query can name any ingest pipeline.
    So let the gateway add an Elasticsearch credential that has only the privileges `create_doc` and `auto_configure` on the senders' indices, and `monitor` on the cluster. Senders can then still see the names of indices at `/_cluster/health?level=indices`, and the addresses of nodes at `/_nodes/ingest`.
    Filebeat's modules also need the privilege `read_pipeline`, with which a sender can read any pipeline whose id it knows.

    In the paths above, `INDEX` stands for the name of an index, and `ID` for the id of a pipeline. Both must begin with a lower-case letter or a digit, and may also contain `-`, `_` and `.`. If the route has a `path_prefix`, `INDEX` must follow that whole prefix.

    Requests that install templates, lifecycle policies or pipelines do not match, and neither does a client's discovery of nodes (sniffing). Install those objects directly in Elasticsearch, and stop the sender from installing them:
    in Beats with `setup.template.enabled: false` and `setup.ilm.enabled: false`, in Logstash with `manage_template => false` and `ilm_enabled => false`, and in Telegraf with `manage_template = false`.
  influx_write: |
    The query names the database or bucket, so a sender can write to any database or bucket that the InfluxDB credential allows. A sender can also overwrite data, because a point replaces the values of an earlier point with the same series and time.
    The path `/query` does not match, because it can also read and drop data. Senders therefore cannot create a database, so create it yourself, and set `skip_database_creation = true` in Telegraf.
paths:
  /v1/logs: logs
  /v1/metrics: metrics
  /v1/traces: traces
  /v1development/profiles: profiles
  /opentelemetry/v1/metrics: VictoriaMetrics
  /insert/opentelemetry/v1/logs: VictoriaLogs
  /insert/opentelemetry/v1/traces: VictoriaTraces
  /opentelemetry.proto.collector.logs.v1.LogsService/Export: logs
  /opentelemetry.proto.collector.metrics.v1.MetricsService/Export: metrics
  /opentelemetry.proto.collector.trace.v1.TraceService/Export: traces
  /opentelemetry.proto.collector.profiles.v1development.ProfilesService/Export: profiles
  /opentelemetry.proto.experimental.arrow.v1.ArrowLogsService/ArrowLogs: logs
  /opentelemetry.proto.experimental.arrow.v1.ArrowMetricsService/ArrowMetrics: metrics
  /opentelemetry.proto.experimental.arrow.v1.ArrowTracesService/ArrowTraces: traces
  /api/v1/write: Prometheus and VictoriaMetrics
  /api/v1/push: Mimir and Cortex
  /api/v1/receive: Thanos
  /api/prom/push: Grafana Cloud, and older versions of Cortex
  /loki/api/v1/push: logs
  /ready: Vector's health check
  /services/collector: events in JSON
  /services/collector/event: events in JSON
  /services/collector/event/1.0: events in JSON; Docker's logging driver sends `OPTIONS` at its start
  /services/collector/raw: raw events
  /services/collector/raw/1.0: raw events
  /services/collector/s2s: the universal forwarder's `httpout`
  /services/collector/ack: indexer acknowledgement
  /services/collector/health: health checks
  /services/collector/health/1.0: Vector's health check
  /_bulk: documents; the Python client uses `PUT`
  /INDEX/_bulk: documents with a default index
  /: the version and health checks of Beats, Logstash, Telegraf and Vector
  /_license: the licence check of Beats and Logstash
  /_cluster/health: Vector's health check
  /_xpack: the licence check of older Beats
  /_cat/health: rsyslog's health check
  /_nodes/ingest: Filebeat's check of the processors that a module needs
  /_ingest/pipeline/ID: Filebeat's check that a module's pipeline is installed
  /write: InfluxDB 1
  /api/v2/write: InfluxDB 2
  /api/v3/write_lp: InfluxDB 3
  /ping: the health checks of Vector and of client libraries
  /health: Proxmox's check before it writes
