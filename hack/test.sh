#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# test.sh "PACKAGE..." [FLAG...]: runs go test once for each package. The Makefile calls it.
#
#   RACE           if not empty, the tests run with the race detector
#   WITHOUT_RACE   the packages that never need it

set -euo pipefail

read -ra packages <<<"$1"
shift
go_test=(hack/timed.py go test -vet=off -ldflags=-w "$@")
if [[ -z ${RACE:-} ]]; then
  exec "${go_test[@]}" "${packages[@]}"
fi

read -ra patterns <<<"${WITHOUT_RACE}"
exempt=$(go list -e "${patterns[@]}")
race=() plain=()
for package in $(go list -e "${packages[@]}"); do
  if grep -qxF "${package}" <<<"${exempt}"; then plain+=("${package}"); else race+=("${package}"); fi
done

# The tests often wait, so both groups run side by side.
status=0 beside=
if ((${#plain[@]} > 0)); then
  "${go_test[@]}" "${plain[@]}" &
  beside=$!
fi
if ((${#race[@]} > 0)); then
  CGO_ENABLED=1 "${go_test[@]}" -race "${race[@]}" || status=$?
fi
if [[ -n ${beside} ]]; then
  wait "${beside}" || status=$?
fi
exit "${status}"
