#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# up.sh [FLAG...]: starts the environment of `make e2e-real` in LAB_DIR. The flags are
# those of `lab up`, and `lab down` ends it. EXTRA_IMAGES has more names for images.sh.
#
#   hub     node-1  cinder-operator, from its image and its chart
#   edge-1  node-2  the servers of testdata/servers.yaml, keystone.yaml and ceph.yaml, and their operators
#           node-3  free for the pods of a Cinder
#   edge-2  node-4
#
# UNMANAGED=1 leaves out edge-2 and the operators of the servers, which saves CPU time.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

readonly here=test/e2e/real
export LAB_DIR=${LAB_DIR:?} KUBECONFIG=${LAB_DIR}/kubeconfig NO_PROXY=198.18.0.0/15,${NO_PROXY:-}
PATH=${PWD}/_output/bin:$(_output/bin/lab assets):$(dirname "$(hack/tool.sh helm)"):${PATH}

step() { printf '%4ds %s\n' "${SECONDS}" "$*" >&2; }
edge() { kubectl --context edge-1 "$@"; }

install_mariadb_operator() {
  local module=github.com/mariadb-operator/mariadb-operator@v0.38.1 charts=${LAB_DIR}/state/charts
  cp -r "$(go list -m -f '{{.Dir}}' "${module}")/deploy/charts" "${charts}"
  mkdir "${charts}/mariadb-operator/charts"
  mv "${charts}/mariadb-operator-crds" "${charts}/mariadb-operator/charts"
  sed -i '/initialDelaySeconds/d' "${charts}"/mariadb-operator/templates/*/deployment.yaml # the chart has no setting for this delay
  helm --kube-context edge-1 install mariadb-operator "${charts}/mariadb-operator" -n kube-system -f "${here}/testdata/mariadb-operator.yaml"
}

start_managed_servers() {
  lab crds edge-1 mariadb-operator rabbitmq external-secrets
  lab exec node-2 -- install -d -m 777 /run/volumes/{mariadb,rabbitmq}
  edge apply -f "${here}/testdata/operators.yaml"
  edge -n openstack apply -f "${here}/testdata/servers.yaml"
  install_mariadb_operator
}

wait_for_managed_servers() {
  # Annotate the pods, so that the kubelet mounts the certificate of the webhook now.
  edge -n kube-system wait --for=create --timeout 5m secret/mariadb-operator-webhook-cert
  edge -n kube-system annotate pods --all lab/refresh=1
  # mariadb-operator backs off while its webhook is down. The annotation makes it retry now.
  edge -n kube-system rollout status deployment/mariadb-operator-webhook --timeout 5m
  timeout 60 sh -c 'until kubectl --context edge-1 -n openstack annotate mariadb/mariadb lab/refresh=1 2>/dev/null; do sleep 1; done'
  edge -n openstack wait --for=condition=Ready --timeout 5m mariadb/mariadb
  edge -n openstack wait --for=condition=AllReplicasReady --timeout 5m rabbitmqcluster/rabbitmq
}

targets=(edge-1 edge-2) operators=(mariadb-operator rabbitmq-operator external-secrets)
if [[ ${UNMANAGED:-} ]]; then
  targets=(edge-1) operators=()
fi

exec >/dev/null
if lab status 2>/dev/null; then
  echo "a lab already runs in ${LAB_DIR}; end it with: make lab-down LAB_DIR=${LAB_DIR}" >&2
  exit 1
fi
step "starting the clusters with real nodes"
images=$("${here}/images.sh" node servers 2026.1 2026.2 coredns "${operators[@]}" ${EXTRA_IMAGES:-} | paste -s -d ,)
lab up --targets "${#targets[@]}" --nodes real --nodes-per-cluster 1 --extra-node edge-1 --images "${images}" "$@"
trap 'echo "the environment is incomplete; end it with: make lab-down LAB_DIR=${LAB_DIR}" >&2' EXIT
# This machine reaches the Services of edge-1. The route disappears with the node.
ip route add 198.19.0.0/16 via 198.18.0.102 dev lab-node2 src 198.18.0.2 onlink

step "starting the servers on edge-1"
rm -rf "${LAB_DIR}/exports"/*
mkdir -p "${LAB_DIR}/exports/disks/ceph"
install -d -o 42424 -g 42424 -m 2770 "${LAB_DIR}/exports/nfs.example.org"/nfs-{a,b,backups,driver}
edge create namespace openstack
edge apply -f "${here}/testdata/dns.yaml"
edge -n openstack create configmap start --from-file "${here}/testdata/start" --from-file hack/tilt/servers/ceph.sh
edge -n openstack wait --for=create serviceaccount/default
edge label node node-2 lab/ceph=true
edge -n openstack apply -f "${here}/testdata/keystone.yaml" -f "${here}/testdata/ceph.yaml"
if [[ ${UNMANAGED:-} ]]; then
  edge -n openstack apply -f "${here}/testdata/unmanaged.yaml"
else
  start_managed_servers
fi

step "installing cinder-operator on the hub"
lab exec node-1 -- ctr --namespace k8s.io images import --local - <"_output/real/cinder-operator-$(go env GOARCH).tar"
helm install cinder-operator charts/cinder-operator -n c5c3-system --create-namespace \
  --set image.tag=real --set 'extraArgs={--default-image-pull-policy=IfNotPresent}'

step "registering the target clusters"
kubectl -n c5c3-system rollout status deployment/cinder-operator --timeout 5m
for cluster in "${targets[@]}"; do
  kubectl cinder clusters register "${cluster}" --target-context "${cluster}" --allowed-namespaces openstack --create-namespaces 2>"${LAB_DIR}/logs/register.log" ||
    { cat "${LAB_DIR}/logs/register.log" >&2 && exit 1; }
done

step "waiting for the servers"
[[ ${UNMANAGED:-} ]] || wait_for_managed_servers
edge -n openstack wait --for=condition=Ready --timeout 5m pod/{mariadb-0,rabbitmq-server-0,ceph-0,keystone}
trap - EXIT
step "the environment is ready; KUBECONFIG=${KUBECONFIG}"
