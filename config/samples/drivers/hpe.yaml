# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# HPE 3PAR, Primera or Alletra over Fibre Channel, with zoning. The image adds python-3parclient. The Secret hpe has
# the keys login and password, and the Secret fabric-a has the key password.
# Without hostAccess, the pod has no privileges and cannot copy data: no volumes from images, no backups, no migration.
# No array has run this sample. It passes admission, and Cinder reads its options.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: hpe
  namespace: openstack
spec:
  cinderRef:
    name: cinder
  type: Driver
  image:
    repository: registry.example.org/openstack/cinder-hpe
    tag: "2026.1"
  driver:
    class: cinder.volume.drivers.hpe.hpe_3par_fc.HPE3PARFCDriver
    secretOptions:
      - {name: hpe3par_username, secretRef: {name: hpe, key: login}}
      - {name: hpe3par_password, secretRef: {name: hpe, key: password}}
      - {name: san_login, secretRef: {name: hpe, key: login}}
      - {name: san_password, secretRef: {name: hpe, key: password}}
    extraSections:
      - name: DEFAULT
        options: {zoning_mode: fabric}
      - name: fc-zone-manager
        options: {fc_fabric_names: fabric-a}
      - name: fabric-a
        options: {fc_fabric_address: 192.0.2.51, fc_fabric_user: cinder, fc_southbound_protocol: REST_HTTPS}
        secretOptions:
          - {name: fc_fabric_password, secretRef: {name: fabric-a, key: password}}
    egress:
      - {cidr: 192.0.2.50/32, ports: [22, 8080]}
      - {cidr: 192.0.2.51/32, ports: [443]}
    probe: {host: 192.0.2.50, port: 8080}
    # hostAccess: {protocols: [FibreChannel], backups: true}
  extraOptions:
    hpe3par_api_url: https://192.0.2.50:8080/api/v1
    hpe3par_cpg: openstack
    san_ip: 192.0.2.50
