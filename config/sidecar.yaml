# Configuration of the sidecars. One file serves all Directors of a cluster. Beside each Director, run
#
#   usher sidecar FILE --director director-1
#
# With --detach it runs in the background, in place of the sidecar that ran before.
#
# Optional keys are shown with their defaults, unless a comment says otherwise.
# docs/operate/configuration.md has the forms of values, and references to variables and files.

version: 1                            # of this file's format; required

# The Director beside which the sidecar runs. If left out, --director names it, or it is the only Director of the cluster
# whose address belongs to this machine.
# director: director-1

# Folder for the sidecar's persistent state; required, relative to this file. In it, each sidecar has a folder named like its
# Director, which no other sidecar can use at the same time. Keep it over restarts and upgrades: it has the enrolment.
data_dir: data

# The cluster. For a managed sidecar leave it out; `probe` is then optional. A gateway sends the settings of both, and
# `director` and `gateways` are required. A self-managed sidecar also enrols without it, before its cluster is created.
cluster:
  name: eu-west                       # required; 1 to 64 letters, digits, '-', '_' or '.'
  port: 8081                          # coordination port of Directors that name none; without tls gateways use the next one
  revision: 7                         # revision of the cluster that this file describes; default 0
  # Mutual TLS 1.3 between sidecars and gateways, which then use the coordination port only. All share one certificate and
  # key; or, with a `ca`, each has a certificate signed by it, with its name as a URI among the alternative names:
  # usher://eu-west/director/director-1. Keys are EC, or RSA with at least 2048 bits.
  tls:
    enabled: false
    # certificate: "${file:certs/eu-west.crt}"      # PEM, required with TLS
    # private_key: "${file:certs/eu-west.key}"      # PEM, required with TLS
    # ca: "${file:certs/eu-west-ca.crt}"            # PEM; default: none, all share one key
    # also_trusted: "${file:certs/eu-west-next.crt}" # PEM; while the shared certificate (or the ca) changes: the other one
  # Without TLS and on addresses other than loopback, the sidecar starts only with `plaintext: accepted`. Sidecars and
  # gateways then communicate unencrypted, and whoever reaches these ports can write the roster: use a separate network.
  plaintext: accepted                 # default: absent
  directors:                          # required; all Directors of the cluster, an odd number, 3..15
    - {name: director-1, address: 10.0.0.11, port: 8081, services: {http: 8080, otlp_grpc: 4317}}
    - {name: director-2, address: 10.0.0.12, port: 8081, services: {http: 8080, otlp_grpc: 4317}}
    - {name: director-3, address: 10.0.0.13, port: 8081, services: {http: 8080, otlp_grpc: 4317}}

# Health check of the Director, at its own address.
probe:
  check: http                         # http: GET path returns 200..399; tcp: it accepts a connection (a hung process does too);
                                      # grpc: grpc.health.v1.Health/Check returns SERVING
  tls: false                          # for http and grpc: whether over TLS; the certificate is not verified
  port: 8080                          # required; or `service: http` for the port of this service of each Director
  path: /health
  interval: 1s                        # 100ms..1m; after a failure the next checks follow at once until the result is clear
  timeout: 1s                         # 10ms..1m, for the whole check; after checks that took longer, one may take 10s
  healthy_after: 2                    # successes in a row that end the unhealthy state
  unhealthy_after: 2                  # failures in a row

# The Director's version: the first line that a command prints, run at the start and whenever the Director is healthy again;
# or a fixed one, as in `version: "2.5.0"`. The command runs in the sidecar's working directory. Default: unknown.
version_of_director: {command: ["/opt/director/bin/director", "--version"]}

# The gateways that the sidecar connects to, at most 15. They send directives such as drain, and the configuration of a
# managed sidecar. Default: none.
# gateways:
#   - {address: "gateway-1:8482", ca_file: gateway-ca.crt}   # CA that signed the gateway's certificate

# Single-use key from `usher enrolment-key DIRECTOR`, exchanged once for a certificate, which is stored in data_dir. Its file
# or variable may then be removed.
# enrolment_key: ${file:director-1.key}

# How long the sidecar waits on SIGTERM for the gateways to drain its Director: they send it no new requests, and let those in
# flight finish. Only while a majority of the cluster is present. With 0s the Director continues to get requests.
shutdown: {drain_timeout: 0s}

# How the sidecar changes its Director's version in a rolling update. Default: it cannot. No shell reads the arguments.
# {director} is the Director's name: in arguments, in `directory`, and in version_of_director.command.
update:
  driver: command                     # command | release_dir
  # Required. Installs the version, restarts the Director, and exits with 0. It runs again if the sidecar ends meanwhile.
  # Needs version_of_director.command; of a line with spaces, such as "otelcol version v0.98.0", the number counts: 0.98.0.
  command: ["/opt/director/bin/update", "{version}"]
  # Goes back from {version} to {previous_version}. Default: `command`, with the old version as {version}.
  rollback: ["/opt/director/bin/update", "{previous_version}"]
  timeout: 5m                         # 100ms..1h; then SIGTERM to it and all that it started, and SIGKILL 5 s later

# Or the sidecar runs the Director itself. Its version is the name of its release's folder.
# update:
#   driver: release_dir
#   directory: /opt/director          # required; a folder for each version, and the symbolic link `current` to one of them
#   run: [bin/director, --name, "{director}"]   # required; started in the release's folder; must stay in the foreground
#   stop_timeout: 30s                 # 0s..1h, from SIGTERM to SIGKILL
#   restart: always                   # when it has ended, with pauses of up to 30 s; never: only with the sidecar or an update
