# One file for all sidecars; the gateways send the rest. config/sidecar.yaml at the top of the repository explains the keys.
version: 1
data_dir: /var/lib/usher/sidecar

gateways:
  - {address: "gateway-0.gateway.usher.svc.cluster.local:8482", ca_file: ca.crt}
  - {address: "gateway-1.gateway.usher.svc.cluster.local:8482", ca_file: ca.crt}
enrolment_key: ${file:../usher-enrolment.key}

# On SIGTERM the gateways drain the Director first. terminationGracePeriodSeconds must be longer.
shutdown: {drain_timeout: 60s}
