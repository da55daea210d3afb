#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs the OpenStack client of the image in the folder CLIENT_IMAGE, in the network of this machine.

set -euo pipefail

# shellcheck disable=SC2016 # the inner shell expands them
exec unshare --mount bash -ec '
  mount --bind --read-only "$0" "$0"
  mount --rbind /dev "$0/dev"
  exec chroot "$0" /usr/bin/openstack "$@"' "${CLIENT_IMAGE:?}/root" "$@"
