#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# A stand-in for mount.nfs on the hypervisor: mount-nfs.sh SERVER:PATH FOLDER OPTION...
# It mounts the folder that stands for the export, and writes its arguments to /run/nfs-mounts.

set -euo pipefail

echo "$*" >>/run/nfs-mounts
readonly path=${1#*:}
if [[ ${path} == /nfs-b ]]; then
  exec /usr/bin/mount --bind "/exports${path}" "$2"
fi
# As with root_squash, root cannot change an owner.
exec /usr/bin/bindfs --chown-deny --chgrp-deny "/exports${path}" "$2"
