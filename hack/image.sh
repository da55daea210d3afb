#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# image.sh           packs the operator's image into _output/image, without a
#                    container engine
# image.sh root DIR  writes only the files of the image to DIR (the Dockerfile
#                    copies them)
#
#   IMAGE              name of the image
#   VERSION            its tag, and what cinder-operator --version prints
#   REVISION           commit; by default the checked out one
#   SOURCE_DATE_EPOCH  time of the image in seconds since 1970; by default the
#                      commit's
#   GOARCH             architecture; by default this machine's
#   OUTPUT             folder for the result
#
# Equal sources, settings and Go versions give an equal digest.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source hack/go-env.sh

commit() { git log -1 "$@" 2>/dev/null || true; }
REVISION=${REVISION:-$(commit --format=%H)}
VERSION=${VERSION:-devel${REVISION:+-${REVISION:0:12}}}
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(commit --format=%ct)}
OUTPUT=${OUTPUT:-_output/image}

# The tools run on this machine, whatever the image is for.
tool=$(env -u GOARCH hack/tool.sh image)
licences=$(env -u GOARCH hack/tool.sh licences)

# root DIR: the files of the image.
root() {
  mkdir -p "$1/etc/ssl/certs" "$1/licenses"
  "${tool}" certificates >"$1/etc/ssl/certs/ca-certificates.crt"
  GOOS=linux go build -mod=readonly -ldflags "-s -w -X main.version=${VERSION}" -o "$1/cinder-operator" ./cmd/cinder-operator
  cp LICENSE "$1/licenses/"
  GOOS=linux "${licences}" ./cmd/cinder-operator >"$1/licenses/THIRD-PARTY-LICENSES"
}

if [[ ${1:-} == root ]]; then
  root "${2:?usage: image.sh root DIR}"
  exit
fi

files=$(mktemp -d)
ids=$(mktemp)
trap 'rm -rf "${files}" "${ids}"' EXIT
root "${files}"
GOOS=linux "${licences}" -ids ./cmd/cinder-operator >"${ids}"
mkdir -p "${OUTPUT}"
"${tool}" pack -root "${files}" -output "${OUTPUT}" -reference "${IMAGE:-registry.example.org/c5c3/cinder-operator}:${VERSION}" \
  -licences "${ids}" -revision "${REVISION}" -created "${SOURCE_DATE_EPOCH:-0}"
