# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Warns of a key that the operator does not read in a registration. A misspelled list has no effect.
# The policy refuses nothing.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-registrations
spec:
  failurePolicy: Ignore
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: c5c3-clusters
    objectSelector:
      matchLabels:
        sigs.k8s.io/multicluster-runtime-kubeconfig: "true"
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [secrets]
  variables:
  - name: known
    expression: "['kubeconfig', 'namespaces', 'allowedNamespaces', 'allowedTargetNamespaces', 'hostAccessNamespaces', 'apiServerCIDRs']"
  - name: unknown
    expression: "has(object.data) ? object.data.filter(key, !(key in variables.known)) : []"
  validations:
  - expression: size(variables.unknown) == 0
    messageExpression: >-
      'cinder-operator ignores the keys ' + variables.unknown.join(', ') + '. Correct or remove them. It reads only '
      + variables.known.join(', ') + '.'
    message: cinder-operator ignores some keys of this registration. Correct or remove them.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-registrations
spec:
  policyName: cinder-operator-registrations
  validationActions: [Warn]
