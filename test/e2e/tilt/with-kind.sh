#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# with-kind.sh COMMAND...: runs the command with kind, kubectl and a container engine.
# If Docker runs on this machine, it uses that engine and kind's own images. Otherwise see testdata/engine.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

if docker info &>/dev/null; then
  command -v kind >/dev/null || PATH+=:$(dirname "$(hack/conda-tool.sh kubernetes-kind)")
  command -v kubectl >/dev/null || PATH+=:$(dirname "$(hack/conda-tool.sh kubernetes)")
  exec "$@"
fi

for package in kubernetes kubernetes-kind tilt; do
  program=$(hack/conda-tool.sh "${package}")
  PATH=${program%/*}:${PATH}
done
# The command has no network, so everything that needs a download is built first.
engine=test/e2e/tilt/testdata/engine
go mod download
hack/tool.sh helm >/dev/null
"${engine}/engine.sh" online bash -ec "
  ${engine}/images.sh
  export BUILD_FLAGS=--network=host
  hack/kind.sh build 2026.1
  hack/kind.sh build 2026.2
  docker build --network=host ."
exec "${engine}/engine.sh" offline "$@"
