# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Flux marks each commit that it has applied and found healthy, so that github-plan.yaml can compare with it.
# The key token of the Secret must be allowed to write the commit statuses of the repository.
# If your Flux lacks v1 of these kinds, write v1beta3.
apiVersion: notification.toolkit.fluxcd.io/v1
kind: Provider
metadata:
  name: cinder-fleet
  namespace: flux-system
spec:
  type: github
  address: https://git.example.org/storage/cinder-fleet
  secretRef: {name: github-token}
---
apiVersion: notification.toolkit.fluxcd.io/v1
kind: Alert
metadata:
  name: cinder-fleet
  namespace: flux-system
spec:
  providerRef: {name: cinder-fleet}
  eventSources:
  - {kind: Kustomization, name: cinder-sites}
