#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Copies samples into the fleet sample. Kustomize refuses a file outside the folder of
# a kustomization, also behind a link, and users copy config/samples/gitops alone.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../config/samples"

# copy FROM TO COMMENT
copy() {
  {
    head -n 3 "$1"
    echo "# $3"
    echo "# In the operator's repository, 'make generate' writes this file from $(realpath --relative-to=../.. "$1")."
    sed -n '/^apiVersion:/,$p' "$1"
  } >"gitops/$2"
}

copy production.yaml base/cinder.yaml "All sites share this Cinder. To upgrade the fleet, change the release and the tag in your copy."
copy production-db-backup.yaml target/db-backup.yaml "The backups of the database. The key host of the Secret cinder-database names the site's server."
copy rook/target.yaml target/rook.yaml "The pool and the user of the volumes, and a name for the monitors."
copy ../target-access/40-inline-nfs-policy.yaml target/inline-nfs-policy.yaml "Only the namespaces in the binding may use inline volumes of csi-driver-nfs, which can mount the exports of a Cinder."
