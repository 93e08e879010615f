# shellcheck shell=bash disable=SC2154
# The part of `record` that fills spools with side queues of each kind, names of a client certificate, and GELF.

mkdir -p "$work/side-queues/sent"
cd "$work/side-queues" || exit
certificate gateway
certificate firewall
cat >gateway.yaml <<YAML
version: 1
gateway: {name: edge, data_dir: data, shutdown: {ready_delay: 0s, drain_timeout: 5s}}
admin:
  address: 127.0.0.1:8480
  api_tokens: [{name: ci, email: ci@example.com, digest: "$(digest "$api_token")", permissions: [CLUSTER_READ, DEVICE_READ]}]
log: {access: {format: "off"}}
listeners:
  - name: throttled
    protocol: tcp
    address: 127.0.0.1:5514
    framing: lf
    director_protocol: otlp_http
    spool: {size: 64MiB}
    target: {cluster: logs, service: http}
  - name: refused
    protocol: tcp
    address: 127.0.0.1:6514
    tls: {certificates: [{cert_file: gateway.crt, key_file: gateway.key}], client_ca_file: firewall.crt}
    framing: lf
    director_protocol: otlp_http
    spool: {size: 16MiB}
    target: {cluster: logs, service: http}
  - name: gelf
    protocol: udp
    address: 127.0.0.1:5514
    director_protocol: tcp
    director_framing: nul
    spool: {size: 16MiB}
    target: {cluster: logs, service: gelf}
clusters:
  - name: logs
    type: pool
    health: {service: http, interval: 5s, timeout: 4s}
    directors: [{name: l-1, address: 127.77.0.1, services: {http: 901, gelf: 902}}]
YAML
# HAProxy searches text only up to its first zero byte.
printf '%s\n' global 'tune.bufsize 262144' 'frontend director' 'mode http' 'bind 127.77.0.1:901' 'option http-buffer-request' \
  "http-request return status 429 if { req.body,hex -m sub $(printf flood | basenc --base16) }" \
  "http-request return status 403 if { req.body,hex -m sub $(printf forbidden | basenc --base16) }" \
  'http-request return status 200' >director.cfg

# Each sends its input.
send_from() { curl -s --interface "$1" -m 5 telnet://127.0.0.1:5514 || true; }
send_with_certificate() { openssl s_client -connect 127.0.0.1:6514 -cert firewall.crt -key firewall.key >/dev/null 2>&1; }

# flood TEXT ADDRESS...: each Device sends two lines that the Director throttles.
flood() (
  for address in "${@:2}"; do
    printf "<13>1 - $address app - - - flood $1 %d\n" 1 2 | tee -a sent/throttled.txt | send_from "$address" &
  done
  wait
)

# A Director that accepts nothing is not taken to refuse a message or a Device, so it gets other lines meanwhile.
beside_accepted_lines() {
  echo '<13>accepted' >/dev/tcp/127.0.0.1/5514
  { echo '<13>accepted' && sleep 0.5; } | send_with_certificate
  "$@"
}
has_queue() { compgen -G "data/spool/$1/*.segment"; }
has_device_queues() { (($(compgen -G 'data/spool/throttled.tcp/default+device-*' | wc -l) == $1)); }
set_aside() {
  { echo "<13>1 - firewall app - - - forbidden $1: Büro" && sleep 2; } | tee -a sent/refused.txt | send_with_certificate
  await beside_accepted_lines has_metric "usher_spool_aside_messages.*\"refused\".* $1"
}

haproxy -db -n 500 -f director.cfg >director.log 2>&1 &
pids+=($!)
start gateway gateway gateway.yaml
await has_metric 'usher_director_state.*"healthy".* 1'
set_aside 1
# Only Devices beyond 256 share a queue.
flood early 127.0.1.{1,2} 127.0.2.{1..254}
await beside_accepted_lines has_device_queues 256
flood early 127.0.1.{3,4}
await beside_accepted_lines has_queue 'throttled.tcp/default+devices-*'
await beside_accepted_lines has_queue 'refused.tcp/default+aside-[2-5]'
set_aside 2
await has_metric 'usher_spool_messages.*"refused".* 2(\.0)?$'
await has_metric 'usher_spool_messages.*"throttled".* 516(\.0)?$'

# Without a Director, later lines stay in the main queue.
kill "${pids[0]}"
await has_metric 'usher_director_state.*"unhealthy".* 1'
for number in 1 2 3; do
  printf '{"version":"1.1","host":"docker","short_message":"event %d"}' "$number" | tee -a sent/gelf.txt >/dev/udp/127.0.0.1/5514
  echo >>sent/gelf.txt
done
await has_metric 'usher_spool_messages.*"gelf".* 3'
flood late 127.0.1.{1..5}
await has_metric 'usher_spool_messages.*"throttled".* 526(\.0)?$'
crash
stop_all

# Each queue stands by itself, so the fixture does without those that only took up the 256 places.
rm -r data/spool/throttled.tcp/default+device-*7f0002??
sed -i '/ 127\.0\.2\./d' sent/throttled.txt
out=$fixtures/side-queues
rm -rf "$out"
mkdir -p "$out/data"
jq -n --arg api "$api_token" '$ARGS.named' >"$out/credentials.json"
"$usher" spool export gateway.yaml throttled --to "$out/throttled.json"
"$usher" spool export gateway.yaml refused --to "$out/refused.json"
cp -r gateway.{yaml,crt,key} firewall.crt sent "$out"
cp -r data/spool "$out/data"
find "$out" -name owner -exec sed -i "s#$PWD#/FOLDER#" {} +
