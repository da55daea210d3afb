#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# left-out.sh CODE [TEST...]: ends with the exit code CODE of the suite TEST_SUITE, except for 77. That code means
# that the suite has left out these tests, or all. This fails only with CI=true, and only if LEAVE_OUT does not name the suite.

set -euo pipefail

(($1 == 77)) || exit "$1"
shift
echo "${TEST_SUITE} has left out ${*:-all tests}" >&2
if [[ ${CI:-} == true && " ${LEAVE_OUT:-} " != *" ${TEST_SUITE} "* ]]; then
  echo "This is a failure with CI=true. To allow it, set LEAVE_OUT=${TEST_SUITE}" >&2
  exit 1
fi
