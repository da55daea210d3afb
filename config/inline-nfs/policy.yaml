# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# With an inline volume of csi-driver-nfs, any pod could mount the exports of a Cinder. This policy is for a cluster where
# Cinders may run in any namespace, so it looks at who adds the volume. A controller that creates workloads for its users
# passes it. If you know the namespaces, config/target-access has a stricter policy.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-inline-nfs-writers
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    # The volumes of a pod cannot change.
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods]
    - apiGroups: ["", apps, batch]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [replicationcontrollers, deployments, replicasets, statefulsets, daemonsets, jobs, cronjobs]
  variables:
  # The inline NFS volumes after and before the request.
  - name: volumes
    expression: >-
      [dyn(object), dyn(oldObject)].map(o, o == null ? dyn({}) : o.spec)
      .map(spec, spec.?jobTemplate.?spec.orValue(spec))
      .map(spec, spec.?template.?spec.orValue(spec))
      .map(spec, spec.?volumes.orValue([]).filter(v, has(v.csi) && v.csi.driver == 'nfs.csi.k8s.io').map(v, v.csi))
  # Such a user could also create the workload in the namespace of a Cinder.
  - name: writesEverywhere
    expression: authorizer.group(request.resource.group).resource(request.resource.resource).check('create').allowed()
  # An operator whose account is limited to some namespaces. Unlike a reader of the cluster, it may read only this CSIDriver.
  - name: isOperator
    expression: >-
      authorizer.group('storage.k8s.io').resource('csidrivers').name('nfs.csi.k8s.io').check('get').allowed()
      && !authorizer.group('storage.k8s.io').resource('csidrivers').check('get').allowed()
  # Such a user could also attach the export to a Cinder. The second right is that of an operator for one namespace.
  # A role with wildcards has both, even on a cluster without Cinders, so it does not count.
  - name: managesBackends
    expression: >-
      authorizer.group('cinder.openstack.c5c3.io').resource('cinderbackends').namespace(request.namespace).check('create').allowed()
      != authorizer.group('cinder.openstack.c5c3.io').resource('cinderbackends').subresource('status').namespace(request.namespace).check('patch').allowed()
  validations:
  - expression: variables.volumes[0].all(v, v in variables.volumes[1]) || variables.writesEverywhere || variables.isOperator || variables.managesBackends
    reason: Forbidden
    message: >-
      Inline volumes of nfs.csi.k8s.io are reserved for Cinder. Use a PersistentVolumeClaim, or ask an administrator of this
      cluster to add the volume.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-inline-nfs-writers
spec:
  policyName: cinder-operator-inline-nfs-writers
  validationActions: [Deny]
