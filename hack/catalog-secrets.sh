#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Adds oslo.config's secret flag and the volume drivers to the catalog of a release, from an installed Cinder. It needs root.
# hack/catalog.sh does the same for a new catalog, from the source tree.
#
#   hack/catalog-secrets.sh 2026.1 "$(test/e2e/real/images.sh 2026.1)/root"

set -euo pipefail

release=${1:?usage: catalog-secrets.sh RELEASE ROOT}
root=$(realpath "${2:?usage: catalog-secrets.sh RELEASE ROOT}")
cd "$(dirname "${BASH_SOURCE[0]}")/.."
catalog=api/catalog/data/${release}.json

# The tests share the image, so it is mounted read-only.
# shellcheck disable=SC2016 # the inner shell expands its arguments
marked=$(unshare --mount --net sh -ec '
  mount --bind -o ro "$1" "$1"
  mount -t tmpfs tmpfs "$1/tmp"
  mount --bind /dev "$1/dev"
  exec chroot "$1" env TMPDIR=/tmp python3 -B -W ignore -c "$2"' sh "${root}" "$(<hack/catalog_secrets.py)" <"${catalog}")
echo "${marked}" >"${catalog}"
