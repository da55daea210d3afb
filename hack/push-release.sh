#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# push-release.sh VERSION REGISTRY [FLAG...]: pushes the image and the charts of _output/release/VERSION to
# REGISTRY/cinder-operator and REGISTRY/charts. It uses the login of Docker. The flags are those of helm push.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

registry=${2:?usage: push-release.sh VERSION REGISTRY [FLAG...]}
registry=${registry%/}
version=$1
image=${registry}/cinder-operator:${version}
crane=$(command -v crane || hack/conda-tool.sh crane)
helm=$(hack/tool.sh helm)
work=$(mktemp -d)
trap 'rm -rf "${work}"' EXIT

cd "_output/release/${version}"
sha256sum --check --quiet SHA256SUMS
manifests=()
for arch in amd64 arm64; do
  tar --extract --file "cinder-operator-${arch}.tar" --directory "${work}" --one-top-level="${arch}"
  "${crane}" push "${work}/${arch}" "${image}-${arch}"
  manifests+=(--manifest "${image}-${arch}")
done
"${crane}" index append "${manifests[@]}" --tag "${image}"
for chart in *.tgz; do
  "${helm}" push "${chart}" "oci://${registry}/charts" "${@:3}"
done
