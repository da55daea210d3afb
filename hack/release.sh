#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# release.sh [NAME]: prints the folder with a release, by default the newest:
#   cinder-operator   the binary
#   source            the sources, with the charts
#
# It is built once on each machine, outside the clone, from the commit in the
# history of this clone. A shallow clone may lack it: the exit code is 3 then.
#
# release.sh --list: prints the name and the commit of each release, the newest last.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# The release gets the build settings of this tree, so that Go reuses the compiled packages.
# shellcheck source=hack/go-env.sh
source hack/go-env.sh

# Until hack/releases.txt has the newest version of the changelog, the commit that added its heading stands for it.
list() {
  local closed
  grep '^[^#]' hack/releases.txt
  closed=$(awk -F '[][]' '/^## \[[0-9]/ { print $2; exit }' CHANGELOG.md)
  grep -q "^v${closed} " hack/releases.txt || git log -1 --format="v${closed} %H" -S "## [${closed}]" -- CHANGELOG.md
}
if [[ ${1-} == --list ]]; then
  list
  exit
fi

read -r version commit < <(list | awk -v name="${1-}" 'name == "" || $1 == name { line = $0 } END { print line }')
if [[ -z "${commit}" ]]; then
  echo "release.sh: hack/releases.txt has no release ${1-}; add a line with its name and its commit" >&2
  exit 1
fi
folder="${XDG_CACHE_HOME:-${HOME}/.cache}/cinder-operator/releases/${version}-${commit:0:12}-$(go env GOVERSION)"

if [[ ! -d "${folder}" ]]; then
  if ! git cat-file -e "${commit}^{commit}" 2>/dev/null; then
    echo "release.sh: this clone lacks commit ${commit} of release ${version}; run: git fetch --unshallow" >&2
    if [[ "$(git rev-parse --is-shallow-repository)" == true ]]; then exit 3; fi
    exit 1
  fi
  mkdir -p "$(dirname "${folder}")"
  # Of two processes, the second waits for the lock and then finds the folder.
  exec 9>"${folder}.lock"
  flock 9
  if [[ ! -d "${folder}" ]]; then
    echo "building release ${version} (once)" >&2
    temporary=$(mktemp -d "${folder}.XXXXXX")
    trap 'rm -rf "${temporary}"' EXIT
    mkdir "${temporary}/source"
    git archive "${commit}" | tar -x -C "${temporary}/source"
    (cd "${temporary}/source" &&
      go build -mod=readonly -ldflags "-s -w -X main.version=${version}" -o ../cinder-operator ./cmd/cinder-operator) >&2
    mv "${temporary}" "${folder}"
  fi
fi

echo "${folder}"
