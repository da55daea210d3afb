#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs every generator, the scripts hack/generate-*.sh, in the order of their
# names, and generate-charts.sh last, as it reads what the others write. Each
# works on the tree that this file stands in: the clone for 'make generate', and
# a copy of it for 'make verify-generate'.

set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
CONTROLLER_GEN=${CONTROLLER_GEN:-$(hack/tool.sh controller-gen)}
export CONTROLLER_GEN
source hack/go-env.sh

shopt -s nullglob
for generator in hack/generate-*.sh; do
  if [[ "${generator}" != hack/generate-charts.sh ]]; then "${generator}"; fi
done
hack/generate-charts.sh
