# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Nobody prepares Keystone or Cinder for this manifest. Only the bus for notifications has no TLS at first.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: Cinder
metadata: {name: cinder, namespace: openstack}
spec:
  targetClusterRef: {name: edge-1}
  openStackRelease: "2026.1"
  image: {repository: registry.example.org/openstack/cinder, tag: "2026.1"}
  database:
    host: secure.openstack.svc
    database: cinder
    secretRef: {name: secure}
    tls: {mode: verify-full, caBundleSecretRef: {name: secure-tls}, clientCertSecretRef: {name: secure-tls}}
  messaging: {secretRef: {name: secure}, tls: {caBundleSecretRef: {name: secure-tls}}}
  cache: {servers: ["memcached.openstack.svc:11211"]}
  keystoneEndpoint: https://198.18.0.2:5443/v3
  caBundle: {secretRef: {name: company-ca}}
  region: RegionOne
  serviceUser: {secretRef: {name: cinder-keystone}}
  registration: {adminSecretRef: {name: keystone-admin}}
  internalTenant: {projectName: image-cache}
  defaultVolumeType: standard
  volumeTypes:
    - {name: standard, backend: nfs-a, qos: {limits: {total_iops_sec: "500"}}}
    - {name: gold $(HOME), backend: nfs-a, description: Für einen Kunden, access: {projects: [{name: tenant}]}}
    - {name: hidden, backend: nfs-a, access: {}}
  notifications: {secretRef: {name: billing}, queueType: DurableClassic, usageAudit: Monthly}
  api: {tls: {secretRef: {name: api-tls}}, auditLog: Log}
  gateway: {parentRef: {name: public}, hostname: cloud.example.org, path: /volume}
---
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata: {name: nfs-a, namespace: openstack}
spec:
  cinderRef: {name: cinder}
  type: NFS
  nfs: {server: nfs.example.org, path: /nfs-a, snapshots: true}
  imageVolumeCache: {enabled: true}
