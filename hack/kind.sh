#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# kind.sh COMMAND: a hub and target clusters in kind, with the operator of this
# tree on the hub. Every command can be repeated. It needs kind, kubectl and a
# container engine on the PATH.
#
#   up                the commands clusters, image, hub, sample-images, and target and samples for each target
#   clusters          create the clusters that are missing
#   image             build the operator's image and load it into the hub
#   hub               install the chart cinder-operator on the hub
#   target NAME       install the chart target-cluster-access on a target, and register it on the hub
#   build RELEASE     build the images of Cinder and of its servers
#   sample-images     build them for the release of the samples, and load them into the targets
#   samples NAME      start a database, a message bus, Ceph and a Cinder on this target, and wait until it is Ready
#   volume NAME       create and delete a volume with that Cinder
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
#   CINDER_IMAGE=IMAGE   repository of the Cinder image of the samples; by default the script builds one
#   KIND_CONFIG=FILE     configuration of each cluster, for kind create cluster --config
#   BUILD_FLAGS=FLAGS    more flags for docker build, such as --network=host

# shellcheck source=hack/tilt/steps.sh
source "$(dirname "${BASH_SOURCE[0]}")/tilt/steps.sh"

prefix=${KIND_PREFIX:-cinder}
count=${KIND_TARGETS:-2}
image='cinder-operator:development'
servers_image='cinder-servers:development'
sample_repository=registry.example.org/openstack/cinder
sample=development/cinder.yaml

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
      kind create cluster --name "${prefix}-${name}" --wait 2m ${KIND_CONFIG:+--config "${KIND_CONFIG}"}
      created=yes
    fi
  done
  # kind makes each new cluster the current context, and Tilt needs the hub.
  if [[ -n "${created}" ]] || ! kubectl config get-contexts "kind-${prefix}-hub" >/dev/null 2>&1; then
    kind export kubeconfig --name "${prefix}-hub"
  fi
}

image() {
  docker build --tag "${image}" ${BUILD_FLAGS:-} "${root}"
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

build() {
  docker build --tag "${servers_image}" ${BUILD_FLAGS:-} "${root}/hack/tilt/servers"
  [[ -n "${CINDER_IMAGE:-}" ]] || "${root}/images/cinder/build.sh" "$1" "${sample_repository}" ${BUILD_FLAGS:-}
}

# load RELEASE: the nodes pull an image of the user by themselves.
load() {
  local name
  build "$1"
  for name in $(targets); do
    kind load docker-image "${servers_image}" --name "${prefix}-${name}"
    [[ -n "${CINDER_IMAGE:-}" ]] || kind load docker-image "${sample_repository}:$1" --name "${prefix}-${name}"
  done
}

sample-images() { load "$(awk -F '"' '/openStackRelease:/ { print $2 }' "${root}/config/samples/${sample}")"; }

samples() {
  on "$1" apply --server-side -f "${root}/config/samples/demo/prerequisites.yaml" -f "${root}/hack/tilt/servers/servers.yaml"
  on "$1" rollout status deployment/servers --namespace openstack --timeout 10m
  apply_samples "$1" "${sample}"
}

# The registration has an address that only the nodes reach, so the plugin gets a context for the target.
volume() {
  source "${root}/hack/go-env.sh"
  admin_kubeconfig hub >"${scratch}/hub"
  admin_kubeconfig "$1" >"${scratch}/target"
  KUBECONFIG="${scratch}/hub:${scratch}/target" go run -C "${root}" ./cmd/kubectl-cinder \
    test "cinder-$1" --namespace openstack --target-context "kind-${prefix}-$1"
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
  sample-images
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

[[ "${1:-}" =~ ^(up|clusters|image|hub|target|build|sample-images|samples|volume|stop|start|rotate|upgrade|rollout|down|crds|compile|tilt-image)$ ]] || usage
for command in kind kubectl docker; do
  command -v "${command}" >/dev/null ||
    die "${command} is not on the PATH: install it, or use the lab, which needs no container engine: tilt up -- --clusters lab"
done
argument=${2:-}
case "$1" in
  up | clusters | image | hub | sample-images | rollout | down | crds | compile) "$1" ;;
  target | samples | volume | rotate) "$1" "${argument:?kind.sh $1: name a target}" ;;
  build) build "${argument:?kind.sh $1: name a release}" ;;
  upgrade)
    load "${argument:?kind.sh $1: name a release}"
    upgrade "${argument}"
    ;;
  tilt-image) tilt-image "${argument:?kind.sh $1: name an image}" ;;
  stop | start) docker "$1" "${prefix}-${argument:?kind.sh $1: name a target}-control-plane" ;;
esac
