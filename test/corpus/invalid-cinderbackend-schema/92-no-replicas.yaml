# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.replicas: should be greater than or equal to 1
# valid: {spec: {replicas: 1}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef: {name: cinder}
  type: Driver
  driver: {class: vendor.driver.Driver}
  replicas: 0
