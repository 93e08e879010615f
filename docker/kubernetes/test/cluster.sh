# shellcheck shell=bash
# Starts the parts of Kubernetes for `check`, with their files and logs in the current folder.
work=$PWD
node_address=10.99.0.1
client_address=10.99.0.2
load_balancer_address=192.0.2.10
export KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache HOME=$work
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY

pass() { echo "passed: $*"; }
fail() { echo "FAILED: $*" >&2 && exit 1; }

# says PATTERN COMMAND...
says() { [[ $("${@:2}" 2>&1 || true) == *$1* ]] || fail "${*:2}: other output (expected: $1)"; }

start() { "$@" >"$work/${1##*/}.log" 2>&1 & }

# await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}" >await.log 2>&1; do
    ((SECONDS < deadline)) || fail "not within $1 s: ${*:2}: $(cat await.log)"
    sleep 1
  done
}

# The node, and a client outside of the cluster.
create_network() {
  mount -t tmpfs none /run
  hostname node
  # Pods on one bridge reach each other through Services only if their packets pass the node's rules.
  echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
  ip netns add client
  ip link add eth0 type veth peer name eth0 netns client
  ip address add "$node_address/24" dev eth0
  ip link set eth0 up
  ip route add default via "$client_address"
  ip -n client address add "$client_address/24" dev eth0
  ip -n client link set eth0 up
  ip -n client route add default via "$node_address"
}

start_api_server() {
  local token
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >tokens.csv
  openssl genrsa -out accounts.key 2048 2>/dev/null
  start etcd --data-dir etcd --unsafe-no-fsync
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir api --token-auth-file tokens.csv \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
    --service-account-issuer https://kubernetes --service-cluster-ip-range 10.96.0.0/24 \
    --bind-address 127.0.0.1 --advertise-address "$node_address" --kubelet-preferred-address-types InternalIP
  {
    kubectl config set-cluster test --server https://127.0.0.1:6443 --insecure-skip-tls-verify
    kubectl config set-credentials admin --token "$token"
    kubectl config set-context test --cluster test --user admin --namespace usher
    kubectl config use-context test
  } >/dev/null
  await 120 kubectl get --raw /readyz
}

# The kubelet writes below /var and sets these kernel parameters, which are those of the whole machine.
protect_machine() {
  local setting folder
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" >"${setting//[\/=]/-}"
    mount --bind "${setting//[\/=]/-}" "/proc/sys/${setting%=*}"
  done
  for folder in /var/lib /var/log /etc/postgresql; do
    mkdir -p "machine$folder"
    mount --bind "machine$folder" "$folder"
  done
  mount --make-rshared /
  for folder in /sys/fs/cgroup /sys/fs/cgroup/*/; do
    if [[ -f $folder/cgroup.procs && ! -L ${folder%/} && ($folder == /sys/fs/cgroup || ! -f /sys/fs/cgroup/cgroup.procs) ]]; then
      mkdir -p "$folder/${work##*/}"
    fi
  done
}

# Imports the image as usher:test, and with `sleep` as its entry point as the image that holds a pod's namespaces.
start_containerd() {
  mkdir cni
  cat >cni/pods.conflist <<EOF
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
  "ipam": {"type": "host-local", "subnet": "10.98.0.0/24"}}]}
EOF
  cat >containerd.toml <<EOF
version = 2
[plugins."io.containerd.internal.v1.opt"]
path = "$work/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:test"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$work/cni"}
EOF
  start containerd --config containerd.toml
  await 60 ctr version
  local podman=(podman --root "$work/podman" --cgroup-manager cgroupfs --events-backend none) id
  id=$("${podman[@]}" pull -q "docker-archive:$1")
  "${podman[@]}" tag "$id" localhost/usher:test
  "${podman[@]}" commit -q --change 'ENTRYPOINT ["sleep", "infinity"]' --change 'CMD []' \
    "$("${podman[@]}" create --network none "$id")" localhost/pause:test >/dev/null
  "${podman[@]}" save -m localhost/usher:test localhost/pause:test | ctr -n k8s.io images import - >/dev/null
}

# Runs CoreDNS on the node, with the time to live and the cache that kubeadm gives it.
start_dns() {
  cat >Corefile <<EOF
. {
  bind $node_address
  errors
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG test
    ttl 30
  }
  cache 30
}
EOF
  start coredns -conf Corefile
}

# Takes the place of a cloud's load balancer for the Service usher: kube-proxy handles the address that this reports.
assign_load_balancer_address() {
  kubectl patch service usher --subresource status -p '{"status": {"loadBalancer": {"ingress": [{"ip": "'$load_balancer_address'"}]}}}'
}

create_volumes() {
  local n
  for n in 1 2 3 4 5; do
    mkdir "volume-$n"
    kubectl create -f - >/dev/null <<EOF
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: volume-$n}, spec: {capacity: {storage: 1Gi},
  accessModes: [ReadWriteOnce], local: {path: $work/volume-$n},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}
EOF
  done
}

start_node() {
  protect_machine
  start_containerd "$1"
  cat >kubelet.yaml <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupRoot: /${work##*/}
clusterDNS: [$node_address]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
oomScoreAdj: 0
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
featureGates: {KubeletInUserNamespace: true}
EOF
  start kubelet --config kubelet.yaml --kubeconfig kubeconfig --node-ip "$node_address"
  start kube-controller-manager --kubeconfig kubeconfig --leader-elect=false
  start kube-scheduler --kubeconfig kubeconfig --leader-elect=false
  start kube-proxy --kubeconfig kubeconfig --proxy-mode nftables --cluster-cidr 10.98.0.0/24 --oom-score-adj 0 \
    --conntrack-max-per-core 0
  start_dns
  create_volumes
  await 120 kubectl wait node/node --for condition=Ready
}
