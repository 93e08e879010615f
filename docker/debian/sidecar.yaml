# The sidecar of this machine's Director. /usr/share/doc/usher/examples/sidecar.yaml explains the settings.
#
# /usr/share/doc/usher/systemd.md shows how to fill it in from what `usher create director` prints. The files that it
# names must be readable by the group usher.
version: 1
data_dir: /var/lib/usher/sidecar

# director: NAME
# enrolment_key: ${file:enrolment.key}
# gateways:
#   - {address: "gateway.example.com:8482", ca_file: gateway-ca.crt}
