# shellcheck shell=bash disable=SC2154
# The part of `check` that installs the last release's chart, and upgrades it while the listeners change.

# write_values SEPARATE_UDP NAME:PROTOCOL:PORT[:SERVICE_PORT]...
write_values() {
  jq -n --argjson separate "$1" '[$ARGS.positional[] | split(":")] | {
    image: "usher",
    directors: {enabled: false},
    gateway: {config: {listeners: map({name: .[0], protocol: .[1], address: ":\(.[2])"})}},
    services: {separateUdp: $separate, ports: map(select(.[3]) | {key: .[0], value: .[3] | tonumber}) | from_entries}
  }' --args "${@:2}" >values.json
}

objects() { kubectl -n "$namespace" get services,statefulsets,configmaps -o json; }
port_names() { objects | jq -c '[.. | .ports? // empty | map(.name) | sort]'; }
upgrade_ports() { "${helms[$upgrader]}" -n "$namespace" upgrade usher manifests/chart -f values.json "$@" >helm.log 2>&1; }

# expect_ports DESCRIPTION
expect_ports() {
  local mistakes
  mistakes=$(objects | jq -r --argjson values "$(<values.json)" -f "$here/ports.jq")
  [[ -z $mistakes ]] || fail "$namespace: $1: $mistakes"
  pass "$namespace: $1"
}

# start_from_release NAME SEPARATE_UDP LISTENER...
start_from_release() {
  namespace=helm-$installer-to-$upgrader-$1 separate=$2
  write_values "${@:2}"
  "${helms[$installer]}" -n "$namespace" install usher released-chart --create-namespace -f values.json >/dev/null
}

# change DESCRIPTION LISTENER...
change() {
  write_values "$separate" "${@:2}"
  upgrade_ports || fail "$namespace: $1: $(<helm.log)"
  expect_ports "$1"
}

change_nothing() {
  local names
  names=$(port_names)
  change "the same values upgrade" "$@"
  [[ $(port_names) == "$names" ]] || fail "$namespace: names of ports: $(port_names) (expected: $names)"
}

# Only Helm 4 on a release of its own can change a Service's pair. Otherwise nothing is applied, and the advice works.
change_pair() {
  local before
  if ((installer == 4 && upgrader == 4)); then
    change "$@"
    return
  fi
  write_values "$separate" "${@:2}"
  before=$(objects)
  if upgrade_ports || ! grep '^kubectl ' helm.log >advice.sh; then fail "$namespace: $1: $(<helm.log) (expected: a refusal)"; fi
  [[ $(objects) == "$before" ]] || fail "$namespace: $1: the refused upgrade has changed an object"
  bash advice.sh >/dev/null
  upgrade_ports --force || fail "$namespace: $1: $(<helm.log)"
  expect_ports "$1, after a refusal"
}

agents=agents:tcp:8443 tcp=syslog-tcp:tcp:5514 udp=syslog-udp:udp:5514
many=()
for port in 9001 2002 7003 4004 6005 3006 8007 1108 5009 2110; do many+=("port-$port:tcp:$port"); done

for versions in 3:3 3:4 4:4 4:3; do
  installer=${versions%:*} upgrader=${versions#*:}

  start_from_release separate true $agents $tcp $udp
  change_nothing $agents $tcp $udp
  change "UDP is removed" $agents $tcp
  says syslog-tcp kubectl -n "$namespace" get statefulset gateway -o yaml
  change "UDP returns at another port" $agents $tcp syslog-udp:udp:5515
  change "UDP joins TCP" $udp $agents $tcp
  change "listeners have the names of the gateway's own ports" metrics:tcp:8443 admin:tcp:5514 control:udp:5514
  change "listeners have odd names" otlp_http:tcp:4318 otlp-http:tcp:4319 OTLP.http:tcp:4320 514:udp:5514:514 a-name-of-more-than-15:tcp:5514
  change "UDP has the numbers of the gateway's own ports" $agents one:udp:8480 two:udp:9464
  change "all UDP is removed" $agents

  start_from_release shared false $tcp:514 $agents syslog-udp:udp:5515:514
  change_nothing $tcp:514 $agents syslog-udp:udp:5515:514
  change "a listener is added, and the pair is listed in reverse" syslog-udp:udp:5515:514 $tcp:514 $agents otlp_http:tcp:4318
  change_pair "the pair moves" $agents $tcp $udp
  change_pair "UDP leaves the pair" $agents $tcp $udp:514
  change_pair "UDP joins TCP" $agents $tcp $udp
  change "the pair is removed" $agents

  start_from_release many false $tcp "${many[@]}" $udp
  change_nothing $tcp "${many[@]}" $udp
  change_pair "a listener is added to many" $agents "${many[@]}" $tcp $udp
  change "one of many changes its protocol" agents:udp:8443 "${many[@]}" $tcp $udp
done
