# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Needs two clusters that run no Ceph: the hub, with the operator, and a target that is registered as edge-1 and given to
# chainsaw by --cluster edge-1=KUBECONFIG. The namespace backup-rbd exists on both, with the Secrets cinder-db and
# cinder-rabbit on the target.
apiVersion: chainsaw.kyverno.io/v1alpha1
kind: Test
metadata:
  name: backup-rbd
spec:
  description: The gate, the projection, the egress and the rotation of an RBD backup target beside an RBD volume backend.
  namespace: backup-rbd
  steps:
  - name: a target without its key is gated
    try:
    - apply:
        file: volume-key.yaml
        cluster: edge-1
    - apply:
        file: cinder.yaml
    - apply:
        file: volume-backend.yaml
    - apply:
        file: backup-backend.yaml
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: CinderBackupBackend
          metadata:
            name: rbd-backups
          status:
            (conditions[?type == 'CredentialsReady']):
            - status: "False"
              reason: WaitingForCredentials
              message: 'RBD key ExternalSecret backup-rbd/ceph-client-cinder-backup not found yet'
            (conditions[?type == 'Ready']):
            - status: "False"
              reason: NotAllReady
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: CinderBackend
          metadata:
            name: rbd-volumes
          status:
            (conditions[?type == 'Ready']):
            - status: "True"
              reason: AllReady
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: Cinder
          metadata:
            name: cinder
          status:
            (conditions[?type == 'BackupBackendReady']):
            - status: "False"
              reason: WaitingForBackupBackend
    - error:
        cluster: edge-1
        resource:
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cinder-backup
  - name: a Secret without userKey keeps it gated
    try:
    - apply:
        file: backup-key-without-user-key.yaml
        cluster: edge-1
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: CinderBackupBackend
          metadata:
            name: rbd-backups
          status:
            (conditions[?type == 'CredentialsReady']):
            - status: "False"
              reason: WaitingForCredentials
              message: 'RBD key Secret exists but is missing expected keys'
  - name: the key opens the gate
    try:
    - apply:
        file: backup-key.yaml
        cluster: edge-1
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: CinderBackupBackend
          metadata:
            name: rbd-backups
          status:
            (conditions[?type == 'CredentialsReady']):
            - status: "True"
              reason: CredentialsAvailable
              message: 'RBD key Secret "ceph-client-cinder-backup" carries the userKey data key'
            (conditions[?type == 'ConfigProjected']):
            - status: "True"
              reason: ConfigProjected
            (conditions[?type == 'Ready']):
            - status: "True"
              reason: AllReady
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: Cinder
          metadata:
            name: cinder
          status:
            (conditions[?type == 'BackupBackendReady']):
            - status: "True"
              reason: BackupBackendProjected
  - name: the driver section and the Ceph files are projected
    try:
    - assert:
        cluster: edge-1
        resource:
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cinder-backup
          spec:
            strategy:
              type: Recreate
            template:
              spec:
                (sort(volumes[].projected.sources[].secret.items[].path)):
                - ceph.client.cinder-backup.keyring
                - ceph.client.cinder.keyring
                - ceph.conf
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.conf']] | [0].name))):
            (starts_with(metadata.name, 'cinder-backup-rbd-backups-')): true
            (sort(keys(data))):
            - backup.conf
            - ceph.conf
            - keyring
            data:
              (base64_decode("backup.conf")): |
                [DEFAULT]
                backup_ceph_conf = /etc/ceph/ceph.conf
                backup_ceph_pool = backups
                backup_ceph_user = cinder-backup
                backup_driver = cinder.backup.drivers.ceph.CephBackupDriver
                backup_use_same_host = false
                host = cinder-backup
              (base64_decode("ceph.conf")): |
                [global]
                mon_host = rook-ceph-mon-a.rook-ceph.svc.cluster.local
                keyring = /etc/ceph/ceph.client.cinder-backup.keyring
                log_file = /dev/null
                admin_socket = /tmp/$cluster-$name.$pid.$cctid.asok
  - name: the backup pod holds the target's keyring and the volume backend's
    try:
    - assert:
        cluster: edge-1
        resource:
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cinder-backup
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.client.cinder-backup.keyring']] | [0].name)).data.keyring):
            (base64_decode(@)): "[client.cinder-backup]\n\tkey = AQCzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n"
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.client.cinder.keyring']] | [0].name)).data.keyring):
            (base64_decode(@)): "[client.cinder]\n\tkey = AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n"
  - name: the Ceph egress rule is the union of both
    try:
    - assert:
        cluster: edge-1
        resource:
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata:
            labels:
              openstack.c5c3.io/owner-name: cinder
          spec:
            (egress[?to[?ipBlock.cidr == '10.96.0.0/12']] | [0]):
              (sort(to[].ipBlock.cidr)):
              - 10.244.0.0/16
              - 10.96.0.0/12
              (ports[].port):
              - 3300
              - 6789
              - 6800
  - name: a replaced backup key rolls the backup pod
    try:
    - apply:
        file: backup-key-replaced.yaml
        cluster: edge-1
    - assert:
        cluster: edge-1
        resource:
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cinder-backup
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.client.cinder-backup.keyring']] | [0].name)).data.keyring):
            (base64_decode(@)): "[client.cinder-backup]\n\tkey = AQEzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n"
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.client.cinder.keyring']] | [0].name)).data.keyring):
            (base64_decode(@)): "[client.cinder]\n\tkey = AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n"
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: CinderBackupBackend
          metadata:
            name: rbd-backups
          status:
            (conditions[?type == 'Ready']):
            - status: "True"
              reason: AllReady
  - name: a replaced volume key rolls the backup pod as well
    try:
    - apply:
        file: volume-key-replaced.yaml
        cluster: edge-1
    - assert:
        cluster: edge-1
        resource:
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cinder-backup
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.client.cinder-backup.keyring']] | [0].name)).data.keyring):
            (base64_decode(@)): "[client.cinder-backup]\n\tkey = AQEzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n"
          (x_k8s_get($client, 'v1', 'Secret', metadata.namespace, (spec.template.spec.volumes[].projected.sources[].secret | [?items[?path=='ceph.client.cinder.keyring']] | [0].name)).data.keyring):
            (base64_decode(@)): "[client.cinder]\n\tkey = AQDzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg==\n"
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: CinderBackend
          metadata:
            name: rbd-volumes
          status:
            (conditions[?type == 'Ready']):
            - status: "True"
              reason: AllReady
  - name: detaching takes the backup service and its Secrets away
    try:
    - assert:
        cluster: edge-1
        resource:
          apiVersion: v1
          kind: Secret
          metadata:
            labels:
              openstack.c5c3.io/revision-base: cinder-backup-rbd-backups
    - delete:
        file: backup-backend.yaml
    - assert:
        resource:
          apiVersion: cinder.openstack.c5c3.io/v1alpha1
          kind: Cinder
          metadata:
            name: cinder
          status:
            (conditions[?type == 'BackupServiceReady']):
            - status: "True"
              reason: BackupNotConfigured
            (conditions[?type == 'BackupBackendReady']):
            - status: "True"
              reason: NoBackupBackend
    - error:
        cluster: edge-1
        resource:
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cinder-backup
    - error:
        cluster: edge-1
        resource:
          apiVersion: v1
          kind: Secret
          metadata:
            labels:
              openstack.c5c3.io/revision-base: cinder-backup-rbd-backups
