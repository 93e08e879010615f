# shellcheck shell=bash disable=SC2154
# The part of `check` that runs the chart with a store on the node. It runs the commands of docs/install/kubernetes.md,
# and then replaces every pod while a client sends.

# PostgreSQL, on the node.
chmod 755 "$work"
pg_createcluster "$(basename "$(printf '%s\n' /usr/lib/postgresql/* | tail -1)")" test --port 5432 --start \
  -o 'listen_addresses=*' -o ssl=off -- --auth trust >postgresql.log
echo "host all all 0.0.0.0/0 trust" | tee -a /etc/postgresql/*/test/pg_hba.conf >/dev/null
psql -q -U postgres -c 'select pg_reload_conf()' -c 'create database usher' >/dev/null

# The sample Director takes the Collector's place, and answers everything at the port of its health check.
echo "directors: {image: '$IMAGE', args: [director, sample, '0.0.0.0:13133']}" >sample.yaml

# shellcheck disable=SC2034 # The manual's commands use it.
STORE_URL="postgresql://postgres@$node_address:5432/usher?sslmode=disable"
run_manual "Install with a database" 's/=431[78]/=13133/g; s|manifests/chart|& -f sample.yaml|'
kill $! # its port-forward, which would outlast the pod

assign_load_balancer_address
send() {
  ip netns exec client curl -sS --max-time 10 --cacert ca.crt --resolve "$PUBLIC_NAME:8443:$load_balancer_address" -o /dev/null \
    -w '%{http_code}\n' -H "Authorization: Bearer $USHER_TOKEN" -d hello "$@" "https://$PUBLIC_NAME:8443/v1/logs"
}
await 60 send --fail
echo "a request from outside passes the allow-list, so its source address is kept"

# A body at 1 KiB/s is in flight for 8 s, so each pod that stops has such a request. Nothing is repeated.
head -c 8000 /dev/zero | tr '\0' x >slow.txt
load() {
  local deadline=$((SECONDS + 900))
  while [[ ! -e stop ]] && ((SECONDS < deadline)); do
    send "$@" || true
    sleep 0.1
  done >>results.txt 2>>errors.txt
}
load &
clients=($!)
for _ in 1 2 3 4 5 6; do
  load --limit-rate 1k -d @slow.txt &
  clients+=($!)
done
kubectl rollout status statefulset/director --timeout 5m
for set in director gateway; do
  began=$SECONDS
  kubectl rollout restart "statefulset/$set"
  kubectl rollout status "statefulset/$set" --timeout 8m >/dev/null
  echo "all pods of $set were replaced in $((SECONDS - began)) s"
done
touch stop
wait "${clients[@]}"

echo "requests by status:"
sort results.txt | uniq -c
! grep -qv '^200$' results.txt || fail "requests failed: $(sort errors.txt | uniq -c)"
kubectl get pods
! kubectl get pods -o jsonpath='{..restartCount}' | grep -q '[1-9]' || fail "a container has restarted"
kubectl port-forward gateway-0 8480 >/dev/null &
await 90 usher wait cluster main --for healthy
pass "no request failed, and the cluster is healthy"
