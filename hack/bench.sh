#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# bench.sh COMMIT RESULTS: compares the operator of this tree with that of another
# commit, and writes the figures to the JSON file RESULTS (test/bench says which).
#
#   CINDER_E2E_LAB   the lab's command line
#   BENCH            a pattern that selects benchmarks

set -euo pipefail

if [[ -z ${1-} ]]; then
  echo "usage: make bench BASE=<commit>" >&2
  exit 2
fi
commit=$(git rev-parse --verify "$1^{commit}")
results=$2
folder=$(dirname "${results}")
mkdir -p "${folder}"

tree=$(mktemp -d "${TMPDIR:-/tmp}/bench-XXXXXX")
trap 'git worktree remove --force "${tree}/base" 2>/dev/null || true; rm -rf "${tree}"' EXIT
git worktree add --detach --quiet "${tree}/base" "${commit}"
(cd "${tree}/base" && go build -o "${tree}/cinder-operator" ./cmd/cinder-operator)

export CINDER_E2E_OPERATOR=${folder}/cinder-operator
go build -o "${CINDER_E2E_OPERATOR}" ./cmd/cinder-operator
CINDER_BENCH_BASE=${tree}/cinder-operator CINDER_BENCH_RESULTS=${results} \
  go test ./test/bench -run '^$' -bench "${BENCH:-.}" -benchtime 1x -timeout 3h
echo "The figures are in ${results}."
