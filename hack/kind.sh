#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# kind.sh COMMAND: a hub and target clusters in kind, with the operator of this
# tree on the hub. Every command can be repeated. It needs kind, kubectl and a
# container engine on the PATH.
#
#   up                the commands clusters, image, hub, and target and samples for each target
#   clusters          create the clusters that are missing
#   image             build the operator's image and load it into the hub
#   hub               install the chart cinder-operator on the hub
#   target NAME       install the chart target-cluster-access on a target, and register it on the hub
#   samples NAME      apply a Cinder with a backend and a backup target for this target
#   stop NAME         stop the node of a target: its API server is gone
#   start NAME        start the node again
#   rotate NAME       revoke the operator's token on a target, and register a new one
#   upgrade RELEASE   give every sample Cinder another OpenStack release, and the image tag of that name
#   rollout           restart the sample Cinders in waves, that of edge-1 first
#   down              delete the clusters
#
# Tilt installs the operator itself, with these commands in place of image and hub:
#
#   crds              apply the CRDs and the namespaces of the hub
#   compile           build the operator
#   tilt-image NAME   put it into an image with a shell, and load that into the hub
#
#   KIND_TARGETS=N       number of targets: edge-1, edge-2, ... (default 2)
#   KIND_PREFIX=NAME     the clusters are called NAME-hub, NAME-edge-1, ... (default cinder)
#   CINDER_IMAGE=IMAGE   repository of the Cinder image of the samples

# shellcheck source=hack/tilt/steps.sh
source "$(dirname "${BASH_SOURCE[0]}")/tilt/steps.sh"

prefix=${KIND_PREFIX:-cinder}
count=${KIND_TARGETS:-2}
image='cinder-operator:development'

admin_kubeconfig() { kind get kubeconfig --name "${prefix}-$1"; }
internal_kubeconfig() { kind get kubeconfig --internal --name "${prefix}-$1"; }

targets() {
  local number
  for ((number = 1; number <= count; number++)); do echo "edge-${number}"; done
}

clusters() {
  local there name created=
  there=$(kind get clusters)
  for name in hub $(targets); do
    if ! grep -qxF "${prefix}-${name}" <<<"${there}"; then
      kind create cluster --name "${prefix}-${name}" --wait 2m
      created=yes
    fi
  done
  # kind makes each new cluster the current context, and Tilt needs the hub.
  if [[ -n "${created}" ]] || ! kubectl config get-contexts "kind-${prefix}-hub" >/dev/null 2>&1; then
    kind export kubeconfig --name "${prefix}-hub"
  fi
}

image() {
  docker build --tag "${image}" "${root}"
  kind load docker-image "${image}" --name "${prefix}-hub"
}

tilt-image() {
  mkdir "${scratch}/image"
  cp "${root}"/hack/tilt/{Dockerfile,start,restart} "${root}/_output/tilt/cinder-operator" "${scratch}/image"
  docker build --tag "$1" "${scratch}/image"
  kind load docker-image "$1" --name "${prefix}-hub"
  # Each build has a new tag, and only the hub needs the image.
  docker rmi "$1"
}

hub() {
  crds
  install_chart hub cinder-operator \
    --set image.repository="${image%:*}",image.tag="${image#*:}",image.pullPolicy=IfNotPresent --wait --timeout 5m
  # The tag stays the same, so a new image needs a restart.
  on hub rollout restart deployment/cinder-operator --namespace "${system}"
  on hub rollout status deployment/cinder-operator --namespace "${system}" --timeout 5m
}

up() {
  local name
  clusters
  image
  hub
  for name in $(targets); do
    target "${name}"
    samples "${name}"
  done
  echo "The operator runs. Look at it with: kubectl --context kind-${prefix}-hub get targetclusters,cinders -A"
}

down() {
  local name
  for name in hub $(targets); do kind delete cluster --name "${prefix}-${name}"; done
}

[[ "${1:-}" =~ ^(up|clusters|image|hub|target|samples|stop|start|rotate|upgrade|rollout|down|crds|compile|tilt-image)$ ]] || usage
for command in kind kubectl docker; do
  command -v "${command}" >/dev/null ||
    die "${command} is not on the PATH: install it, or use the lab, which needs no container engine: tilt up -- --clusters lab"
done
argument=${2:-}
case "$1" in
  up | clusters | image | hub | rollout | down | crds | compile) "$1" ;;
  target | samples | rotate) "$1" "${argument:?kind.sh $1: name a target}" ;;
  upgrade) upgrade "${argument:?kind.sh $1: name a release}" ;;
  tilt-image) tilt-image "${argument:?kind.sh $1: name an image}" ;;
  stop | start) docker "$1" "${prefix}-${argument:?kind.sh $1: name a target}-control-plane" ;;
esac
