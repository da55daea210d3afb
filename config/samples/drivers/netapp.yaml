# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# NetApp ONTAP over NFS. The Secret netapp has the keys login, password and ca.crt.
# No array has run this sample. It passes admission, and Cinder reads its options.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: netapp
  namespace: openstack
spec:
  cinderRef:
    name: cinder
  type: Driver
  driver:
    class: cinder.volume.drivers.netapp.common.NetAppDriver
    secretOptions:
      - {name: netapp_login, secretRef: {name: netapp, key: login}}
      - {name: netapp_password, secretRef: {name: netapp, key: password}}
    files:
      - {name: ca.crt, secretRef: {name: netapp}, option: netapp_ssl_cert_path}
    exports:
      - {server: 192.0.2.21, path: /cinder_a}
      - {server: 192.0.2.22, path: /cinder_b}
    egress:
      - {cidr: 192.0.2.20/32, ports: [443]}
    probe: {host: 192.0.2.20, port: 443}
  extraOptions:
    netapp_storage_family: ontap_cluster
    netapp_storage_protocol: nfs
    netapp_server_hostname: 192.0.2.20
    netapp_server_port: "443"
    netapp_transport_type: https
    netapp_use_legacy_client: "false"
    netapp_vserver: openstack
    nas_secure_file_operations: "false"
    nas_secure_file_permissions: "false"
