#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# images.sh: gives the engine of engine.sh the images that other machines pull from a registry.
# It makes them from packages of Debian and conda-forge, and from Go modules.

set -euo pipefail
shopt -s inherit_errexit
here=$(realpath "$(dirname "${BASH_SOURCE[0]}")")
cd "${here}/../../../../.."

readonly registry=registry.example.org/kind
context=$(mktemp -d)
trap 'rm -rf "${context}"' EXIT

exists() { docker image inspect "$1" &>/dev/null; }

# debian SUITE makes the image debian:SUITE, with the mirror of this machine.
debian() {
  local folder mirror
  folder=$(SUITE=$1 test/lab/image.sh "debian:$1" apt)
  # shellcheck disable=SC2016 # apt expands it
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sed -n 1p)
  tar --create --directory "${folder}/root" . | docker import - "${registry}/debian:$1"
  docker build --network none --tag "debian:$1" - <<END
FROM ${registry}/debian:$1
RUN echo 'deb ${mirror} $1 main' >/etc/apt/sources.list
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d
END
}

# build STAGE NAME...
build() {
  local names=("${@:2}")
  docker build --network host --build-arg "GOPROXY=$(go env GOPROXY)" --target "$1" "${names[@]/#/--tag=}" "${context}"
}

kind_images() {
  local programs version module coredns crictl names
  programs=$(dirname "$(hack/conda-tool.sh kubernetes)")
  version=$("${programs}/kubeadm" version --output short)
  module=sigs.k8s.io/kind@v$(kind version --quiet)
  coredns=$(test/e2e/real/images.sh kind-dns)/root
  crictl=$(test/e2e/real/images.sh crictl)/root
  go mod download "${module}"
  cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' "${module}")/images/base/files" "${context}/kind"
  cp -rL "$(go env GOROOT)" "${context}/go"
  cp "${coredns}/program" "${context}/coredns"
  cp "${crictl}/program" "${context}/crictl"
  cp "${programs}"/kube* "${here}"/{Dockerfile,node-image.sh} test/lab/internal/controlplane/node.sh /etc/ssl/certs/ca-certificates.crt "${context}"

  names=("${registry}"/{system:1,etcd:3.5.16} "${registry}"/kube-{apiserver,controller-manager,scheduler,proxy}:"${version}")
  build system "${names[@]}"
  build coredns "${registry}/coredns:1"
  build busybox busybox:1.37
  build golang golang:1.27
  docker save --output "${context}/images.tar" "${names[@]}" "${registry}/coredns:1"
  build node "${registry}/node:1" "$1"
}

for suite in trixie forky sid; do
  exists "debian:${suite}" || debian "${suite}"
done
node=${registry}/node:$(cat "${here}"/{Dockerfile,images.sh,node-image.sh} hack/conda-tool.sh | git hash-object --stdin)
exists "${node}" || kind_images "${node}"
