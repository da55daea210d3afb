# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.image.repository: Required value
# expect: spec.database.database: Required value
# expect: spec.database.secretRef: Required value
# expect: spec.database.clusterRef.name: Required value
# expect: spec.database.tls.caBundleSecretRef.name: Required value
# expect: spec.database.tls.clientCertSecretRef.name: Required value
# expect: spec.cache.clusterRef.name: Required value
# expect: spec.messaging.clusterRef.name: Required value
# expect: spec.messaging.tls.caBundleSecretRef: Required value
# expect: spec.api.deployment.verticalAutoscaling.updateMode: Required value
# expect: spec.serviceUser.secretRef: Required value
# expect: spec.keyManager.type: Required value
# expect: spec.keyManager.barbican.endpoint: Required value
# expect: spec.gateway.parentRef: Required value
# expect: spec.gateway.hostname: Required value
# expect: spec.networkPolicy.ingress[0].namespaceSelector: Required value
# expect: spec.policyOverrides.configMapRef.name: Required value
# expect: spec.secretStoreRef.name: Required value
# expect: spec.targetClusterRef.name: Required value
# expect: spec.autoscaling.maxReplicas: Required value
# valid: {spec: {api: null, image: {repository: registry.example.org/openstack/cinder, tag: "2026.1"}, database: {clusterRef: {name: mariadb}, database: cinder, secretRef: {name: cinder-db}, tls: {mode: verify-full, caBundleSecretRef: {name: db-ca}, clientCertSecretRef: {name: db-client}}}, cache: {clusterRef: {name: memcached}}, messaging: {clusterRef: {name: rabbitmq}, tls: {caBundleSecretRef: {name: bus-ca}}}, volume: {deployment: {verticalAutoscaling: {updateMode: "Off"}}}, keystoneEndpoint: "https://keystone.example.org/v3", serviceUser: {secretRef: {name: cinder-user}}, keyManager: {type: Barbican, barbican: {endpoint: "https://barbican.example.org"}}, internalTenant: {projectID: "4f1c6b6d8f0c4d4b9d5f6d4a3b2c1d0e", userID: "0e1d2c3b4a6d5f9b4d4d0c8f6b6dc1f4"}, gateway: {parentRef: {name: public}, hostname: volume.example.org}, networkPolicy: {ingress: [{namespaceSelector: {}}]}, policyOverrides: {configMapRef: {name: cinder-policy}}, secretStoreRef: {name: vault}, targetClusterRef: {name: edge-1}, autoscaling: {maxReplicas: 5}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata:
  name: cinder
spec:
  openStackRelease: '2026.1'
  image: {}
  database:
    tls:
      caBundleSecretRef: {}
      clientCertSecretRef: {}
    clusterRef: {}
  cache:
    clusterRef: {}
  messaging:
    clusterRef: {}
    tls: {}
  api:
    deployment:
      verticalAutoscaling: {}
  keystoneEndpoint: https://keystone.example.org
  serviceUser: {}
  keyManager:
    barbican: {}
  internalTenant: {}
  gateway: {}
  networkPolicy:
    ingress:
    - {}
  policyOverrides:
    configMapRef: {}
  secretStoreRef: {}
  targetClusterRef: {}
  autoscaling:
    targetCPUUtilization: 80
