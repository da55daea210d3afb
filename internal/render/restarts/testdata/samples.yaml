# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The specs in which TestEveryField changes one field at a time. The first sample of each kind is the default.
# A field needs a sample only if it has no effect without the fields beside it.
Cinder:
  - openStackRelease: "2026.1"
    image: {repository: registry.example.org/cinder, tag: "2026.1"}
    database:
      host: db.example.org
      database: cinder
      secretRef: {name: db}
      tls: {mode: verify-ca, caBundleSecretRef: {name: ca}, clientCertSecretRef: {name: client}}
    cache: {servers: ["cache.example.org:11211"]}
    messaging: {secretRef: {name: bus}, tls: {caBundleSecretRef: {name: ca}}}
    keystoneEndpoint: https://keystone.example.org/v3
    serviceUser: {secretRef: {name: keystone}}
    caBundle: {secretRef: {name: ca}}
    keyManager: {type: Barbican, barbican: {endpoint: "https://barbican.example.org"}}
    internalTenant: {projectID: project, userID: user}
    secretConfig: {profiler: {hmac_keys: {name: options}}}
    coordination: {secretRef: {name: locks}, tls: {caBundleSecretRef: {name: ca}, clientCertSecretRef: {name: client}}}
    volume: {imageConversion: {size: 1Gi}}
  - openStackRelease: "2026.1"
    image: {repository: registry.example.org/cinder, tag: "2026.1"}
    database: {clusterRef: {name: db}, database: cinder, secretRef: {name: db}}
    cache: {clusterRef: {name: cache}}
    messaging: {clusterRef: {name: bus}}
    keystoneEndpoint: https://keystone.example.org/v3
    serviceUser: {secretRef: {name: keystone}}
    caBundle: {configMapRef: {name: ca}}
    logging: {format: json}
  - openStackRelease: "2026.1"
    image: {repository: registry.example.org/cinder, tag: "2026.1"}
    database: {host: db.example.org, database: cinder, secretRef: {name: db}}
    cache: {servers: ["cache.example.org:11211"]}
    messaging: {secretRef: {name: bus}}
CinderBackend:
  - type: NFS
    nfs: {server: nfs.example.org, path: /volumes, additionalExports: [{server: nfs.example.org, path: /more}]}
    image: {repository: registry.example.org/vendor, tag: "2026.1"}
    imageVolumeCache: {enabled: true}
  - type: RBD
    rbd: {pool: volumes, user: cinder, monitors: [mon.example.org], keySecretRef: {name: ceph}, clientOptions: {rbd_cache: "true"}}
  - type: Driver
    driver:
      class: vendor.driver.Array
      secretOptions: [{name: san_password, secretRef: {name: array}}]
      files: [{name: key, secretRef: {name: array}}]
      extraSections: [{name: fabric, secretOptions: [{name: password, secretRef: {name: array}}]}]
      exports: [{server: nfs.example.org, path: /array}]
      egress: [{cidr: 192.0.2.0/24, ports: [443]}]
      probe: {host: array.example.org, port: 443}
      hostAccess: {protocols: [iSCSI], hostPaths: [{path: /opt/vendor}]}
CinderBackupBackend:
  - type: NFS
    nfs: {server: nfs.example.org, path: /backups}
  - type: RBD
    rbd: {pool: backups, user: backup, monitors: [mon.example.org], keySecretRef: {name: ceph}, clientOptions: {rbd_cache: "true"}}
  - {type: NFS, nfs: {server: nfs.example.org, path: /backups}, availabilityZone: az2}
  - type: S3
    s3: {endpoint: "https://s3.example.org", bucket: backups, credentialsSecretRef: {name: s3}, caBundleSecretRef: {name: ca}}
  - type: Swift
    swift:
      authURL: https://keystone.example.org/v3
      username: cinder
      projectName: storage
      container: backups
      credentialsSecretRef: {name: swift}
      caBundleSecretRef: {name: ca}
