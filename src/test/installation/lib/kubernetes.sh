# shellcheck shell=bash disable=SC2154
# For bin/check-kubernetes: a real Kubernetes with one host, made of programs from conda-forge and Debian. It runs in
# the caller's private namespaces and ends with them.

kubernetes_packages=(kubernetes-{server,node,client}=1.34.3 coredns=1.8.4)
runtime_packages=(containerd runc containernetworking-plugins etcd-server)
host_address=10.244.0.1
volume_count=29

fetch_kubernetes() {
  use_conda helm "$helm_package" && use_conda kubelet "${kubernetes_packages[@]}" || return 1
  [[ ! -e $work/runtime/complete ]] || return 0
  rm -rf "$work/runtime"
  mkdir -p "$work/runtime/debs"
  (cd "$work/runtime/debs" && apt-get download -qq -o APT::Sandbox::User=root "${runtime_packages[@]}") || return 1
  local deb
  for deb in "$work"/runtime/debs/*.deb; do dpkg-deb -x "$deb" "$work/runtime"; done
  rm -r "$work/runtime/debs"
  touch "$work/runtime/complete"
}

in_background() { # log's name, command
  "${@:2}" >"$run/$1.log" 2>&1 </dev/null &
  disown
}

isolate_host() {
  local folder setting
  for folder in /run /var/lib /var/log; do mount -t tmpfs none "$folder"; done
  # The kubelet would change these settings of the whole machine, so show it the values that it wants.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" >"/run/${setting//\//.}"
    mount --bind "/run/${setting//\//.}" "/proc/sys/${setting%=*}"
  done
  mount --make-rshared /
  ip link set lo up
  ip link add cni0 address 02:00:00:00:00:01 type bridge
  ip address add "$host_address/24" dev cni0
  ip link set cni0 up
  ip route add 10.96.0.0/24 dev cni0
}

start_control_plane() {
  openssl genrsa -out accounts.key 2048 2>/dev/null
  # The API server's own certificate would expire after a year, and years.sh moves the pods' clock further.
  mkdir certs
  openssl req -x509 -days 3650 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=kubernetes \
    -addext subjectAltName=DNS:kubernetes.default.svc -keyout certs/apiserver.key -out certs/apiserver.crt 2>/dev/null
  local token
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >tokens
  in_background etcd etcd --data-dir /var/lib/etcd
  in_background api kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --token-auth-file tokens \
    --advertise-address "$host_address" --service-cluster-ip-range 10.96.0.0/24 --authorization-mode RBAC \
    --service-account-issuer https://check --service-account-key-file accounts.key \
    --service-account-signing-key-file accounts.key --kubelet-preferred-address-types InternalIP
  {
    kubectl config set-cluster check --server "https://$host_address:6443" --insecure-skip-tls-verify
    kubectl config set-credentials check --token "$token"
    kubectl config set-context check --cluster check --user check
    kubectl config use-context check
  } >/dev/null
  cp "$KUBECONFIG" system.conf
  await "the API server is ready" kubectl get --raw /readyz
  local alone=(--kubeconfig system.conf --leader-elect=false --secure-port 0)
  in_background controllers kube-controller-manager "${alone[@]}" --root-ca-file certs/apiserver.crt \
    --node-monitor-grace-period 10m
  in_background scheduler kube-scheduler "${alone[@]}"
}

start_runtime() {
  mkdir cni
  cat >containerd.toml <<END
version = 2
root = "$run/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "check/pause:1"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$work/runtime/usr/lib/cni"
conf_dir = "$run/cni"
END
  cat >cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
  "ipam": {"type": "host-local", "ranges": [[{"subnet": "${host_address%.1}.0/24"}]]}}]}
END
  in_background containerd containerd --config containerd.toml
  await "containerd runs" ctr version
  ctr --namespace k8s.io images import "$1" >/dev/null
}

start_host() {
  cat >kubelet.yaml <<END
kind: KubeletConfiguration
apiVersion: kubelet.config.k8s.io/v1beta1
cgroupRoot: $cgroup
enforceNodeAllocatable: []
failSwapOn: false
resolvConf: ""
clusterDNS: [$host_address]
clusterDomain: cluster.local
syncFrequency: 15s
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 10Mi}
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
END
  printf '.:53 {\n bind %s\n kubernetes cluster.local {\n  kubeconfig system.conf check\n }\n}\n' \
    "$host_address" >Corefile
  in_background kubelet kubelet --kubeconfig system.conf --config kubelet.yaml --hostname-override host \
    --node-ip "$host_address"
  in_background proxy kube-proxy --kubeconfig system.conf --hostname-override host --masquerade-all \
    --conntrack-max-per-core 0 --oom-score-adj 0
  in_background dns coredns -conf Corefile
  await "the host is ready" kubectl wait node/host --for condition=Ready
}

# There is no provisioner, so the default storage class has a stock of empty folders.
make_volumes() {
  local i
  {
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/no-provisioner,
      metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}},
      volumeBindingMode: WaitForFirstConsumer}'
    for ((i = 0; i < volume_count; i++)); do
      mkdir -p "volumes/v$i/lost+found"
      echo "---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: v$i}, spec: {storageClassName: local,
  capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], local: {path: \"$run/volumes/v$i\"},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
    {key: kubernetes.io/hostname, operator: Exists}]}]}}}}"
    done
  } | sed '1i ---' | kubectl create --filename - >/dev/null
}

# The pods get a control group of their own in each hierarchy, which the caller removes.
make_cgroup() {
  local procs
  for procs in /sys/fs/cgroup/cgroup.procs /sys/fs/cgroup/*/cgroup.procs; do
    [[ -e $procs ]] || continue
    mkdir -p "${procs%/*}$cgroup"
    [[ $procs != /sys/fs/cgroup/cgroup.procs ]] || break
  done
  weigh_containers "$cgroup"
  # Kubernetes itself shares that weight, or the pods would starve it.
  for procs in /sys/fs/cgroup{/cpu,}"$cgroup"/cgroup.procs; do
    [[ -e $procs ]] || continue
    mkdir "${procs%/*}/system"
    echo $$ >"${procs%/*}/system/cgroup.procs"
  done
}

# start_kubernetes IMAGES-ARCHIVE: keeps its files and logs in $run.
start_kubernetes() {
  export PATH=$work/runtime/usr/bin:$work/runtime/usr/sbin:$PATH KUBECONFIG=$run/kubeconfig
  export KUBECACHEDIR=$run/cache HELM_CACHE_HOME=$run/cache HELM_CONFIG_HOME=$run/cache HELM_DATA_HOME=$run/cache
  unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
  cd "$run" || return
  isolate_host
  make_cgroup
  start_runtime "$1"
  start_control_plane
  start_host
  make_volumes
}
