#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# The tree still offers what the newest release of hack/releases.txt offered: flags,
# CRDs, metrics and chart values. hack/compat/doc.go explains the check.
#
#   compatibility.sh               compare the tree with the baseline in hack/releases
#   compatibility.sh record NAME   write the baseline of a release, from its commit

# shellcheck source=hack/verify/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

if (($# == 0)); then
  go run ./hack/compat
elif (($# == 2)) && [[ $1 == record ]]; then
  release=$(hack/release.sh "$2")
  go run ./hack/compat record "$2" "${release}/source"
  echo "Commit the folder hack/releases/$2. Delete the folder and the exceptions of the release before it."
else
  fail "usage: compatibility.sh [record NAME]"
fi
