#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# node.sh address  adds the address MACHINE to this machine
# node.sh hold     runs until it is killed; then the address disappears
# node.sh connect  connects this machine with a node that does not run yet
# node.sh run      runs the node: containerd, kubelet, kube-proxy and a stand-in
#                  for csi-driver-nfs
# node.sh clean    removes the control groups of a node that has ended, and its
#                  connection
# node.sh disconnect  removes only the connection
# node.sh unplug   lets no packet through the connection, until node.sh plug
#
# The node has namespaces of its own. It runs in the files of a Debian image, and
# keeps its changes in memory, except for the volumes of pods. Everything in it ends with this script, and the
# connection disappears. The settings come from the environment:
#
#   NAME        name of the node
#   KERNEL      "shared" for that of this machine, or "own"; see storage-node.sh
#   LINK        name of the machine's network interface to the node
#   MACHINE     address at which nodes and pods reach this machine
#   ADDRESS     address of the node
#   PODS        addresses of its pods
#   IPV6        "true" if Kubernetes gets the IPv6 addresses below instead
#   IMAGES      folders of container images, made by image.sh. The first one is the
#               image of the node itself, and of the empty container that keeps the
#               network of each pod
#   ASSETS      folder with the programs of Kubernetes
#   CONFIG      folder with ca.crt, kubelet.kubeconfig and kube-proxy.kubeconfig
#   EXPORTS     folder with the NFS exports
#   LOGS        folder for the logs

set -euo pipefail

MACHINE6=fd00:c5c3::1 ADDRESS6=fd00:c5c3::101 PODS6=fd00:c5c3:1::/64

# create_link creates a connection whose other end is for another network
# namespace. It disappears with that namespace. If the other end of an earlier one
# is still here, nothing uses that connection.
create_link() {
  ip link delete "${LINK}-peer" 2>/dev/null || true
  ip link add "${LINK}" type veth peer name "${LINK}-peer"
  ip link set "${LINK}" up
}

# disconnect removes the connection now. The kernel would do it a little later.
disconnect() { ip link delete "${LINK}" 2>/dev/null || true; }

# take_peer moves the other end from the machine into this network namespace.
take_peer() {
  exec 4</proc/self/ns/net
  nsenter --net=/proc/self/fd/3 ip link set "${LINK}-peer" netns /proc/self/fd/4
  exec 3<&- 4<&-
}

address() {
  create_link
  ip address add "${MACHINE}/32" dev "${LINK}"
  # Nobody answers at this link. Packets to addresses that no node has end here,
  # and do not leave the machine.
  ip route append 198.18.0.0/15 dev "${LINK}"
}

hold() {
  exec 3</proc/self/ns/net
  exec unshare --net bash "$0" held
}

held() {
  take_peer
  exec sleep infinity
}

connect() {
  create_link
  plug
}

unplug() { ip link set "${LINK}" down; }

plug() {
  ip link set "${LINK}" up
  ip route replace "${ADDRESS}" dev "${LINK}" src "${MACHINE}"
  ip route replace "${PODS}" via "${ADDRESS}" dev "${LINK}" src "${MACHINE}" onlink
  # The machine passes on what nodes send to each other.
  echo 1 >"/proc/sys/net/ipv4/conf/${LINK}/forwarding"
  if [[ ${IPV6} == true ]]; then
    ip address replace "${MACHINE6}/64" dev "${LINK}" nodad
    ip route replace "${PODS6}" via "${ADDRESS6}" dev "${LINK}"
  fi
}

# Labs in different network namespaces can run at the same time. A node inherits the name.
export LAB_GROUP=${LAB_GROUP:-cinder-lab-$(stat --dereference --format %i /proc/self/ns/net)}
groups() {
  local hierarchies=(/sys/fs/cgroup/*/)
  if [[ -e /sys/fs/cgroup/cgroup.controllers ]]; then # version 2 has only one
    hierarchies=(/sys/fs/cgroup/)
  fi
  printf "%s${LAB_GROUP}/${NAME}\n" "${hierarchies[@]}"
}

clean() {
  disconnect
  local group
  for group in $(groups); do
    while [[ -d "${group}" ]]; do # the kernel keeps a group until its last process is gone
      find "${group}" -depth -type d -exec rmdir {} + 2>/dev/null || sleep 0.1
    done
    rmdir "${group%/*}" 2>/dev/null || true # other nodes may have groups there
  done
}

run() {
  mkdir -p $(groups) "${LOGS}"
  exec 3</proc/self/ns/net
  exec unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" inside
}

inside() {
  enter_network
  cp "$0" "${0%/*}/storage-node.sh" "${CONFIG}"
  enter_image
  hide_kernel_settings
  export GOGC=400 # less garbage collection leaves more CPU time for the pods
  if [[ ${KERNEL} == own ]]; then
    bash "${CONFIG}/storage-node.sh" boot &
  else
    start_containerd
    csi-driver-nfs --exports "${EXPORTS}" --node "${NAME}" >"${LOGS}/csi-driver-nfs.log" 2>&1 &
    start_kubelet
  fi
  kube-proxy --kubeconfig "${CONFIG}/kube-proxy.kubeconfig" --hostname-override "${NAME}" --proxy-mode nftables \
    --masquerade-all --conntrack-max-per-core 0 >"${LOGS}/kube-proxy.log" 2>&1 &
  wait -n || true
  echo "a program of the node ended; see the logs in ${LOGS}"
  exit 1
}

enter_network() {
  take_peer
  ip link set lo up
  ip link set "${LINK}-peer" name eth0
  ip address add "${ADDRESS}/32" dev eth0
  ip link set eth0 up
  ip route add "${MACHINE}" dev eth0
  ip route add 198.18.0.0/15 via "${MACHINE}" # nodes, pods and Services, and nothing else
  echo 1 >/proc/sys/net/ipv4/ip_forward
  # A closed port answers at once. Otherwise pods would wait if no DNS server runs.
  echo 0 >/proc/sys/net/ipv4/icmp_ratelimit
  if [[ ${IPV6} == true ]]; then
    ip address add "${ADDRESS6}/64" dev eth0 nodad
    echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
    echo 0 >/proc/sys/net/ipv6/icmp/ratelimit
    ADDRESS=${ADDRESS6} PODS=${PODS6} ANYWHERE=::/0
  fi
}

# A node with its own kernel reaches the disk only through hostfs, which is no place for the kubelet.
has_disk() { [[ ${KERNEL:-own} == shared ]]; }

enter_image() {
  local new folder images=(${IMAGES})
  new="${CONFIG}/root"
  mkdir -p "${new}"
  mount -t tmpfs tmpfs "${new}"
  mkdir "${new}"/{changes,work,root}
  mount -t overlay overlay -o "lowerdir=${images[0]}/root,upperdir=${new}/changes,workdir=${new}/work" "${new}/root"
  for folder in /dev /proc /sys; do
    mount --rbind "${folder}" "${new}/root${folder}"
  done
  for folder in "${ASSETS}" "${CONFIG}" "${EXPORTS}" "${LOGS}" "${images[@]}"; do
    mkdir -p "${new}/root${folder}"
    mount --bind "${folder}" "${new}/root${folder}"
  done
  cd "${new}/root"
  # In memory, the files of an emptyDir would count for the memory limit of their pod.
  if has_disk; then
    rm -rf "${CONFIG}/kubelet"
    mkdir -p "${CONFIG}/kubelet" var/lib/kubelet
    mount --bind "${CONFIG}/kubelet" var/lib/kubelet
  fi
  mkdir machine
  pivot_root . machine
  umount --lazy /machine
  echo '127.0.0.1 localhost' >/etc/hosts
  : >/etc/resolv.conf
  # Without these names, kube-proxy does not recognize its own rules, and deletes them in its hourly full sync.
  printf 'tcp 6 TCP\nudp 17 UDP\n' >/etc/protocols
  mount -t tmpfs tmpfs /run
  # An overlay cannot keep the layers of another one.
  mkdir -p /var/lib/containerd
  mount -t tmpfs tmpfs /var/lib/containerd
  export PATH="${ASSETS}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
}

# hide_kernel_settings keeps the kubelet from changing settings of the whole
# machine. It finds the values that it wants, in files of the node.
hide_kernel_settings() {
  local setting
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    mkdir -p "/run/settings/${setting%/*}"
    echo "${setting#*=}" >"/run/settings/${setting%=*}"
    mount --bind "/run/settings/${setting%=*}" "/proc/sys/${setting%=*}"
  done
}

start_containerd() {
  mkdir -p /etc/containerd /etc/cni/net.d /opt/cni
  ln -sfn /usr/lib/cni /opt/cni/bin
  cat >/etc/containerd/config.toml <<EOF
version = 3
[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = "$(<"${IMAGES%% *}/name")"
[plugins.'io.containerd.cri.v1.runtime']
  restrict_oom_score_adj = true # root may lack the right to lower it
EOF
  cat >/etc/cni/net.d/pods.conflist <<EOF
{
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [{
    "type": "bridge", "bridge": "pods", "isGateway": true, "hairpinMode": true,
    "ipam": {"type": "host-local", "ranges": [[{"subnet": "${PODS}"}]], "routes": [{"dst": "${ANYWHERE:-0.0.0.0/0}"}]}
  }]
}
EOF
  containerd >"${LOGS}/containerd.log" 2>&1 &
  until ctr version >/dev/null 2>&1; do
    kill -0 $! # ends the node if containerd has ended
    sleep 0.1
  done
  local image marker
  for image in ${IMAGES}; do
    ctr --namespace k8s.io images import --local "${image}/image.tar"
    marker=(/var/lib/containerd/*.overlayfs/snapshots/*/fs/"${image##*/}")
    mount --bind --read-only "${image}/root" "${marker%/*}"
  done
}

start_kubelet() {
  cat >/etc/kubelet.yaml <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: false}
  x509: {clientCAFile: "${CONFIG}/ca.crt"}
authorization: {mode: AlwaysAllow}
address: "${ADDRESS}"
clusterDNS: ["${ADDRESS}"]
clusterDomain: cluster.local
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
cgroupRoot: "/${LAB_GROUP}/${NAME}"
failCgroupV1: false
failSwapOn: false
podLogsDir: "${LOGS}/pods"
# The disk is that of the machine, and its state is none of the node's business.
evictionHard: {memory.available: 100Mi, nodefs.available: 0%, imagefs.available: 0%, nodefs.inodesFree: 0%, imagefs.inodesFree: 0%}
imageGCHighThresholdPercent: 100
localStorageCapacityIsolation: $(has_disk && echo true || echo false)
EOF
  kubelet --config /etc/kubelet.yaml --kubeconfig "${CONFIG}/kubelet.kubeconfig" --hostname-override "${NAME}" \
    --node-ip "${ADDRESS}" --housekeeping-interval 1m "$@" >"${LOGS}/kubelet.log" 2>&1 &
}

# storage-node.sh reads this file for its functions.
[[ ${BASH_SOURCE[0]} != "$0" ]] || "$1"
