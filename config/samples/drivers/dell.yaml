# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Dell PowerStore over iSCSI. The Secret powerstore has the keys login, password and ca.crt.
# Without hostAccess, the pod has no privileges and cannot copy data: no volumes from images, no backups, no migration.
# No array has run this sample. It passes admission, and Cinder reads its options.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: powerstore
  namespace: openstack
spec:
  cinderRef:
    name: cinder
  type: Driver
  driver:
    class: cinder.volume.drivers.dell_emc.powerstore.driver.PowerStoreDriver
    secretOptions:
      - {name: san_login, secretRef: {name: powerstore, key: login}}
      - {name: san_password, secretRef: {name: powerstore, key: password}}
    files:
      - {name: ca.crt, secretRef: {name: powerstore}, option: driver_ssl_cert_path}
    egress:
      - {cidr: 192.0.2.40/32, ports: [443]}
    probe: {host: 192.0.2.40, port: 443}
    # hostAccess: {protocols: [iSCSI], backups: true}
  extraOptions:
    san_ip: 192.0.2.40
    driver_ssl_cert_verify: "true"
    storage_protocol: iSCSI
