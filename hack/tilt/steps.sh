# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# The steps that are the same on kind clusters and on the lab. hack/kind.sh and
# hack/tilt/lab.sh source this file, and each defines two functions for it:
#
#   admin_kubeconfig CLUSTER      prints the kubeconfig of the cluster's administrator
#   internal_kubeconfig CLUSTER   prints one with the address at which the operator reaches the cluster
#
# No step reads the user's kubeconfig: Tilt replaces it by one with a single context.

set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
system=c5c3-system
registrations=c5c3-clusters
account='cinder-operator'

scratch=$(mktemp -d)
trap 'rm -rf "${scratch}"' EXIT

die() {
  echo "$(basename "$0"): $*" >&2
  exit 1
}

usage() {
  sed -n '5,/^$/s/^# \{0,1\}//p' "$0" >&2
  exit 2
}

# retry SECONDS COMMAND...: repeats the command until it succeeds, and shows its last output.
retry() {
  local end=$((SECONDS + $1)) output
  shift
  until output=$("$@" 2>&1); do
    if ((SECONDS >= end)); then
      echo "${output}" >&2
      return 1
    fi
    sleep 1
  done
  echo "${output}"
}

# connected CLUSTER COMMAND...: runs the command as the administrator of the cluster.
connected() {
  local file="${scratch}/$1.kubeconfig"
  [[ -s "${file}" ]] || admin_kubeconfig "$1" >"${file}" || return
  KUBECONFIG="${file}" "${@:2}"
}

# on CLUSTER ARGS...: kubectl on one of the clusters.
on() { connected "$1" kubectl "${@:2}"; }

# install_chart CLUSTER CHART FLAGS...
install_chart() {
  local helm
  helm=$("${root}/hack/tool.sh" helm)
  connected "$1" "${helm}" upgrade --install "$2" "${root}/charts/$2" --namespace "${system}" --create-namespace --hide-notes "${@:3}"
}

# Helm installs CRDs once and never replaces them, and Tilt would delete them, with every Cinder, in 'tilt down'.
crds() {
  on hub apply --server-side --force-conflicts -f "${root}/charts/cinder-operator/crds"
  printf -- '---\n{apiVersion: v1, kind: Namespace, metadata: {name: %s}}\n' "${system}" "${registrations}" openstack |
    on hub apply --server-side -f -
}

# register TARGET: writes the registration with the token of the target's account.
register() {
  local target=$1 token server authority
  retry 30 on "${target}" wait "secret/${account}-token" --namespace "${system}" --for=jsonpath='{.data.token}' --timeout 5s >/dev/null ||
    die "the Secret ${system}/${account}-token on ${target} has no token after 30 s: does the cluster's controller manager run?"
  token=$(on "${target}" get secret "${account}-token" --namespace "${system}" -o go-template='{{.data.token | base64decode}}')
  internal_kubeconfig "${target}" >"${scratch}/internal"
  server=$(awk '$1 == "server:" { print $2 }' "${scratch}/internal")
  authority=$(awk '$1 == "certificate-authority-data:" { print $2 }' "${scratch}/internal")
  # The token is never an argument, because other processes can read those.
  base64 <<END | tr -d '\n' >"${scratch}/registration"
apiVersion: v1
kind: Config
current-context: ${target}
clusters:
- name: ${target}
  cluster: {server: "${server}", certificate-authority-data: "${authority}"}
users:
- name: ${account}
  user: {token: "${token}"}
contexts:
- name: ${target}
  context: {cluster: ${target}, user: ${account}}
END
  on hub apply --server-side --force-conflicts -f - <<END
apiVersion: v1
kind: Secret
metadata:
  name: ${target}
  namespace: ${registrations}
  labels: {sigs.k8s.io/multicluster-runtime-kubeconfig: "true"}
data:
  allowedNamespaces: $(printf '*' | base64)
  namespaces: $(printf openstack | base64)
  ${API_SERVER_CIDRS:+apiServerCIDRs: $(printf %s "${API_SERVER_CIDRS}" | base64)}
  kubeconfig: $(<"${scratch}/registration")
END
}

target() {
  install_chart "$1" target-cluster-access
  register "$1"
}

# apply_samples TARGET FILE: applies the Cinder in a file of config/samples for the target, and waits until it is Ready.
apply_samples() {
  local edits upgraded
  edits="s/edge-1/$1/g; s|registry.example.org/openstack/cinder|${CINDER_IMAGE:-&}|"
  # A Cinder cannot go back to the release of the sample.
  upgraded=$(on hub get cinder "cinder-$1" --namespace openstack --ignore-not-found -o jsonpath='{.metadata.annotations.upgraded-to}')
  [[ -z "${upgraded}" ]] || edits+="; s/^( *(openStackRelease|tag)): .*/\\1: \"${upgraded}\"/"
  sed -E "${edits}" "${root}/config/samples/$2" >"${scratch}/samples.yaml"
  # The webhooks do not answer while the operator restarts.
  retry 30 on hub apply --server-side -f "${scratch}/samples.yaml"
  retry 600 on hub wait "cinder/cinder-$1" --namespace openstack --for=condition=Ready --timeout 30s && return
  on hub get "cinder/cinder-$1" --namespace openstack -o jsonpath='{range .status.conditions[?(@.status!="True")]}{.type}: {.message}{"\n"}{end}' >&2
  die "Cinder openstack/cinder-$1 is not Ready after 10 minutes"
}

# A cluster that signs with RSA gives the same token to the same account and Secret name, so the account must be new.
rotate() {
  on "$1" delete serviceaccount "${account}" --namespace "${system}" --ignore-not-found
  on "$1" wait "secret/${account}-token" --namespace "${system}" --for=delete --timeout 1m
  target "$1"
}

upgrade() {
  local cinders cinder patch
  patch='{"metadata":{"annotations":{"upgraded-to":"RELEASE"}},"spec":{"openStackRelease":"RELEASE","image":{"tag":"RELEASE"}}}'
  cinders=$(on hub get cinders --namespace openstack -o name)
  for cinder in ${cinders}; do
    on hub patch "${cinder}" --namespace openstack --type merge --patch "${patch//RELEASE/$1}"
  done
}

# rollout: restarts the Cinders in two waves, with edge-1 as the canary.
rollout() {
  local cinders cinder now
  now=$(date +%s)
  # After a canary that was unhealthy before its change, the next wave would need an approval.
  cinder=$(on hub get cinder cinder-edge-1 --namespace openstack --ignore-not-found -o name)
  [[ -z "${cinder}" ]] || on hub wait "${cinder}" --namespace openstack --for=condition=ServicesUp --timeout 3m
  on hub label secret edge-1 --namespace "${registrations}" --overwrite stage=canary
  on hub apply --server-side -f "${root}/config/samples/development/rollout.yaml"
  # A change waits only if the operator knows the rollout.
  on hub wait cinderrollout/samples --namespace "${registrations}" --for=jsonpath='{.status.phase}' --timeout 1m
  cinders=$(on hub get cinders --namespace openstack -o name)
  for cinder in ${cinders}; do
    on hub patch "${cinder}" --namespace openstack --type merge --patch "{\"spec\":{\"podAnnotations\":{\"restarted-at\":\"${now}\"}}}"
  done
  echo "Watch it on the hub: kubectl get cinderrollouts --namespace ${registrations} --watch"
}

# compile: builds _output/tilt/cinder-operator.
compile() {
  local folder="${root}/_output/tilt"
  # shellcheck source=hack/go-env.sh
  source "${root}/hack/go-env.sh"
  GOOS=linux go build -C "${root}" -ldflags=-w -o "${folder}/built" ./cmd/cinder-operator
  # Go may write its output in place, and Tilt must never copy half a binary into the pod.
  cp "${folder}/built" "${folder}/next"
  mv "${folder}/next" "${folder}/cinder-operator"
}
