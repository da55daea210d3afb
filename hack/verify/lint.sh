#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# golangci-lint passes on the operator, the lab and our own tools. One configuration
# serves all modules. Arguments are handed on: lint.sh --fix.
#
# The modules that only wrap another project's command are checked for their format
# alone, because the linter would analyse all of Kubernetes for their few lines.

source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

linter=$(hack/tool.sh golangci-lint)
failed=()
for module in . test/lab hack/tools hack/tools/dashboards; do
  (cd "${module}" && "${linter}" run --config "${ROOT}/.golangci.yml" "$@" ./...) || failed+=("${module}")
done
"${linter}" fmt --diff test/lab/kube hack/tools/golangci-lint || failed+=("the format of the files above")
if ((${#failed[@]} > 0)); then
  fail "golangci-lint fails in: ${failed[*]}"
fi
