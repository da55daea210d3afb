#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Every module that is linked into the operator or the kubectl plugin, on any
# platform, has a licence that allows to ship it. Tools and the lab are not
# shipped.

source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

(cd hack/tools && go test ./licences ./image) || fail "the tools are broken; correct hack/tools/licences or hack/tools/image"
"$(hack/tool.sh licences)" -os linux,darwin,windows ./cmd/... >/dev/null ||
  fail "replace these modules; a licence that allows to ship them belongs into hack/tools/licences/main.go"
