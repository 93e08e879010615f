# The sidecar of this machine's Director. /usr/share/doc/usher/examples/sidecar.yaml explains every setting.
#
# `usher create director NAME …` prints its authority and its enrolment key. Save them beside this file, readable by the
# group usher, fill in the lines below, and run: systemctl enable --now usher-sidecar
version: 1
data_dir: /var/lib/usher/sidecar

# director: NAME
# enrolment_key: ${file:enrolment.key}
# gateways:
#   - {address: "gateway.example.com:8482", ca_file: gateway-ca.crt}
