# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.deployment.resources.requests[memory]: must be less than or equal to memory limit of 1Gi
# rule: backend-pod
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
    resources:
      limits:
        memory: "1Gi"
      requests:
        memory: "2Gi"
