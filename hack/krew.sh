#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# krew.sh VERSION URL: packs the kubectl plugin for krew, the package manager of
# kubectl plugins: an archive for each platform, and the manifest cinder.yaml that
# names them.
#
#   VERSION    the release, such as v1.2.3
#   URL        where the archives will be: each is fetched from URL/<archive>
#   PLATFORMS  what to build for (default: the usual five)
#   OUTPUT     the folder to write to (default: _output/krew)

set -euo pipefail

version=${1:?usage: krew.sh VERSION URL}
url=${2:?usage: krew.sh VERSION URL}
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
source "${root}/hack/go-env.sh"
out=${OUTPUT:-${root}/_output/krew}
PLATFORMS=${PLATFORMS:-linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64}

if [[ ! ${version} =~ ^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?$ ]]; then
  echo "krew.sh: ${version} is no version such as v1.2.3" >&2
  exit 2
fi

work=$(mktemp -d)
trap 'rm -rf "${work}"' EXIT
mkdir -p "${out}"
cp "${root}/LICENSE" "${work}/"
licences=$("${root}/hack/tool.sh" licences)
manifest="${work}/cinder.yaml"

cat >"${manifest}" <<END
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: cinder
spec:
  version: ${version}
  shortDescription: Show and operate OpenStack Cinder on many clusters
  description: |
    Works with cinder-operator: shows why a Cinder is not ready, registers
    and checks target clusters, collects support bundles, and finds what
    deleted Cinders left behind.
  caveats: |
    The current context has to be the hub, the cluster that cinder-operator
    runs on. Begin with: kubectl cinder status
  platforms:
END

for platform in ${PLATFORMS}; do
  os=${platform%/*} arch=${platform#*/} binary=kubectl-cinder
  [[ ${os} != windows ]] || binary+=.exe
  archive="kubectl-cinder-${version}-${os}-${arch}.tar.gz"
  (cd "${root}" && GOOS=${os} GOARCH=${arch} \
    go build -ldflags "-s -w -X main.version=${version}" -o "${work}/${binary}" ./cmd/kubectl-cinder)
  (cd "${root}" && GOOS=${os} GOARCH=${arch} "${licences}" ./cmd/kubectl-cinder >"${work}/THIRD-PARTY-LICENSES")
  # The same commit gives the same archive.
  tar --create --directory "${work}" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=755 \
    LICENSE THIRD-PARTY-LICENSES "${binary}" | gzip -n >"${out}/${archive}"
  cat >>"${manifest}" <<END
  - selector:
      matchLabels:
        os: ${os}
        arch: ${arch}
    uri: ${url%/}/${archive}
    sha256: $(sha256sum "${out}/${archive}" | cut -d' ' -f1)
    bin: ${binary}
END
done

mv "${manifest}" "${out}/cinder.yaml"
echo "${out}/cinder.yaml"
