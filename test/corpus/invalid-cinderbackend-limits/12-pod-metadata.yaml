# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.deployment.podLabels: app is not permitted.
# expect: spec.deployment.podAnnotations: k8s.v1.cni.cncf.io/networks is not permitted.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: "cinder"
  type: "Driver"
  driver:
    class: "cinder.volume.drivers.netapp.common.NetAppDriver"
  deployment:
    podLabels:
      app: "nova"
      team: "a"
    podAnnotations:
      k8s.v1.cni.cncf.io/networks: "storage"
