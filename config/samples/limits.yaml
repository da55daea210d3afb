# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# What the Cinders of each namespace may name, for the policy in config/policies. A space or the end of the line
# ends an entry; * permits everything.
apiVersion: v1
kind: ConfigMap
metadata:
  name: cinder-operator-limits
  namespace: c5c3-system
data:
  contact: the storage team
  # For every namespace that has no list of its own.
  images: registry.example.org/openstack
  priorityClasses: standard
  nfsExports: |
    nfs.example.org:/volumes
    nfs.example.org:/backups
  cephMonitors: ceph-mon-a.example.org ceph-mon-b.example.org
  cephNetworks: 10.20.0.0/16
  # Networks, and namespaces by name. Each Cinder then needs spec.networkPolicy.
  egress: 10.0.0.0/8 fd00::/8 monitoring
  # Host names of gateways, with or without a path.
  hostnames: "*.storage.example.org api.example.org/volume"
  # Each of the following lists permits nothing if it is left out.
  serviceAccounts: cinder
  userAndGroupIDs: Fixed
  supplementalGroups: "165"
  # Keys with any value, keys with one value, and all keys with a prefix.
  podLabels: team sidecar.istio.io/inject=false
  podAnnotations: monitoring.example.org/*
  serviceAnnotations: service.beta.openshift.io/serving-cert-secret-name=cinder-api-tls
  # ClusterIP is always permitted. The other type is LoadBalancer.
  serviceTypes: ClusterIP
  storageClasses: scratch
  driverClasses: cinder.volume.drivers.netapp.common.NetAppDriver
  # Only "*" permits spec.driver.hostAccess.
  hostAccess: ""
  # For the namespace openstack.
  openstack.images: registry.example.org/openstack registry.example.org/testing
  openstack.nfsExports: "*"
