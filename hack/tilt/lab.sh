#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# lab.sh COMMAND: the steps of the Tiltfile on the lab. Every command can be repeated.
#
#   clusters N PID      start a lab with N targets that ends with the process PID, unless one runs
#   hub ADDRESS         install the chart cinder-operator without pods, and send its webhooks to the address
#   compile             build the operator
#   operator FLAGS...   run it with the account of the chart
#   samples NAME        apply a Cinder for this target, and wait until it is Ready
#   target NAME, stop NAME, start NAME, rotate NAME, upgrade RELEASE, rollout: as in hack/kind.sh
#
#   LAB_DIR=DIR         where the lab lives (default _output/tilt/lab)

# shellcheck source=hack/tilt/steps.sh
source "$(dirname "${BASH_SOURCE[0]}")/steps.sh"

# Not the lab of 'make demo' and 'make run': the chart's webhooks would refuse their samples.
export LAB_DIR=${LAB_DIR:-${root}/_output/tilt/lab}
# The lab's API servers publish no endpoints, from which the operator would learn their address.
export API_SERVER_CIDRS=127.0.0.1/32
lab="${root}/_output/bin/lab"
operator_kubeconfig="${LAB_DIR}/operator-hub.kubeconfig"

admin_kubeconfig() { cat "${LAB_DIR}/$1.kubeconfig"; }
internal_kubeconfig() { admin_kubeconfig "$1"; }

kubectl() { "${lab}" kubectl -- --kubeconfig "${KUBECONFIG}" "$@"; }

clusters() {
  make -C "${root}" lab
  if "${lab}" status >/dev/null 2>&1; then
    "${lab}" up --targets "$1" || die "cannot use the lab that runs in ${LAB_DIR}: after a change of the setting targets, restart Tilt"
  else
    "${lab}" up --targets "$1" --owner-pid "$2"
  fi
}

hub() {
  crds
  install_chart hub cinder-operator --set replicas=0
  "${lab}" webhook hub --service "${system}/cinder-operator-webhook" --to "$1"
  "${lab}" account hub --namespace "${system}" --service-account "${account}" --out "${operator_kubeconfig}"
}

operator() {
  # exec skips the trap.
  rm -rf "${scratch}"
  exec "${root}/_output/tilt/cinder-operator" --kubeconfig "${operator_kubeconfig}" --allow-local-targets \
    --webhook-namespace "${system}" --metrics-secure=false "$@"
}

case "${1:-}/$#" in
  compile/1 | clusters/3 | hub/2 | target/2 | rotate/2 | upgrade/2 | rollout/1 | operator/*) "$@" ;;
  samples/2)
    # Simulated pods mount nothing. Without this object, the operator blames the missing driver for each pod that is not ready yet.
    echo '{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: nfs.csi.k8s.io}, spec: {attachRequired: false, volumeLifecycleModes: [Ephemeral]}}' |
      on "$2" apply --server-side -f - -f "${root}/config/samples/demo/prerequisites.yaml"
    apply_samples "$2" demo/edge-1.yaml
    ;;
  stop/2) "${lab}" kill "$2" ;;
  start/2) "${lab}" start "$2" ;;
  *) usage ;;
esac
