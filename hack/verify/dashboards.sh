#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# The dashboards ask for metrics and labels that the operator exports, in
# expressions that Prometheus reads. The tests stand beside the code that writes
# them, in a module of their own that has Prometheus' parser.

source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

cd hack/tools/dashboards
go test . || fail "the dashboards are wrong; correct hack/tools/dashboards and run: make generate"
