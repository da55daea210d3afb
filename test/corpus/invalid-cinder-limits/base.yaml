# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Everything in it is within the limits of config/samples/limits.yaml.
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
  api:
    deployment:
      priorityClassName: standard
  volume:
    imageConversion:
      size: 200Gi
      storageClassName: scratch
  jobs:
    priorityClassName: ''
    podLabels:
      sidecar.istio.io/inject: 'false'
  serviceAccountName: cinder
  userAndGroupIDs: Fixed
  supplementalGroups: [165]
  podLabels:
    team: storage
  podAnnotations:
    monitoring.example.org/scrape: 'true'
  networkPolicy:
    ingress:
    - namespaceSelector: {}
    additionalEgress:
    - to:
      - ipBlock:
          cidr: 10.1.0.0/16
      - ipBlock:
          cidr: fd00:1::/32
      - podSelector: {}
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: monitoring
  keystoneEndpoint: https://keystone.example.org/v3
  serviceUser:
    secretRef:
      name: cinder-user
  gateway:
    parentRef:
      name: shared
      namespace: gateways
    hostname: api.example.org
    path: /volume/v3
