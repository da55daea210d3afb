#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# engine.sh online|offline COMMAND...: runs the command with Debian's Docker, on a machine that has no container engine.
# It needs root on Debian. The images stay in the user's cache folder; containers and control groups end with the command.
#
#   online    in the network of this machine, to build images. Docker changes nothing in that network
#   offline   in a network namespace of its own, to run kind

set -euo pipefail
self=$(realpath "${BASH_SOURCE[0]}")
data=${XDG_CACHE_HOME:-${HOME}/.cache}/cinder-operator/docker

# The kernel changes the other settings by itself.
kernel_settings() {
  find /proc/sys/{fs,kernel,vm} -type f -perm -600 ! -name ns_last_pid ! -name stat_refresh -exec grep --no-messages -H . {} + || true
}
control_groups() { find /sys/fs/cgroup -maxdepth 2 -type d ! -name 'cinder-lab-*' | sort; }

outside() {
  local namespaces=(--mount --pid --fork --kill-child --mount-proc)
  [[ $1 == online ]] || namespaces+=(--net)
  ENGINE_IMAGE=$("${self%/*}/../../../real/images.sh" engine)/root
  ENGINE_DIR=$(mktemp -d)
  export ENGINE_IMAGE ENGINE_DIR
  mkdir -p "${data}"
  exec 9>"${data}.lock"
  flock 9
  before=$(kernel_settings && control_groups)
  trap clean EXIT
  unshare "${namespaces[@]}" "${self}" inside "$@"
}

clean() {
  local group
  for group in /sys/fs/cgroup/{,*/}cinder-kind; do
    while [[ -d ${group} ]]; do # the kernel keeps a group until its last process is gone
      find "${group}" -depth -type d -exec rmdir {} + 2>/dev/null || sleep 0.1
    done
  done
  rm -rf --one-file-system "${ENGINE_DIR}"
  if ! diff <(echo "${before}") <(kernel_settings && control_groups); then
    echo "engine.sh: these kernel settings or control groups of the machine have changed" >&2
    exit 1
  fi
}

inside() {
  local flags=(--bridge none --iptables=false --ip-forward=false)
  if [[ $1 == offline ]]; then
    flags=()
    ip link set lo up
  fi
  mkdir "${ENGINE_DIR}"/{bin,run,files}
  ln -s "${ENGINE_IMAGE}/usr/bin/docker" "${ENGINE_DIR}/bin"
  # Only the classic builder uses the layers of an online build for an offline one.
  export PATH=${ENGINE_DIR}/bin:${PATH} DOCKER_HOST=unix://${ENGINE_DIR}/run/docker.sock DOCKER_BUILDKIT=0 KIND_CONFIG=${self%/*}/kind.yaml
  # Docker would start the nodes of an interrupted run again.
  rm -rf "${data:?}"/{containers,network,volumes}
  unshare --mount "${self}" daemon "${flags[@]}" &>"${data}.log" &
  until docker info &>/dev/null; do
    kill -0 $! || { cat "${data}.log" >&2 && exit 1; }
    sleep 0.2
  done
  "${@:2}"
}

daemon() {
  local folder
  mount -t tmpfs tmpfs "${ENGINE_DIR}/files"
  cd "${ENGINE_DIR}/files"
  mkdir changes work root
  mount -t overlay overlay -o "lowerdir=${ENGINE_IMAGE},upperdir=changes,workdir=work" root
  cd root
  mkdir -p machine var/lib/docker
  for folder in dev proc sys; do
    mount --rbind "/${folder}" "${folder}"
  done
  for folder in proc/sys/{fs,kernel,vm}; do
    mount --bind --read-only "${folder}" "${folder}"
  done
  mount --bind "${ENGINE_DIR}/run" run
  mount --bind "${data}" var/lib/docker
  cp /etc/{hosts,resolv.conf} etc
  pivot_root . machine
  export PATH=/usr/sbin:/usr/bin
  umount --lazy /machine
  mount --make-rshared /
  exec env --unset DOCKER_HOST dockerd --cgroup-parent /cinder-kind "$@"
}

case $1 in
  online | offline) outside "$@" ;;
  *) "$@" ;;
esac
