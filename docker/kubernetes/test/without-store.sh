# shellcheck shell=bash disable=SC2154
# The part of `check` that runs the chart without a store on the node. It runs the commands of docs/install/kubernetes.md in a
# restricted namespace, and replaces every collector and every gateway while a pod sends numbered OTLP exports.

mkdir -m 777 exports
cp "$here/otlp.py" exports

# python_pod ARGUMENTS [FIELDS_OF_THE_CONTAINER]: prints the fields of a pod that runs otlp.py with the node's Python.
python_pod() {
  cat <<EOF
containers: [{name: otlp, image: $IMAGE, command: [/usr/bin/python3, /exports/otlp.py, $1, /exports],
    volumeMounts: [{name: usr, mountPath: /usr, readOnly: true}, {name: exports, mountPath: /exports}], ${2:-}}],
  volumes: [{name: usr, hostPath: {path: /usr}}, {name: exports, hostPath: {path: $work/exports}}]
EOF
}

# The collectors have the preStop sleep and the grace period that the manual recommends.
kubectl create namespace monitoring
kubectl -n monitoring create -f - <<EOF
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: collectors}, spec: {replicas: 2, selector: {matchLabels: {app: collector}},
  template: {metadata: {labels: {app: collector}}, spec: {terminationGracePeriodSeconds: 100, $(python_pod collect \
  'lifecycle: {preStop: {sleep: {seconds: 40}}}, readinessProbe: {tcpSocket: {port: 4318}, periodSeconds: 2}')}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: collectors}, spec: {clusterIP: None, selector: {app: collector}}}
---
{apiVersion: v1, kind: Service, metadata: {name: one-address}, spec: {selector: {app: collector},
  ports: [{name: grpc, port: 4317}, {name: http, port: 4318}]}}
EOF
kubectl -n monitoring rollout status deployment/collectors --timeout 3m >/dev/null

kubectl create namespace telemetry
kubectl label namespace telemetry pod-security.kubernetes.io/enforce=restricted
kubectl config set-context test --namespace telemetry
run_manual "Install without a database"
[[ -z $(kubectl get persistentvolumeclaims,secrets --selector 'owner!=helm' -o name) ]] || fail "the chart has made a volume or a Secret"

# finds DEPLOYMENT NUMBER: a gateway lists so many collectors.
finds() { [[ $(kubectl exec "deployment/$1" -- usher get directors | tee /dev/stderr | grep -c '^main-') == "$2" ]]; }
await 60 finds usher 2
pass "the manual's commands start two gateways without a store"

# has_pods NAMESPACE NUMBER: the Deployment's old pods have ended too.
has_pods() { [[ $(kubectl -n "$1" get pods -o name | wc -l) == "$2" ]]; }
settle() {
  kubectl -n "$1" rollout status "deployment/$2" --timeout 5m >/dev/null
  await 180 has_pods "$1" "$3"
}

kubectl -n default create -f - <<<"---
{apiVersion: v1, kind: Pod, metadata: {name: sender},
  spec: {restartPolicy: Never, $(python_pod 'send, usher.telemetry.svc')}}"
await 60 grep -q grpc-slow exports/sent
sender_address=$(kubectl -n default get pod sender -o jsonpath='{.status.podIP}')
kubectl -n monitoring rollout restart deployment/collectors
settle monitoring collectors 2
kubectl scale deployment/usher --replicas 3
settle telemetry usher 3
kubectl scale deployment/usher --replicas 2
kubectl rollout restart deployment/usher
settle telemetry usher 2
touch exports/stop
kubectl -n default wait pod/sender --for 'jsonpath={.status.phase}=Succeeded' --timeout 1m

! grep -v ' ok$' exports/sent || fail "these exports failed"
diff <(sed "s/ok$/$sender_address/" exports/sent | sort) <(sort exports/received-*) ||
  fail "the collectors got other exports (expected: each once, with the sender's address in X-Forwarded-For)"
for protocol in grpc http; do
  reached=$(grep -l "^$protocol-" exports/received-* | wc -l)
  ((reached == 4)) || fail "collectors with exports by $protocol: $reached (expected: the two old and the two new ones)"
done
! kubectl get pods -o jsonpath='{..restartCount}' | grep -q '[1-9]' || fail "a container has restarted"
pass "$(grep -c ^grpc exports/sent) exports by gRPC and $(grep -c ^http exports/sent) by HTTP arrived once each, while all pods were replaced"

# post STATUS OPTION...: an export from the client outside of the cluster gets this status.
post() {
  [[ $(ip netns exec client curl -sS --max-time 10 -o /dev/null -w '%{http_code}' -d http-0 "${@:2}") == "$1" ]]
}

helm install second manifests/chart --set image="$IMAGE" --set store.enabled=false --set directors.enabled=false \
  --set pool.discover=one-address.monitoring.svc --set gateway.replicas=1 --wait >/dev/null
await 60 post 200 "http://$(kubectl get service usher-second -o jsonpath='{.spec.clusterIP}'):4318/v1/logs"
await 60 finds usher-second 1
helm uninstall second
pass "a second release in the namespace serves, also before a Service that is not headless"

# issue_certificate FOLDER: writes the Secret as cert-manager does, each time under a new authority.
issue_certificate() {
  usher certificate authority --dir "$1" >/dev/null
  usher certificate server tls --dir "$1" --host "$PUBLIC_NAME" >/dev/null
  kubectl create secret generic usher-tls --type kubernetes.io/tls --from-file "$1/tls.crt,$1/tls.key,$1/ca.crt" \
    --dry-run=client -o yaml | kubectl apply -f -
}
issue_certificate issued
run_manual "TLS, tokens and an allow-list"
settle telemetry usher 2
assign_load_balancer_address
secured=(--resolve "$PUBLIC_NAME:4318:$load_balancer_address" "https://$PUBLIC_NAME:4318/v1/logs")
await 60 post 200 --cacert issued/ca.crt -H "Authorization: Bearer $TOKEN" "${secured[@]}"
post 401 --cacert issued/ca.crt "${secured[@]}" || fail "an export without the token: another status (expected: 401)"
ip -n client address add 10.99.0.3/24 dev eth0
post 000 --interface 10.99.0.3 --cacert issued/ca.crt -H "Authorization: Bearer $TOKEN" "${secured[@]}" ||
  fail "an export from another address: answered (expected: a closed connection)"
has_logged() { [[ $(kubectl logs --selector app.kubernetes.io/instance=usher --tail -1) == *"$1"* ]]; }
await 30 has_logged acl_denied
pass "a load balancer has TLS, a token and an allow-list"

pods=$(kubectl get pods -o jsonpath='{..uid} {..restartCount}')
issue_certificate renewed
for address in $(kubectl get pods -o jsonpath='{.items[*].status.podIP}'); do
  await 180 post 200 --cacert renewed/ca.crt -H "Authorization: Bearer $TOKEN" --connect-to "::$address:" "${secured[@]}"
done
[[ $(kubectl get pods -o jsonpath='{..uid} {..restartCount}') == "$pods" ]] || fail "the renewal has restarted a gateway"
pass "the running gateways take a renewed certificate"

helm uninstall usher
kubectl delete namespace monitoring telemetry --wait=false
kubectl config set-context test --namespace usher
