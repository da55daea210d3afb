# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Needs a hub with the webhooks. Each check has the complete response. The order of several violations may vary, so their
# check has each violation and the length of the response.
apiVersion: chainsaw.kyverno.io/v1alpha1
kind: Test
metadata:
  name: invalid-cinderbackupbackend-cr
spec:
  description: The API server rejects each invalid CinderBackupBackend, as a new object and as an update.
  steps:
  - name: new objects
    try:
    - create: &case-01
        file: 01-nfs-without-block.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec: Invalid value: exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift'
    - create: &case-02
        file: 02-nfs-with-both-blocks.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec: Invalid value: exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift'
    - create: &case-03
        file: 03-rbd-without-block.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec: Invalid value: exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift'
    - create: &case-04
        file: 04-rbd-with-both-blocks.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec: Invalid value: exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift'
    - create: &case-05
        file: 05-nfs-with-the-rbd-block.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec: Invalid value: exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift'
    - create: &case-06
        file: 06-file-size-below-the-floor.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.fileSize: Invalid value: 1015808: spec.fileSize in body should be greater than or equal to 1048576'
    - create: &case-07
        file: 07-file-size-no-multiple.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.fileSize: Invalid value: 1048577: spec.fileSize in body should be a multiple of 32768'
    - create: &case-08
        file: 08-compression-unknown.yaml
        expect:
        - check:
            '(contains($error, ''<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation''))': true
            '(contains($error, ''spec.compression: Unsupported value: "lz4": supported values: "none", "zlib", "bz2", "zstd"''))': true
            (length($error)): 311
    - create: &case-09
        file: 09-path-with-a-newline.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: [spec.nfs.path: Invalid value: "/backups\ntransport_url = attacker": spec.nfs.path in body should match ''^/[!-~]*$'', spec.nfs.path: Invalid value: "/backups\ntransport_url = attacker": must be an absolute path in printable ASCII without white space, such as /exports/cinder]'
    - create: &case-10
        file: 10-mount-options-with-a-newline.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: [spec.nfs.mountOptions: Invalid value: "soft\nhost = attacker": spec.nfs.mountOptions in body should match ''^[^\n\r]*$'', spec.nfs.mountOptions: Invalid value: "soft\nhost = attacker": must be one line of options with commas between them, such as nfsvers=4.1,soft]'
    - create: &case-11
        file: 11-user-with-the-client-prefix.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.user: Invalid value: "client.cinder-backup": user must not carry the client. prefix'
    - create: &case-12
        file: 12-monitors-empty.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.monitors: Invalid value: 0: spec.rbd.monitors in body should have at least 1 items'
    - create: &case-13
        file: 13-network-no-cidr.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: [spec.rbd.networks[0]: Invalid value: "10.244.0.0": spec.rbd.networks[0] in body should match ''^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$'', spec.rbd.networks[0]: Invalid value: "10.244.0.0": must be one network with its prefix length, such as 192.0.2.0/24 or 2001:db8::/64]'
    - create: &case-14
        file: 14-key-secret-no-subdomain.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: [spec.rbd.keySecretRef.name: Invalid value: "Ceph_Key": spec.rbd.keySecretRef.name in body should match ''^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'', spec.rbd.keySecretRef.name: Invalid value: "Ceph_Key": must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends]'
    - create: &case-19
        file: 19-mount-options-with-a-tab.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.nfs.mountOptions: Invalid value: "soft\tbg": must not contain a control character'
    - create: &case-20
        file: 20-monitor-port-zero.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.monitors[0]: Invalid value: "ceph-mon-a:0": the port must be between 1 and 65535'
    - create: &case-21
        file: 21-monitor-port-too-high.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.monitors[1]: Invalid value: "ceph-mon-b:65536": the port must be between 1 and 65535'
    - create: &case-22
        file: 22-network-host-bits.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.networks[0]: Invalid value: "10.1.2.3/8": must be a CIDR in its canonical form, with the host bits zero'
    - create: &case-23
        file: 23-network-octet-too-high.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.networks[0]: Invalid value: "10.256.0.0/16": must be a CIDR in its canonical form, with the host bits zero'
    - create: &case-24
        file: 24-network-prefix-too-long.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.networks[0]: Invalid value: "10.0.0.0/33": must be a CIDR in its canonical form, with the host bits zero'
    - create: &case-25
        file: 25-network-leading-zero.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.rbd.networks[0]: Invalid value: "010.0.0.0/8": must be a CIDR in its canonical form, with the host bits zero'
    - create: &case-26
        file: 26-option-name-charset.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[a-b]: Invalid value: "a-b": the option name must match ^[A-Za-z0-9_]+$: use only letters, digits and underscores'
    - create: &case-27
        file: 27-option-name-with-a-newline.yaml
        expect:
        - check:
            ($error): "admission webhook \"validate-cinderbackupbackend.cinder.openstack.c5c3.io\" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io \"storage\" is invalid: spec.extraOptions[a\n[DEFAULT]]: Invalid value: \"a\\n[DEFAULT]\": the option name must match ^[A-Za-z0-9_]+$: use only letters, digits and underscores"
    - create: &case-28
        file: 28-option-name-empty.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[]: Invalid value: "": the option name must match ^[A-Za-z0-9_]+$: use only letters, digits and underscores'
    - create: &case-29
        file: 29-option-value-with-a-newline.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_swift_url]: Invalid value: "backup_swift_url": the value must not contain a newline or carriage return'
    - create: &case-30
        file: 30-option-value-with-a-carriage-return.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_swift_url]: Invalid value: "backup_swift_url": the value must not contain a newline or carriage return'
    - create: &case-31
        file: 31-option-value-with-a-control-character.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_swift_url]: Invalid value: "backup_swift_url": the value must not contain a control character'
    - create: &case-32
        file: 32-nfs-shared-options.yaml
        expect:
        - check:
            '(contains($error, ''spec.extraOptions[backup_driver]: Forbidden: backup_driver is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[backup_use_same_host]: Forbidden: backup_use_same_host is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[config_source]: Forbidden: config_source is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[host]: Forbidden: host is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[log_config]: Forbidden: log_config is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[log_config_append]: Forbidden: log_config_append is set by the operator and cannot be overridden''))': true
            (length($error)): 807
    - create: &case-33
        file: 33-nfs-option-backup-share.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_share]: Forbidden: backup_share is set by the operator and cannot be overridden'
    - create: &case-34
        file: 34-nfs-option-backup-mount-options.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_mount_options]: Forbidden: backup_mount_options is set by the operator and cannot be overridden'
    - create: &case-35
        file: 35-nfs-option-backup-file-size.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_file_size]: Forbidden: backup_file_size is set by the operator and cannot be overridden'
    - create: &case-36
        file: 36-nfs-option-backup-compression-algorithm.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_compression_algorithm]: Forbidden: backup_compression_algorithm is set by the operator and cannot be overridden'
    - create: &case-37
        file: 37-nfs-option-backup-mount-point-base.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_mount_point_base]: Forbidden: backup_mount_point_base is set by the operator and cannot be overridden'
    - create: &case-38
        file: 38-rbd-shared-options.yaml
        expect:
        - check:
            '(contains($error, ''spec.extraOptions[backup_driver]: Forbidden: backup_driver is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[backup_use_same_host]: Forbidden: backup_use_same_host is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[config_source]: Forbidden: config_source is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[host]: Forbidden: host is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[log_config]: Forbidden: log_config is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.extraOptions[log_config_append]: Forbidden: log_config_append is set by the operator and cannot be overridden''))': true
            (length($error)): 807
    - create: &case-39
        file: 39-rbd-option-backup-ceph-user.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_ceph_user]: Forbidden: backup_ceph_user is set by the operator and cannot be overridden'
    - create: &case-40
        file: 40-rbd-option-backup-ceph-pool.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_ceph_pool]: Forbidden: backup_ceph_pool is set by the operator and cannot be overridden'
    - create: &case-41
        file: 41-rbd-option-backup-ceph-conf.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_ceph_conf]: Forbidden: backup_ceph_conf is set by the operator and cannot be overridden'
    - create: &case-42
        file: 42-everything-at-once.yaml
        expect:
        - check:
            '(contains($error, ''spec.extraOptions[a b]: Invalid value: "a b": the option name must match ^[A-Za-z0-9_]+$: use only letters, digits and underscores''))': true
            '(contains($error, ''spec.extraOptions[backup_driver]: Forbidden: backup_driver is set by the operator and cannot be overridden''))': true
            '(contains($error, ''spec.rbd.monitors[0]: Invalid value: "mon-a:70000": the port must be between 1 and 65535''))': true
            '(contains($error, ''spec.rbd.networks[0]: Invalid value: "10.0.0.1/8": must be a CIDR in its canonical form, with the host bits zero''))': true
            (length($error)): 605
    - create: &case-43
        file: 43-option-value-with-the-transport-url.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[logging_default_format_string]: Invalid value: "logging_default_format_string": the value must not refer to transport_url or to an option of another section: they may hold credentials'
    - create: &case-44
        file: 44-option-value-with-an-option-of-another-section.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[logging_default_format_string]: Invalid value: "logging_default_format_string": the value must not refer to transport_url or to an option of another section: they may hold credentials'
    - create: &case-45
        file: 45-mount-option-that-leaves-the-export.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.nfs.mountOptions: Invalid value: "X-mount.subdir=../../../attacker": this mount option is not allowed; remove it'
    - create: &case-46
        file: 46-s3-endpoint-port.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.s3.endpoint: Invalid value: "https://s3.example.org:65536": the port must be between 1 and 65535'
    - create: &case-47
        file: 47-s3-option-secret-key.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_s3_store_secret_key]: Forbidden: backup_s3_store_secret_key is set by the operator and cannot be overridden'
    - create: &case-48
        file: 48-swift-auth-url-port.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.swift.authURL: Invalid value: "https://keystone.example.org:0/v3": the port must be between 1 and 65535'
    - create: &case-49
        file: 49-swift-project-with-a-tab.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.swift.projectName: Invalid value: "a\tb": must not contain a control character'
    - create: &case-50
        file: 50-swift-option-auth.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[backup_swift_auth]: Forbidden: backup_swift_auth is set by the operator and cannot be overridden'
  - name: updates of an NFS backup backend
    try:
    - create: {file: base-nfs.yaml}
    - update: *case-01
    - update: *case-02
    - update: *case-05
    - update: *case-06
    - update: *case-07
    - update: *case-08
    - update: *case-09
    - update: *case-10
    - update: *case-19
    - update: *case-26
    - update: *case-27
    - update: *case-28
    - update: *case-29
    - update: *case-30
    - update: *case-31
    - update: *case-32
    - update: *case-33
    - update: *case-34
    - update: *case-35
    - update: *case-36
    - update: *case-37
    - update: *case-43
    - update: *case-44
    - update: *case-45
    - delete: {file: base-nfs.yaml}
  - name: updates of an RBD backup backend
    try:
    - create: {file: base-rbd.yaml}
    - update: *case-03
    - update: *case-04
    - update: *case-11
    - update: *case-12
    - update: *case-13
    - update: *case-14
    - update: *case-20
    - update: *case-21
    - update: *case-22
    - update: *case-23
    - update: *case-24
    - update: *case-25
    - update: *case-38
    - update: *case-39
    - update: *case-40
    - update: *case-41
    - update: *case-42
    - delete: {file: base-rbd.yaml}
  - name: updates of an S3 backup backend
    try:
    - create: {file: base-s3.yaml}
    - update: *case-46
    - update: *case-47
    - delete: {file: base-s3.yaml}
  - name: updates of a Swift backup backend
    try:
    - create: {file: base-swift.yaml}
    - update: *case-48
    - update: *case-49
    - update: *case-50
    - delete: {file: base-swift.yaml}
  - name: 15-another-cinder
    try:
    - create: {file: 15-another-cinder.yaml}
    - update:
        file: 15-another-cinder.update.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.cinderRef: Invalid value: cinderRef is immutable'
    - delete: {file: 15-another-cinder.yaml}
  - name: 16-type-from-nfs-to-rbd
    try:
    - create: {file: 16-type-from-nfs-to-rbd.yaml}
    - update:
        file: 16-type-from-nfs-to-rbd.update.yaml
        expect:
        - check:
            ($error): 'CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.type: Invalid value: "RBD": type is immutable'
    - delete: {file: 16-type-from-nfs-to-rbd.yaml}
  - name: 17-second-of-a-cinder
    try:
    - create: {file: 17-second-of-a-cinder.before.yaml}
    - create:
        file: 17-second-of-a-cinder.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "second" is invalid: spec.cinderRef.name: Invalid value: "cinder": Cinder "cinder" already has CinderBackupBackend "first": at most one may be attached without a zone; set spec.availabilityZone'
    - delete: {file: 17-second-of-a-cinder.before.yaml}
  - name: 18-second-of-another-type
    try:
    - create: {file: 18-second-of-another-type.before.yaml}
    - create:
        file: 18-second-of-another-type.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "second" is invalid: spec.cinderRef.name: Invalid value: "cinder": Cinder "cinder" already has CinderBackupBackend "first": at most one may be attached without a zone; set spec.availabilityZone'
    - delete: {file: 18-second-of-another-type.before.yaml}
  - name: 51-second-of-a-zone
    try:
    - create: {file: 51-second-of-a-zone.before.yaml}
    - create:
        file: 51-second-of-a-zone.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "second" is invalid: spec.availabilityZone: Invalid value: "az1": Cinder "cinder" already has CinderBackupBackend "first" in this zone: choose another zone, or replace that target'
    - delete: {file: 51-second-of-a-zone.before.yaml}
  - name: 52-zone-in-the-options
    try:
    - create:
        file: 52-zone-in-the-options.yaml
        expect:
        - check:
            ($error): 'admission webhook "validate-cinderbackupbackend.cinder.openstack.c5c3.io" denied the request: CinderBackupBackend.cinder.openstack.c5c3.io "storage" is invalid: spec.extraOptions[storage_availability_zone]: Invalid value: "az2": is set by spec.availabilityZone; remove the option'
