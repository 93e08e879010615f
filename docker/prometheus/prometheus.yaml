# The Prometheus of compose.yaml. The board and the alerts expect the job `usher`, with a target for each gateway.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: usher
    authorization: {credentials_file: /secrets/metrics-token}
    static_configs:
      - targets: ["gateway:9464"]
