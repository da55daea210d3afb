# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.deployment.resources.limits.memory: should match
# expect: spec.deployment.resources.limits: cpu, memory and ephemeral-storage must be numbers
# expect: spec.deployment.resources.requests.memory: should match
# expect: spec.deployment.resources.requests: cpu, memory and ephemeral-storage must be numbers
# valid: {"spec": {"deployment": {"resources": {"limits": {"memory": "2Gi"}, "requests": {"memory": "2Gi"}}}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackupBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: cinder
  type: NFS
  nfs:
    server: nfs.example.org
    path: /volumes
  deployment:
    resources:
      limits:
        memory: "2GB"
      requests:
        memory: "2GB"
