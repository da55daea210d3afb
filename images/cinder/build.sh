#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# build.sh RELEASE REPOSITORY [FLAG...]: builds the image REPOSITORY:RELEASE. The flags are those of docker build.

set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")

if [[ -z ${2:-} ]]; then
  echo "usage: build.sh RELEASE REPOSITORY [FLAG...]" >&2
  exit 2
fi
repository=$2
known=()
while read -r release version suite; do
  if [[ ${release} == "$1" ]]; then
    exec docker build --tag "${repository}:${release}" --build-arg "SUITE=${suite}" --build-arg "CINDER_VERSION=${version}" "${@:3}" "${here}"
  fi
  known+=("${release}")
done < <(grep '^[0-9]' "${here}/releases.txt")

echo "build.sh: there is no recipe for the release '$1'; choose one of: ${known[*]}" >&2
exit 2
