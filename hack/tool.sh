#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# tool.sh NAME: prints the path of a development tool, building it first where
# this version of it was never built on this machine.
#
# The tools are in five modules, so that their requirements never meet the operator's:
#   hack/tools/kubernetes      tools that use the operator's versions of the Kubernetes libraries
#   hack/tools/golangci-lint   the linter, which needs exactly its own versions
#   hack/tools/dashboards      Prometheus, which needs a newer Go, and the dashboards' generator
#   hack/tools/cluster-api     the core controller of Cluster API, which would raise the etcd client of the other tools
#   hack/tools                 all others
# The result lives outside the clone and is shared by all clones of a user:
#   ${XDG_CACHE_HOME:-$HOME/.cache}/cinder-operator/tools/<name>-<digest>/<name>

set -euo pipefail

name=${1:?usage: tool.sh NAME}
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
source "${root}/hack/go-env.sh"

# The folder below hack/tools in which Go builds the package.
folder=. tags=
case "${name}" in
  chainsaw) folder=kubernetes package=github.com/kyverno/chainsaw ;;
  crd-ref-docs) folder=kubernetes package=github.com/elastic/crd-ref-docs ;;
  helm) folder=kubernetes package=helm.sh/helm/v4/cmd/helm ;;
  helm-docs) folder=kubernetes package=github.com/norwoodj/helm-docs/cmd/helm-docs ;;
  helm-unittest) folder=kubernetes package=github.com/helm-unittest/helm-unittest/cmd/helm-unittest ;;
  krew | validate-krew-manifest) folder=kubernetes package=sigs.k8s.io/krew/cmd/${name} ;;
  cluster-api) folder=cluster-api package=sigs.k8s.io/cluster-api/core ;;
  controller-gen) package=sigs.k8s.io/controller-tools/cmd/controller-gen ;;
  kubeconform) package=github.com/yannh/kubeconform/cmd/kubeconform ;;
  # Without the service discoveries, which are half of the code.
  prometheus | promtool) folder=dashboards package=github.com/prometheus/prometheus/cmd/${name} tags=remove_all_sd ;;
  dashboards | golangci-lint | image | licences | vulnerabilities) folder=${name} package=. ;;
  *)
    echo "tool.sh: unknown tool ${name}; ${BASH_SOURCE[0]} lists the tools" >&2
    exit 2
    ;;
esac
cd "${root}/hack/tools/${folder}"

# The digest covers the module, our own source of the tool, and the toolchain: a
# linter refuses code of a Go newer than the one it was built with.
module=$(dirname "$(go env GOMOD)")
shopt -s nullglob
digest=$({ go env GOVERSION GOOS GOARCH && cat "${module}"/go.{mod,sum} ./*.go; } | git hash-object --stdin | cut -c1-12)
cache="${XDG_CACHE_HOME:-${HOME}/.cache}/cinder-operator/tools/${name}-${digest}"
binary="${cache}/${name}"

if [[ ! -x "${binary}" ]]; then
  mkdir -p "${cache}"
  # Two makes at once build once: the second waits for the lock and then finds
  # the binary. The rename keeps a half-written file from ever being run.
  exec 9>"${cache}/.lock"
  if command -v flock >/dev/null; then flock 9; fi # macOS has none
  if [[ ! -x "${binary}" ]]; then
    echo "building ${name} (once per version)" >&2
    temporary="${binary}.$$"
    trap 'rm -f "${temporary}"' EXIT
    # With GOGC, the compiler needs more memory and less time.
    GOGC=400 nice -n "${TOOL_NICE:-5}" go build -mod=readonly -tags "${tags}" -ldflags '-s -w' -o "${temporary}" "${package}" >&2
    mv "${temporary}" "${binary}"
  fi
  exec 9>&-
fi

echo "${binary}"
