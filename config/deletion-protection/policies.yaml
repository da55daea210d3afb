# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Enforces spec.deletionProtection of each Cinder. The expressions use oldObject, because the request for a whole
# collection has no name. An object that is already being deleted passes: the garbage collector deletes it once more.
#
# The parameters of the first two policies are the Cinders of the namespace. The API server checks each of them, so a
# backend is protected from its creation, and no controller has to mark it.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-protect-backends
spec:
  # The API server may need 30 s to find the kind Cinder after its own start, or after the CRD was created. With Ignore,
  # no backend would be protected in that time.
  failurePolicy: Fail
  paramKind:
    apiVersion: cinder.openstack.c5c3.io/v1alpha1
    kind: Cinder
  matchConstraints:
    resourceRules:
    - apiGroups: [cinder.openstack.c5c3.io]
      apiVersions: [v1alpha1]
      operations: [DELETE]
      resources: [cinderbackends, cinderbackupbackends]
  validations:
  - expression: >-
      has(oldObject.metadata.deletionTimestamp) || oldObject.spec.cinderRef.name != params.metadata.name
      || !params.spec.?deletionProtection.orValue(false)
    reason: Forbidden
    messageExpression: >-
      oldObject.kind + ' ' + request.namespace + '/' + oldObject.metadata.name + ' is protected by its Cinder ' + params.metadata.name
      + '. To delete it, first set spec.deletionProtection of that Cinder to false.'
    message: The backend is protected by its Cinder. To delete it, first set spec.deletionProtection of that Cinder to false.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-protect-backends
spec:
  policyName: cinder-operator-protect-backends
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
# Kubernetes cannot undo the deletion of a namespace. The Cinder would stay, but lose all that it has in that namespace,
# including a managed database.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-protect-namespaces
spec:
  # With Fail, nobody could delete any namespace of a hub that lacks the kind Cinder.
  failurePolicy: Ignore
  paramKind:
    apiVersion: cinder.openstack.c5c3.io/v1alpha1
    kind: Cinder
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [DELETE]
      resources: [namespaces]
  validations:
  - expression: has(oldObject.metadata.deletionTimestamp) || !params.spec.?deletionProtection.orValue(false)
    reason: Forbidden
    messageExpression: >-
      'Namespace ' + oldObject.metadata.name + ' is protected by its Cinder ' + params.metadata.name
      + '. To delete it, first set spec.deletionProtection of that Cinder to false.'
    message: The namespace is protected by a Cinder in it. To delete it, first set spec.deletionProtection of that Cinder to false.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-protect-namespaces
spec:
  policyName: cinder-operator-protect-namespaces
  validationActions: [Deny]
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
# The schema refuses a volume type with "access:" or "encryption:" without a value. But kubectl apply drops such a key before
# the schema sees it, and the type would be public or unencrypted. Only kubectl's copy of the manifest still has the key.
# The same holds for "tls:" and "networkPolicy:", which only this policy refuses.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-protect-types
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [cinder.openstack.c5c3.io]
      apiVersions: [v1alpha1]
      operations: [CREATE, UPDATE]
      resources: [cinders]
  variables:
  - name: manifest
    expression: object.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('')
  # A stored manifest must not block other updates, such as the removal of a finalizer.
  - name: stored
    expression: >-
      oldObject == null ? '' : oldObject.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('')
  validations:
  - expression: >-
      variables.manifest == variables.stored || !variables.manifest.matches('[{,]"(access|encryption)":null')
    message: 'spec.volumeTypes: an entry has access or encryption without a value; write {} for a private or an encrypted type, or remove the key'
  - expression: >-
      variables.manifest == variables.stored || !variables.manifest.matches('[{,]"(tls|caBundleSecretRef|networkPolicy|dbBackup|successor)":null')
    message: 'spec: tls, caBundleSecretRef, networkPolicy, dbBackup or successor has no value, which switches it off; give it its fields, or remove the key'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-protect-types
spec:
  policyName: cinder-operator-protect-types
  validationActions: [Deny]
---
# Kubernetes orphans only the children on the hub, and it may do so before the operator sees the deletion. The operator
# would then delete the children that the user wanted to keep.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-protect-children
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [cinder.openstack.c5c3.io]
      apiVersions: [v1alpha1]
      operations: [DELETE]
      resources: [cinders]
  matchConditions:
  - name: orphans
    expression: request.?options.?propagationPolicy.orValue('') == 'Orphan' || request.?options.?orphanDependents.orValue(false)
  - name: unprotected
    expression: "!oldObject.spec.?deletionProtection.orValue(false)"
  validations:
  - expression: has(oldObject.spec.successor) || has(oldObject.metadata.deletionTimestamp)
    reason: Forbidden
    messageExpression: >-
      'Cinder ' + request.namespace + '/' + oldObject.metadata.name
      + ' cannot be deleted with --cascade=orphan: the operator would still delete its pods. To keep them on a target cluster, first set spec.successor.'
    message: The operator would delete the pods of this Cinder despite --cascade=orphan. To keep them on a target cluster, first set spec.successor.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-protect-children
spec:
  policyName: cinder-operator-protect-children
  validationActions: [Deny]
---
# The operator probes this policy, so it comes last. It has no parameters, and therefore waits for no cache.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-protect-cinders
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [cinder.openstack.c5c3.io]
      apiVersions: [v1alpha1]
      operations: [DELETE, UPDATE]
      resources: [cinders]
  matchConditions:
  - name: protected
    expression: oldObject.spec.?deletionProtection.orValue(false) && !has(oldObject.metadata.deletionTimestamp)
  validations:
  - expression: request.operation != 'DELETE'
    reason: Forbidden
    messageExpression: >-
      'Cinder ' + request.namespace + '/' + oldObject.metadata.name
      + ' is protected. To delete it, first set its spec.deletionProtection to false.'
    message: The Cinder is protected. To delete it, first set its spec.deletionProtection to false.
  # The probe of controllers/cinder/deletion_protection.go. Nothing else refuses an empty patch with this reason.
  - expression: request.?options.?fieldManager.orValue('') != 'deletion-protection-probe'
    reason: RequestEntityTooLarge
    message: This is the expected response to the operator's probe of the deletion protection.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-protect-cinders
spec:
  policyName: cinder-operator-protect-cinders
  validationActions: [Deny]
