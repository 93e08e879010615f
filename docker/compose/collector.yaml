# A Director of compose.otel.yaml: receives OTLP and syslog, and logs how much.
receivers:
  otlp:
    protocols:
      grpc: {endpoint: "0.0.0.0:4317"}
      http: {endpoint: "0.0.0.0:4318"}
  tcp_log: {listen_address: "0.0.0.0:5514"}
exporters:
  debug: {}
extensions:
  health_check: {endpoint: "0.0.0.0:13133"}
service:
  extensions: [health_check]
  pipelines:
    logs: {receivers: [otlp, tcp_log], exporters: [debug]}
    metrics: {receivers: [otlp], exporters: [debug]}
    traces: {receivers: [otlp], exporters: [debug]}
