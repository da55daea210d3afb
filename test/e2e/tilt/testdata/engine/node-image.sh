#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# node-image.sh install   finishes the image of a kind node
# node-image.sh start     starts the node, which cannot change the kernel settings of the machine

set -euo pipefail

install() {
  chmod +x /usr/local/bin/* /kind/bin/*
  kubeadm version --output short >/kind/version
  mkdir -p /etc/kubernetes/manifests /etc/cni/net.d /opt/cni
  ln -s /usr/lib/cni /opt/cni/bin
  ln -s /usr/bin/containerd /usr/local/bin/
  ctr oci spec | jq 'del(.process.rlimits)' >/etc/containerd/cri-base.json
  cat >/etc/cni/net.d/pods.conflist <<'END'
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{
  "type": "ptp", "ipMasq": true,
  "ipam": {"type": "host-local", "dataDir": "/run/pods", "subnet": "10.244.0.0/24", "routes": [{"dst": "0.0.0.0/0"}]}
}]}
END
  cat >/etc/systemd/system/kubelet.service.d/20-images.conf <<'END'
[Service]
ExecStartPre=sh -ec "test -e /var/imported || ctr --namespace k8s.io images import /kind/images.tar; touch /var/imported"
TimeoutStartSec=5min
END
  rm -f /etc/systemd/system/*.wants/* /usr/lib/systemd/system/{sysinit,multi-user}.target.wants/*
  echo ReadKMsg=no >>/etc/systemd/journald.conf
  systemctl enable containerd kubelet
  systemctl mask systemd-sysctl systemd-binfmt getty.target
}

start() {
  local part
  for part in fs kernel vm; do
    mount --bind --read-only "/proc/sys/${part}" "/proc/sys/${part}"
  done
  bash /kind/node.sh hide_kernel_settings
  # kind's own image leaves this setting of the node's network to systemd-sysctl. Docker's DNS server needs it.
  sysctl net.ipv4.conf.all.route_localnet=1
  exec /usr/local/bin/entrypoint /usr/lib/systemd/systemd
}

"$1"
