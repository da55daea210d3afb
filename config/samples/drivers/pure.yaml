# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Pure Storage FlashArray over iSCSI. The image adds py-pure-client. The Secret pure has the keys token and ca.crt.
# Without hostAccess, the pod has no privileges and cannot copy data: no volumes from images, no backups, no migration.
# No array has run this sample. It passes admission, and Cinder reads its options.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: pure
  namespace: openstack
spec:
  cinderRef:
    name: cinder
  type: Driver
  image:
    repository: registry.example.org/openstack/cinder-pure
    tag: "2026.1"
  driver:
    class: cinder.volume.drivers.pure.PureISCSIDriver
    secretOptions:
      - {name: pure_api_token, secretRef: {name: pure, key: token}}
    files:
      - {name: ca.crt, secretRef: {name: pure}, option: driver_ssl_cert_path}
    egress:
      - {cidr: 192.0.2.30/32, ports: [443]}
    probe: {host: 192.0.2.30, port: 443}
    # hostAccess: {protocols: [iSCSI], backups: true}
  extraOptions:
    san_ip: 192.0.2.30
    driver_ssl_cert_verify: "true"
    pure_iscsi_cidr: 198.51.100.0/24
