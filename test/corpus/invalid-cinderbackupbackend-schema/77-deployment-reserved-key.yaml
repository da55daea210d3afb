# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.deployment.podLabels: must not have a key that the operator or Kubernetes sets
# expect: spec.deployment.podAnnotations: must not have a key that the operator or Kubernetes sets
# valid: {"spec": {"deployment": {"podLabels": null, "podAnnotations": null}}}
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
    podLabels:
      app.kubernetes.io/component: "api"
    podAnnotations:
      app.kubernetes.io/component: "api"
