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

# A client-side kubectl apply keeps a copy of the manifest in an annotation of at most 256 KiB. The descriptions in
# the types of Kubernetes, and in the repetitions of status.change, would fill most of that. This function removes the
# descriptions of the fields inside these types. The fields that have such a type keep their own description.
without_inner_descriptions() {
  awk '
    { depth = match($0, /[^ ]/) }
    description && (!depth || depth > description) { next }
    { description = 0 }
    depth && depth <= field { field = 0 }
    field && depth > field + 2 && /^ *description: / { description = depth; next }
    !field && /^ *(affinity|resources|rollingUpdate|tolerations|topologySpreadConstraints):$/ { field = depth }
    !field && /^ *(additionalEgress|behavior|namespaceSelector|podSelector|operatorUpdate|previousChange):$/ { field = depth }
    { print }' "$1"
}

# The schemas that controller-gen writes admit values that the Go types cannot hold, or only at a high cost: the
# quantities 1e1.5 and 1e-999999999, a time with a lower-case z, and more than 32 bits in an int32 or an
# int-or-string. No marker reaches into the types of Kubernetes, so this function adds the limits.
only_decodable_values() {
  awk '
    function add(key, value) { if (!(key in has)) print indent key ": " value }
    function flush() {
      if (quantity) add("maxLength", 100)
      if (time) add("pattern", "^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$")
      if (int32 && !quantity) { add("maximum", "2147483647"); add("minimum", "-2147483648") }
      quantity = time = int32 = 0
    }
    # The keywords of a scalar are sorted, so its limits precede these two lines.
    /^ *(type: (integer|string)|x-kubernetes-int-or-string: true)$/ {
      indent = substr($0, 1, match($0, /[^ ]/) - 1)
      int32 = int32 || /int-or-string/
      flush()
      split("", has)
    }
    /^ *(maximum|minimum|maxLength|pattern): / { has[substr($1, 1, length($1) - 1)] }
    /^ *format: int32$/ { int32 = 1 }
    /^ *format: date-time$/ { time = 1 }
    /^ *pattern: .*numkMGTPE/ { quantity = 1; $0 = substr($0, 1, index($0, "[eE]") - 1) "[eE](\\+|-)?0*[0-9]{1,3}))?$" }
    { print }'
}

# The API server drops a key without a value, so "tls:" would switch TLS off. Such a field is nullable, which keeps the
# null, and its type has the rule noEmptyKey(). CEL takes a null for an absent field, but size counts it. So the real
# rule must name every field of the type, and this function writes it.
with_rules_for_empty_keys() {
  awk '
    { depth = match($0, /[^ ]/) }
    (depth - 2) in listing { fields[depth - 2] = fields[depth - 2] ", has(self." substr($1, 1, length($1) - 1) ")" }
    depth { delete listing[depth] }
    /^ *properties:$/ { listing[depth]; fields[depth] = "" }
    /^ *rule: noEmptyKey\(\)$/ {
      sub(/noEmptyKey\(\)/, "size(dyn(self)) == [" substr(fields[depth - 2], 3) "].filter(present, present).size()")
    }
    { print }'
}

# Server-side apply makes a null of a map whose last entry is removed, and the schema would refuse it. A map of options
# may be empty, so it is nullable. Beside noEmptyKey() no other field can be, so there a default replaces the null.
with_empty_options() {
  awk '
    { print; indent = substr($0, 1, match($0, /[^ ]/) + 1); gsub(/./, " ", indent) }
    sections || /^ *(clientOptions|extraOptions|options|perLoggerLevels):$/ { print indent "nullable: true" }
    { sections = /^ *(extraConfig|secretConfig):$/ }
    sections { print indent "default: {}" }'
}

# controller-gen heads Go files with a licence, and manifests with none.
for manifest in "$out"/config/crd/*.yaml; do
  { sed 's|^//|#|' hack/boilerplate.go.txt; without_inner_descriptions "$manifest" | only_decodable_values | with_rules_for_empty_keys | with_empty_options; } > "$manifest.tmp"
  mv "$manifest.tmp" "$manifest"
done
