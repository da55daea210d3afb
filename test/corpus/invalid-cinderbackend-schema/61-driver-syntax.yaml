# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.class: must be a Python class with its module
# expect: spec.driver.secretOptions[0].name: must consist of letters, digits and underscores
# expect: spec.driver.secretOptions[0].secretRef.name: should match '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
# expect: spec.driver.secretOptions[0].secretRef.name: must be the name of an object
# expect: spec.driver.secretOptions[0].secretRef.key: should match '^[A-Za-z0-9._-]*$'
# expect: spec.driver.secretOptions[0].secretRef.key: must be a key of the object
# expect: spec.driver.files[0].name: must be a file name
# expect: spec.driver.files[0].option: must consist of letters, digits and underscores
# expect: spec.driver.extraSections[0].name: must consist of letters, digits, dots
# expect: spec.driver.exports[0].server: must be a host name
# expect: spec.driver.exports[0].path: must be an absolute path
# expect: spec.driver.egress[0].cidr: should match '^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$'
# expect: spec.driver.egress[0].cidr: must be one network
# expect: spec.driver.probe.host: must be a host name
# valid: {"spec": {"driver": {"class": "cinder.volume.drivers.netapp.common.NetAppDriver", "secretOptions": null, "files": null, "extraSections": null, "exports": null, "egress": null, "probe": null}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: "cinder"
  type: "Driver"
  driver:
    class: "NfsDriver"
    secretOptions:
      - {"name": "san-password", "secretRef": {"name": "Array", "key": "a/b"}}
    files:
      - {"name": "../ca.crt", "option": "a b", "secretRef": {"name": "array"}}
    extraSections:
      - {"name": "[a]"}
    exports:
      - {"server": "nfs:2049", "path": "volumes"}
    egress:
      - {"cidr": "192.0.2.1"}
    probe:
      host: "https://array"
      port: 443
