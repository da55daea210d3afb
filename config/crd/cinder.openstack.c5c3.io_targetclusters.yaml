# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: targetclusters.cinder.openstack.c5c3.io
spec:
  group: cinder.openstack.c5c3.io
  names:
    categories:
    - openstack
    kind: TargetCluster
    listKind: TargetClusterList
    plural: targetclusters
    singular: targetcluster
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .status.source
      name: Source
      type: string
    - jsonPath: .status.kubernetesVersion
      name: Version
      type: string
    - jsonPath: .status.cinders
      name: Cinders
      type: integer
    - jsonPath: .status.conditions[?(@.type=='Ready')].reason
      name: Reason
      type: string
    - jsonPath: .status.admits
      name: Admits
      type: string
    - jsonPath: .status.server
      name: Server
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          TargetCluster shows the state of a registered cluster. The operator creates
          one for each registration, and creates it again if it is deleted. You cannot
          register a cluster by creating one.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          status:
            description: status is the observed state of the cluster.
            properties:
              admits:
                description: |-
                  admits summarizes the allowed hub namespaces for kubectl get: "*" means all,
                  "(none)" means none, and a long list ends in "+ N more...". The flag
                  --require-allowed-namespaces is taken into account. Empty means that the
                  registration is refused.
                type: string
              allowedNamespaces:
                description: |-
                  allowedNamespaces are the hub namespaces whose Cinders may use the cluster. "*"
                  means all. If the registration does not set them, the list is empty, and only
                  Cinders that have children on the cluster may use it. With
                  --require-allowed-namespaces=false, all namespaces are allowed then.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              allowedTargetNamespaces:
                description: |-
                  allowedTargetNamespaces are the allowed values of a Cinder's spec.targetNamespace:
                  HUB=TARGET for one hub namespace, or TARGET for all admitted ones. Empty means none.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              capabilities:
                description: |-
                  capabilities are the optional APIs that the cluster serves. The field is not set
                  until the operator has connected.
                properties:
                  externalSecrets:
                    description: |-
                      externalSecrets is true when the resources of the External Secrets Operator
                      are served.
                    type: boolean
                  gatewayAPI:
                    description: gatewayAPI is true when HTTPRoutes of the Gateway
                      API are served.
                    type: boolean
                  mariadb:
                    description: mariadb is true when the resources of mariadb-operator
                      are served.
                    type: boolean
                  rabbitmq:
                    description: rabbitmq is true when RabbitmqClusters are served.
                    type: boolean
                  verticalPodAutoscaler:
                    description: verticalPodAutoscaler is true when VerticalPodAutoscalers
                      are served.
                    type: boolean
                type: object
              cinders:
                description: cinders is the number of Cinders that refer to the cluster.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              conditions:
                description: |-
                  conditions are Accepted (the registration is usable), Connected (the API server
                  responds), Permitted (the account has all required permissions) and Ready. Ready
                  is True while Accepted and Connected are True.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              credential:
                description: |-
                  credential describes how the operator authenticates. The field is not set if the
                  registration is refused.
                properties:
                  administrator:
                    description: |-
                      administrator is true if the cluster allows the operator every verb on every
                      resource. The field is not set until the operator has checked this.
                    type: boolean
                  audience:
                    description: |-
                      audience is the audience of the hub tokens, which the cluster must accept. It
                      follows from the name, the server and the CA of the registration.
                    type: string
                  authentication:
                    description: |-
                      authentication is Kubeconfig for a stored token or client certificate, and HubToken
                      for short-lived tokens of the hub. Impersonation means that the operator uses the
                      stored credential only to act as the user c5c3.io:cinder-operator.
                    enum:
                    - Kubeconfig
                    - HubToken
                    - Impersonation
                    type: string
                  expirationTime:
                    description: expirationTime is the time at which the stored credential
                      expires, if it names one.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  neverExpires:
                    description: neverExpires is true for a stored JSON Web Token
                      without an expiration time.
                    type: boolean
                type: object
              hostAccessNamespaces:
                description: |-
                  hostAccessNamespaces are the hub namespaces whose CinderBackends may use
                  spec.driver.hostAccess, and so become root on the nodes. Empty means none.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              kubernetesVersion:
                description: kubernetesVersion is the version of the API server.
                type: string
              missingPermissions:
                description: |-
                  missingPermissions are the permissions that the operator needs and the
                  registered account lacks.
                items:
                  description: MissingPermission is one permission that an account
                    lacks.
                  properties:
                    group:
                      description: group is the API group. Empty is the core group.
                      type: string
                    namespace:
                      description: |-
                        namespace is the namespace in which the permission is missing. It is empty for
                        all namespaces, and for a cluster-scoped resource.
                      type: string
                    resource:
                      description: |-
                        resource is the resource in the plural, with an optional subresource, such as
                        services/proxy.
                      type: string
                    verb:
                      description: verb is the verb, such as patch.
                      type: string
                  required:
                  - resource
                  - verb
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              namespaces:
                description: |-
                  namespaces are the namespaces on the cluster that the operator is limited
                  to. Empty means all.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              server:
                description: server is the API server's scheme, host and port.
                type: string
              source:
                description: |-
                  source is the kind of object that registers the cluster: a kubeconfig Secret, or
                  a Cluster of Cluster API.
                enum:
                - Secret
                - ClusterAPI
                type: string
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
