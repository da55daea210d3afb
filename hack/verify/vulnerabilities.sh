#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# govulncheck finds no vulnerability in the operator and the kubectl plugin.
# Tools and the lab are left out: they are not shipped, and run on data of their
# own. CONTRIBUTING says how to get a newer database.

source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

(cd hack/tools/vulnerabilities && go test .) || fail "the check itself is broken; correct hack/tools/vulnerabilities"
tool=$(hack/tool.sh vulnerabilities)
# The database is a part of this module.
database=$(cd hack/tools/vulnerabilities && go mod download golang.org/x/vulndb && go list -m -f '{{.Dir}}' golang.org/x/vulndb)

# Programs that are up to date are not linked again. Their tables of symbols are
# needed, those of the debugger are not.
programs=_output/vulnerabilities
mkdir -p "${programs}"
go build -ldflags=-w -o "${programs}/" ./cmd/...
"${tool}" -db "${database}/data/osv" -exceptions hack/verify/vulnerabilities.txt "${programs}"/* ||
  fail "raise the modules above with: go get MODULE@VERSION && go mod tidy"
