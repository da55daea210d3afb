# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# The settings of every Go build here: programs, tests, tools and the lab. With equal
# settings and equal module versions, Go compiles the Kubernetes libraries once for all
# of them. The Makefile reads this file too. To use it in your shell: source hack/go-env.sh

export GOFLAGS="-buildvcs=false -trimpath -gcflags=all=-dwarf=false"
export GOWORK=off
export CGO_ENABLED=0
