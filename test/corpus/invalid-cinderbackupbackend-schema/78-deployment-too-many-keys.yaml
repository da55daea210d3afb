# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.deployment.podLabels: must have at most 32 items
# expect: spec.deployment.podAnnotations: must have at most 32 items
# valid: {"spec": {"deployment": {"podLabels": {"k32": null}, "podAnnotations": {"k32": null}}}}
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
      k0: "a"
      k1: "a"
      k2: "a"
      k3: "a"
      k4: "a"
      k5: "a"
      k6: "a"
      k7: "a"
      k8: "a"
      k9: "a"
      k10: "a"
      k11: "a"
      k12: "a"
      k13: "a"
      k14: "a"
      k15: "a"
      k16: "a"
      k17: "a"
      k18: "a"
      k19: "a"
      k20: "a"
      k21: "a"
      k22: "a"
      k23: "a"
      k24: "a"
      k25: "a"
      k26: "a"
      k27: "a"
      k28: "a"
      k29: "a"
      k30: "a"
      k31: "a"
      k32: "a"
    podAnnotations:
      k0: "a"
      k1: "a"
      k2: "a"
      k3: "a"
      k4: "a"
      k5: "a"
      k6: "a"
      k7: "a"
      k8: "a"
      k9: "a"
      k10: "a"
      k11: "a"
      k12: "a"
      k13: "a"
      k14: "a"
      k15: "a"
      k16: "a"
      k17: "a"
      k18: "a"
      k19: "a"
      k20: "a"
      k21: "a"
      k22: "a"
      k23: "a"
      k24: "a"
      k25: "a"
      k26: "a"
      k27: "a"
      k28: "a"
      k29: "a"
      k30: "a"
      k31: "a"
      k32: "a"
