#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Generates what follows from the types of api/: the deep copies beside them, and the CustomResourceDefinitions.
#
#   CONTROLLER_GEN  path of the controller-gen binary (required)
#   OUTPUT_ROOT     directory the files are written below, at their usual paths (default: this repository); a
#                   comparison of the committed files with fresh ones generates into an empty directory
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
: "${CONTROLLER_GEN:?set CONTROLLER_GEN to the path of controller-gen}"
out=${OUTPUT_ROOT:-$root}

mkdir -p "$out/api/v1alpha1" "$out/config/crd"
cd "$root"
"$CONTROLLER_GEN" object:headerFile=hack/boilerplate.go.txt paths=./api/v1alpha1 \
  output:object:dir="$out/api/v1alpha1"
"$CONTROLLER_GEN" crd paths=./api/v1alpha1 output:crd:dir="$out/config/crd"

# A client-side kubectl apply keeps a copy of the manifest in an annotation of at most 256 KiB. Each service repeats the
# scheduling types of Kubernetes, whose descriptions would fill most of that. This function removes the descriptions of
# the fields inside these types. The fields that have such a type keep their own description.
without_scheduling_descriptions() {
  awk '
    { depth = match($0, /[^ ]/) }
    description && (!depth || depth > description) { next }
    { description = 0 }
    depth && depth <= field { field = 0 }
    field && depth > field + 2 && /^ *description: / { description = depth; next }
    !field && /^ *(affinity|tolerations|topologySpreadConstraints):$/ { field = depth }
    { print }' "$1"
}

# controller-gen heads Go files with a licence, and manifests with none.
for manifest in "$out"/config/crd/*.yaml; do
  { sed 's|^//|#|' hack/boilerplate.go.txt; without_scheduling_descriptions "$manifest"; } > "$manifest.tmp"
  mv "$manifest.tmp" "$manifest"
done
