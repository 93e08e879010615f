introduction: |
  # Sidecar configuration

  This page lists every key of the file that `usher sidecar FILE` reads. One file serves all Directors of a cluster. [`config/sidecar.yaml`](../../config/sidecar.yaml) is a complete example,
  and [Sidecars](../operate/sidecars.md) explains how to set them up. `usher validate FILE` reports all mistakes of a file at once.

  Durations are written as `500ms`, `30s`, `5m`, `1h` or `2d`. Relative paths start at the folder of the file. Unknown keys are mistakes.
  A dash in the column Default means that the key may be left out, and then has no value. In headings, `[]` stands for each item of a list, and a word in brackets for one kind of section.
sections:
  update[command]: "These keys apply with `driver: command`. No shell reads the arguments. In them, `{director}` stands for the Director's name."
  update[release_dir]: "These keys apply with `driver: release_dir`. The Director's version is then the name of its release's folder. In `directory` and `run`, `{director}` stands for the Director's name."
defaults:
  probe: required with `cluster`
  cluster.directors: required
  cluster.plaintext: –
  cluster.directors[].port: "`cluster.port`"
  update[release_dir].driver: "`command`"
keys:
  version: The version of this file format.
  director: The Director beside which the sidecar runs. If it is left out, `--director` names it, or it is the only Director of the cluster whose address belongs to this machine.
  cluster: The cluster of a self-managed sidecar. A managed sidecar leaves it out and gets it from a gateway; it then needs `gateways` and the name of its Director.
  probe: How the sidecar checks the health of its Director, at the Director's own address. A managed sidecar gets these settings from a gateway if they are left out.
  version_of_director: How the sidecar learns which version its Director runs. Without it, the version is unknown.
  gateways: The gateways that the sidecar connects to, at most 15. They send directives such as a drain, and the configuration of a managed sidecar.
  enrolment_key: The single-use key from `usher enrolment-key DIRECTOR`. The sidecar exchanges it once for a certificate, which it stores in `data_dir`; the key's file or variable may then be removed.
  data_dir: The folder for the sidecar's state, in which each sidecar has a folder named like its Director. Keep it over restarts and upgrades, as it holds the enrolment.
  shutdown: What the sidecar does on SIGTERM.
  update: How the sidecar changes its Director's version in a rolling update. Without it, the Director cannot be updated.
  cluster.name: The name of the cluster, as the gateways know it.
  cluster.port: The coordination port of Directors that name none. Without TLS, gateways use the next port too.
  cluster.revision: The revision of the cluster that this file describes. Gateways show a sidecar with another revision than theirs as drift.
  cluster.tls: Mutual TLS 1.3 among the sidecars, and between them and the gateways.
  cluster.plaintext: Allows coordination without TLS on addresses other than loopback; without it, such a sidecar does not start. Whoever reaches the coordination ports can then write the roster.
  cluster.directors: All Directors of the cluster, an odd number from 3 to 15.
  cluster.tls.enabled: Whether TLS is used. If it is not, the other keys of this section are ignored.
  cluster.tls.certificate: The certificate in PEM, required with TLS. Without `ca`, all sidecars and gateways share it. With `ca`, each has its own, with a URI such as `usher://eu-west/director/director-1` among its alternative names.
  cluster.tls.private_key: "The key of the certificate in PEM and PKCS #8, required with TLS. It is an EC key, or an RSA key of at least 2048 bits."
  cluster.tls.ca: The authority that has signed the certificates of the cluster, in PEM.
  cluster.tls.also_trusted: While the shared certificate or the authority is being replaced, the other one, in PEM.
  cluster.directors[].name: The name of the Director, unique in the cluster.
  cluster.directors[].address: Where gateways and the other sidecars reach the Director's machine.
  cluster.directors[].port: The coordination port of the Director's sidecar.
  cluster.directors[].services: The Director's data ports, by names that you choose.
  cluster.directors[].services.<name>: The port of the service with this name.
  probe.check: With `http`, a GET of `path` must return 200 to 399. With `tcp`, the Director must accept a connection, which a hung process does too. With `grpc`, `grpc.health.v1.Health/Check` must return `SERVING`.
  probe.tls: Whether an `http` or `grpc` check uses TLS. The Director's certificate is not verified.
  probe.service: The service whose port is checked. Give either this key or `port`; it needs `cluster`.
  probe.port: The port that is checked, the same for all Directors. Give either this key or `service`.
  probe.path: The path that an `http` check requests.
  probe.interval: The time between two checks. After a failure, the next checks follow at once until the result is clear.
  probe.timeout: How long one whole check may take.
  probe.healthy_after: How many checks in a row must succeed before an unhealthy Director is healthy again.
  probe.unhealthy_after: How many checks in a row must fail before the Director is unhealthy.
  version_of_director.version: A fixed version. Give either this key or `command`.
  version_of_director.command: A program whose first line of output is the version. It runs at the start, and whenever the Director becomes healthy again. Of a line such as `otelcol version v0.98.0`, rolling updates use the number.
  gateways[].address: The gateway's `control` address.
  gateways[].ca_file: The authority that has signed the certificate of the gateway's `control` address, in PEM.
  shutdown.drain_timeout: How long the sidecar waits for the gateways to drain its Director, provided that a majority of the cluster is present. With `0s`, the Director continues to get requests.
  update[].driver: With `command`, a program of yours installs a version and restarts the Director. With `release_dir`, the sidecar runs the Director itself.
  update[command].command: The program that installs `{version}`, restarts the Director and exits with 0. It runs again if the sidecar ends meanwhile. It needs `version_of_director.command`.
  update[command].rollback: The program that goes back from `{version}` to `{previous_version}`. If it is empty, `command` runs with the old version as `{version}`.
  update[command].timeout: How long the program may run. Then it and all that it started get SIGTERM, and SIGKILL 5 seconds later.
  update[release_dir].directory: The folder that has a folder for each version, and the symbolic link `current` to one of them.
  update[release_dir].run: The Director's program, which is started in the folder of its release and must stay in the foreground.
  update[release_dir].stop_timeout: How long the Director may take to end after SIGTERM, before it gets SIGKILL.
  update[release_dir].restart: With `always`, a Director that has ended is started again, after pauses of up to 30 seconds. With `never`, it is started only with the sidecar or by an update.
