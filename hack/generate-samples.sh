#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Copies the production sample into the base of the fleet sample. Kustomize refuses a file outside the folder of
# a kustomization, also behind a link, and users copy config/samples/gitops alone.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../config/samples"
{
  head -n 3 production.yaml
  echo "# What all sites have in common. In your copy, change the release and the tag here to upgrade the fleet."
  echo "# In the operator's repository, 'make generate' writes this file from config/samples/production.yaml."
  sed -n '/^apiVersion:/,$p' production.yaml
} >gitops/base/cinder.yaml
