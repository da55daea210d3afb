#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Prints the folder with the packages of package-lock.json, for NODE_PATH. npm installs them into the user's cache folder,
# once per version. The exit code is 77 if npm is missing, or if Node.js is too old.

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

if ! command -v npm >/dev/null || (($(node --print 'parseInt(process.versions.node)') < 26)); then
  echo "Grafana's library needs npm, and Node.js 26 or newer" >&2
  exit 77
fi

folder="${XDG_CACHE_HOME:-${HOME}/.cache}/cinder-operator/tools/pictures-$(git hash-object package-lock.json | cut -c1-12)"
mkdir -p "${folder}"
exec 9>"${folder}/.lock"
if command -v flock >/dev/null; then flock 9; fi # macOS has none
if [[ ! -e ${folder}/complete ]]; then
  echo "installing Grafana's library (once per version)" >&2
  cp package.json package-lock.json .npmrc "${folder}/"
  (cd "${folder}" && npm ci --ignore-scripts --loglevel=error >&2)
  touch "${folder}/complete"
fi

echo "${folder}/node_modules"
