# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.networkPolicy: at least one ingress source must be specified
# valid: {spec: {networkPolicy: {ingress: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: openstack}}, podSelector: {matchExpressions: [{key: app, operator: In, values: [nova]}]}}]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: '2026.1'
  image:
    repository: registry.example.org/openstack/cinder
    tag: '2026.1'
  database:
    host: mariadb.example.org
    database: cinder
    secretRef:
      name: cinder-db
  cache:
    servers:
    - memcached.example.org:11211
  messaging:
    secretRef:
      name: cinder-bus
  networkPolicy:
    additionalEgress:
    - ports:
      - protocol: TCP
        port: 443
