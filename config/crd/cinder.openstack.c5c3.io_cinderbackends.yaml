# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: cinderbackends.cinder.openstack.c5c3.io
spec:
  group: cinder.openstack.c5c3.io
  names:
    categories:
    - openstack
    kind: CinderBackend
    listKind: CinderBackendList
    plural: cinderbackends
    singular: cinderbackend
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .spec.type
      name: Type
      type: string
    - jsonPath: .spec.cinderRef.name
      name: Cinder
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.service
      name: Service
      type: string
    - jsonPath: .status.capacity.size
      name: Size
      type: string
    - jsonPath: .status.capacity.fullPercent
      name: Full%
      type: integer
    - jsonPath: .status.reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=='Ready')].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          CinderBackend is one storage that a Cinder serves volumes from. Each is
          served by a volume service of its own, on the cluster its Cinder names.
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
          spec:
            description: spec is the storage.
            properties:
              availabilityZone:
                description: |-
                  availabilityZone is the zone of this backend and its volumes. It can change only
                  while status.namesMutable is true, but you can add it later with the value that is
                  in effect. Defaults to the option
                  backend_availability_zone in extraOptions, and otherwise to the zone of the Cinder.
                  At most 255 characters.
                maxLength: 255
                type: string
                x-kubernetes-validations:
                - message: must be one zone of letters, digits, dots, underscores
                    and hyphens, with single spaces between words
                  rule: self.matches(r'^[A-Za-z0-9._-]+( [A-Za-z0-9._-]+)*$')
              cinderRef:
                description: |-
                  cinderRef names the Cinder in this namespace that serves the backend. It
                  cannot be changed.
                properties:
                  name:
                    description: |-
                      name is the Cinder's name. You can create the Cinder later. Until then, Ready is
                      False.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: cinderRef is immutable
                  rule: self == oldSelf
              deployment:
                description: |-
                  deployment has the resources, the placement and the metadata of the pod of this
                  volume service.
                properties:
                  affinity:
                    description: affinity has the scheduling constraints of the pod.
                    properties:
                      nodeAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                preference:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                  x-kubernetes-map-type: atomic
                                weight:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - preference
                              - weight
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          requiredDuringSchedulingIgnoredDuringExecution:
                            properties:
                              nodeSelectorTerms:
                                items:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchFields:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                  type: object
                                  x-kubernetes-map-type: atomic
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - nodeSelectorTerms
                            type: object
                            x-kubernetes-map-type: atomic
                        type: object
                      podAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                podAffinityTerm:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                weight:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - podAffinityTerm
                              - weight
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          requiredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                labelSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      podAntiAffinity:
                        properties:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                podAffinityTerm:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                x-kubernetes-list-type: atomic
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                          x-kubernetes-list-type: atomic
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                      x-kubernetes-map-type: atomic
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    topologyKey:
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                weight:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - podAffinityTerm
                              - weight
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          requiredDuringSchedulingIgnoredDuringExecution:
                            items:
                              properties:
                                labelSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                    type: object
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: nodeSelector has the labels that a node must have
                      to run the pod.
                    type: object
                  podAnnotations:
                    additionalProperties:
                      type: string
                    description: |-
                      podAnnotations are added to the pods, with the same rules as podLabels. At most
                      32.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'must not have a key that the operator or Kubernetes
                        sets: app.kubernetes.io/name, /instance, /component and /managed-by,
                        pod-template-hash, job-name, controller-uid, and all of batch.kubernetes.io
                        and c5c3.io'
                      rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
                  podLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      podLabels are added to the pods. Labels of a single service or of the Jobs take
                      precedence over spec.podLabels. Keys that the operator or Kubernetes sets are
                      not allowed. At most 32.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'must not have a key that the operator or Kubernetes
                        sets: app.kubernetes.io/name, /instance, /component and /managed-by,
                        pod-template-hash, job-name, controller-uid, and all of batch.kubernetes.io
                        and c5c3.io'
                      rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
                  resources:
                    description: |-
                      resources are the container's requests and limits. CPU and memory have the same
                      defaults as in the Cinder.
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                          maxLength: 100
                          x-kubernetes-int-or-string: true
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                          maxLength: 100
                          x-kubernetes-int-or-string: true
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .limits
                      message: cpu, memory and ephemeral-storage must be numbers with
                        an optional unit, such as 500m, 512Mi or 2Gi
                      rule: '!has(self.limits) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                        !(k in self.limits) || type(self.limits[k]) == int || self.limits[k].matches(r''[eE]\PL'')
                        || isQuantity(self.limits[k]))'
                    - fieldPath: .requests
                      message: cpu, memory and ephemeral-storage must be numbers with
                        an optional unit, such as 500m, 512Mi or 2Gi
                      rule: '!has(self.requests) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                        !(k in self.requests) || type(self.requests[k]) == int ||
                        self.requests[k].matches(r''[eE]\PL'') || isQuantity(self.requests[k]))'
                  tolerations:
                    description: tolerations let the pod run on nodes with matching
                      taints.
                    items:
                      properties:
                        effect:
                          type: string
                        key:
                          type: string
                        operator:
                          type: string
                        tolerationSeconds:
                          format: int64
                          type: integer
                        value:
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              driver:
                description: |-
                  driver names any volume driver of Cinder, and what it needs. Its options are in
                  extraOptions. Required if type is Driver.
                properties:
                  class:
                    description: |-
                      class is the Python class of the driver, such as
                      cinder.volume.drivers.netapp.common.NetAppDriver. At most 256 characters.
                    maxLength: 256
                    type: string
                    x-kubernetes-validations:
                    - message: must be a Python class with its module, such as cinder.volume.drivers.nfs.NfsDriver
                      rule: self.matches(r'^[A-Za-z_]\w*(\.[A-Za-z_]\w*)+$')
                  egress:
                    description: |-
                      egress are the TCP connections that the driver needs. If the Cinder has
                      spec.networkPolicy, a NetworkPolicy allows them for this volume service. Exports
                      need no entry. At most 16.
                    items:
                      description: DriverEgress allows TCP connections to a network.
                      properties:
                        cidr:
                          description: cidr is a network with the host bits zero,
                            such as 192.0.2.10/32.
                          maxLength: 253
                          pattern: ^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$
                          type: string
                          x-kubernetes-validations:
                          - message: must be one network with its prefix length, such
                              as 192.0.2.0/24 or 2001:db8::/64
                            rule: self.matches(r'^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$')
                        ports:
                          description: ports are TCP ports. Defaults to all of them.
                            At most 16.
                          items:
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: set
                        shared:
                          description: |-
                            shared allows the connections also for the pods that copy the data of this
                            backend: the backup service, and backends that name this one in migrateTo.
                          type: boolean
                      required:
                      - cidr
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  exports:
                    description: |-
                      exports are the NFS exports that hold the volumes. The nodes mount them for this
                      service and for the backup service. The operator lists them in the file of the
                      option nfs_shares_config. At most 16.
                    items:
                      description: DriverExport is an NFS export in a list.
                      properties:
                        mountOptions:
                          description: |-
                            mountOptions are the mount options of the export, as in nfs(5). Options that
                            reach another host or directory are rejected. Defaults to
                            nfsvers=4.1,soft,timeo=30,retrans=2.
                          type: string
                        path:
                          description: |-
                            path is the exported path: absolute, in printable ASCII without spaces, and at
                            most 1024 characters.
                          maxLength: 1024
                          type: string
                          x-kubernetes-validations:
                          - message: must be an absolute path in printable ASCII without
                              white space, such as /exports/cinder
                            rule: self.matches(r'^/[!-~]*$')
                        server:
                          description: server is the NFS server's name or IP address,
                            without brackets.
                          maxLength: 253
                          type: string
                          x-kubernetes-validations:
                          - message: must be a host name or an IP address, without
                              brackets, port, path and white space
                            rule: self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')
                      required:
                      - path
                      - server
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  extraSections:
                    description: |-
                      extraSections are more sections of the configuration, such as a replication
                      target or a fabric. Only this volume service reads them. At most 8.
                    items:
                      description: DriverSection is a section of the configuration
                        of one volume service.
                      properties:
                        name:
                          description: |-
                            name is the name of the section, at most 64 characters. Of Cinder's own
                            sections, only fc-zone-manager is allowed, and DEFAULT with the options
                            zoning_mode, ssh_hosts_key_file and strict_ssh_host_key_policy.
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: must consist of letters, digits, dots, underscores
                              and hyphens, without white space
                            rule: self.matches(r'^[A-Za-z0-9._-]+$')
                        options:
                          nullable: true
                          additionalProperties:
                            type: string
                          description: |-
                            options are options by name, in the syntax of oslo.config. Credentials are
                            rejected. At most 128.
                          maxProperties: 128
                          type: object
                        secretOptions:
                          description: secretOptions are options whose values are
                            in Secrets. At most 8.
                          items:
                            description: DriverSecretOption is an option whose value
                              is in a Secret.
                            properties:
                              name:
                                description: name is the name of the option, at most
                                  256 characters.
                                maxLength: 256
                                type: string
                                x-kubernetes-validations:
                                - message: must consist of letters, digits and underscores
                                  rule: self.matches(r'^[A-Za-z0-9_]+$')
                              secretRef:
                                description: |-
                                  secretRef names the Secret with the value, which must be one line. The key
                                  defaults to the name of the option.
                                properties:
                                  key:
                                    description: key is the data key to read. See
                                      the parent field for the default.
                                    maxLength: 253
                                    pattern: ^[A-Za-z0-9._-]*$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be a key of the object: letters,
                                        digits, dots, underscores and hyphens'
                                      rule: self.matches(r'^[A-Za-z0-9._-]*$')
                                  name:
                                    description: name is the name of the object.
                                    maxLength: 253
                                    minLength: 1
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: 'must be the name of an object: lower-case
                                        letters, digits, hyphens and dots, with a
                                        letter or digit at both ends'
                                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                required:
                                - name
                                type: object
                            required:
                            - name
                            - secretRef
                            type: object
                          maxItems: 8
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - name
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  files:
                    description: files are files from Secrets, such as the CA of the
                      array. At most 16.
                    items:
                      description: DriverFile is a read-only file in the pod, with
                        the content of a key of a Secret.
                      properties:
                        directory:
                          description: |-
                            directory can be /etc/ceph, where Ceph looks for a keyring. Defaults to
                            /etc/cinder/driver-<name of the backend>.
                          enum:
                          - /etc/ceph
                          type: string
                        name:
                          description: name is the name of the file, at most 128 characters.
                          maxLength: 128
                          type: string
                          x-kubernetes-validations:
                          - message: must be a file name of letters, digits, dots,
                              underscores and hyphens, such as ca.crt
                            rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                        option:
                          description: |-
                            option is an option of the backend's section that gets the path of the file,
                            such as driver_ssl_cert_path. At most 256 characters.
                          maxLength: 256
                          type: string
                          x-kubernetes-validations:
                          - message: must consist of letters, digits and underscores
                            rule: self.matches(r'^[A-Za-z0-9_]+$')
                        secretRef:
                          description: |-
                            secretRef names the Secret with the content. The key defaults to the name of the
                            file.
                          properties:
                            key:
                              description: key is the data key to read. See the parent
                                field for the default.
                              maxLength: 253
                              pattern: ^[A-Za-z0-9._-]*$
                              type: string
                              x-kubernetes-validations:
                              - message: 'must be a key of the object: letters, digits,
                                  dots, underscores and hyphens'
                                rule: self.matches(r'^[A-Za-z0-9._-]*$')
                            name:
                              description: name is the name of the object.
                              maxLength: 253
                              minLength: 1
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                              x-kubernetes-validations:
                              - message: 'must be the name of an object: lower-case
                                  letters, digits, hyphens and dots, with a letter
                                  or digit at both ends'
                                rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          required:
                          - name
                          type: object
                        shared:
                          description: |-
                            shared gives the file also to the pods that copy the data of this backend: the
                            backup service, and backends that name this one in migrateTo. New content then
                            restarts them too.
                          type: boolean
                      required:
                      - name
                      - secretRef
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  hostAccess:
                    description: |-
                      hostAccess makes the pod root on its node. Cinder needs that to copy data over
                      iSCSI, Fibre Channel or NVMe, and for LVM. It works only in the namespaces that
                      hostAccessNamespaces of the cluster's registration lists. Defaults to no access.
                    properties:
                      backups:
                        description: |-
                          backups gives the backup service the same access, so that it can back up and
                          restore the volumes of this backend. Defaults to false.
                        type: boolean
                      hostCommands:
                        description: |-
                          hostCommands are more commands that run on the node instead of in the image, such
                          as lvcreate. At most 32.
                        items:
                          description: HostCommand is the name of a command without
                            its directory. At most 64 characters.
                          maxLength: 64
                          type: string
                          x-kubernetes-validations:
                          - message: must be the name of a command without directory
                              and arguments, such as lvcreate
                            rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                          - message: Cinder needs this command from its image; remove
                              it
                            rule: '!self.matches(r''^(sh|env|sudo|nsenter|python[0-9.]*|privsep-helper|cinder-.*)$'')'
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: set
                      hostNetwork:
                        description: |-
                          hostNetwork runs the pod in the network of its node. NetworkPolicies do not apply
                          to such a pod. Defaults to false.
                        type: boolean
                      hostPaths:
                        description: |-
                          hostPaths are more files and directories of the node, which the pod gets at the
                          same paths. They must exist. At most 16.
                        items:
                          description: HostPath is a file or a directory of the node.
                          properties:
                            path:
                              description: |-
                                path is the absolute path, at most 256 characters. It cannot be a path that the pod
                                itself needs, such as /etc/cinder.
                              maxLength: 256
                              type: string
                              x-kubernetes-validations:
                              - message: must be an absolute path without white space,
                                  without .. and without a slash at the end, such
                                  as /etc/storpool.conf
                                rule: self.matches(r'^(/[.]?[A-Za-z0-9_-][A-Za-z0-9._-]*)+$')
                              - message: the pod needs this path for itself; name
                                  only the files and directories of the driver
                                rule: '!self.matches(r''^/((etc|usr|lib|bin|sbin|var|var/lib|tmp)$|(proc|etc/cinder[^/]*|etc/rabbitmq-ca|var/lib/cinder|var/lib/openstack)(/|$))'')'
                            readOnly:
                              description: readOnly mounts the path read-only. Defaults
                                to false.
                              type: boolean
                          required:
                          - path
                          type: object
                        maxItems: 16
                        type: array
                        x-kubernetes-list-map-keys:
                        - path
                        x-kubernetes-list-type: map
                      protocols:
                        description: |-
                          protocols are the protocols over which the pod attaches volumes to its node:
                          iSCSI, FibreChannel and NVMeoF. The node needs their kernel modules and tools. At
                          most 3.
                        items:
                          description: HostProtocol is a protocol for block devices.
                          enum:
                          - iSCSI
                          - FibreChannel
                          - NVMeoF
                          type: string
                        maxItems: 3
                        type: array
                        x-kubernetes-list-type: set
                    type: object
                  probe:
                    description: |-
                      probe is an address of the array. The driver starts when the address accepts TCP
                      connections, and the pod is ready only while it does. Without a probe, the pod
                      stays ready if the array fails after the start of the driver.
                    properties:
                      host:
                        description: host is a host name or an IP address.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: must be a host name or an IP address, without brackets,
                            port, path and white space
                          rule: self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')
                      port:
                        description: port is the TCP port.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                    required:
                    - host
                    - port
                    type: object
                  secretOptions:
                    description: |-
                      secretOptions are options of the backend's section whose values are in Secrets.
                      A name may repeat, for options such as replication_device. A new value restarts
                      only this volume service. At most 32.
                    items:
                      description: DriverSecretOption is an option whose value is
                        in a Secret.
                      properties:
                        name:
                          description: name is the name of the option, at most 256
                            characters.
                          maxLength: 256
                          type: string
                          x-kubernetes-validations:
                          - message: must consist of letters, digits and underscores
                            rule: self.matches(r'^[A-Za-z0-9_]+$')
                        secretRef:
                          description: |-
                            secretRef names the Secret with the value, which must be one line. The key
                            defaults to the name of the option.
                          properties:
                            key:
                              description: key is the data key to read. See the parent
                                field for the default.
                              maxLength: 253
                              pattern: ^[A-Za-z0-9._-]*$
                              type: string
                              x-kubernetes-validations:
                              - message: 'must be a key of the object: letters, digits,
                                  dots, underscores and hyphens'
                                rule: self.matches(r'^[A-Za-z0-9._-]*$')
                            name:
                              description: name is the name of the object.
                              maxLength: 253
                              minLength: 1
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                              x-kubernetes-validations:
                              - message: 'must be the name of an object: lower-case
                                  letters, digits, hyphens and dots, with a letter
                                  or digit at both ends'
                                rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          required:
                          - name
                          type: object
                      required:
                      - name
                      - secretRef
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - class
                type: object
              extraOptions:
                nullable: true
                additionalProperties:
                  type: string
                description: |-
                  extraOptions are additional options of the backend's section by name, in the
                  syntax of oslo.config. Options that the operator sets are rejected. With type
                  Driver, so are credentials: use driver.secretOptions. At most 128.
                maxProperties: 128
                type: object
                x-kubernetes-validations:
                - message: extraOptions keys are limited to 256 characters and values
                    to 1024
                  rule: self.all(k, size(k) <= 256 && size(self[k]) <= 1024)
              image:
                description: |-
                  image is the image of this volume service, for example with the library of a
                  vendor. Its tag must start with its OpenStack release, also beside a digest. An
                  upgrade of the Cinder waits until the tag names the new release. The service
                  changes to an image only when the Cinder runs the same release. Defaults to
                  spec.image of the Cinder.
                properties:
                  digest:
                    description: |-
                      digest pins the image by content, as sha256:<64 lower-case hexadecimal
                      digits>.
                    pattern: ^sha256:[a-f0-9]{64}$
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be sha256: followed by 64 hexadecimal digits
                        in lower case'
                      rule: self.matches(r'^sha256:[a-f0-9]{64}$')
                  pullPolicy:
                    description: |-
                      pullPolicy is the image pull policy. Defaults to the operator's flag
                      --default-image-pull-policy. Without that flag, it defaults to IfNotPresent if
                      digest is set, and otherwise to Always.
                    enum:
                    - Always
                    - IfNotPresent
                    - Never
                    type: string
                  repository:
                    description: |-
                      repository is the image's repository without tag and digest, such as
                      registry.example.org/openstack/cinder.
                    minLength: 1
                    pattern: ^[a-z0-9]+([._:/-][a-z0-9]+)*$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a repository in lower case, without scheme,
                        digest and white space, such as registry.example.org/openstack/cinder
                      rule: self.matches(r'^[a-z0-9]+([._:/-][a-z0-9]+)*$')
                  tag:
                    description: |-
                      tag pins the image by tag. If the tag is an OpenStack release, it must match
                      spec.openStackRelease. A patch suffix such as 2026.1-p1 is allowed.
                    pattern: ^[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}$
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be a tag such as 2026.1: up to 128 letters, digits,
                        underscores, dots and hyphens, and no dot or hyphen at the
                        start'
                      rule: self.matches(r'^[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}$')
                required:
                - repository
                type: object
                x-kubernetes-validations:
                - fieldPath: .tag
                  message: must start with the OpenStack release of the image, such
                    as 2026.1-vendor; for an image with another tag, also set its
                    digest
                  rule: has(self.tag) && self.tag.matches(r'^\d{4}\.[12]([^0-9].*)?$')
                - message: at least one of image.tag or image.digest must be set
                  rule: has(self.tag) || has(self.digest)
                - fieldPath: .repository
                  message: must not contain a tag; set image.tag instead
                  rule: has(self.digest) || !self.repository.matches(':[^/]*$')
              imageVolumeCache:
                description: |-
                  imageVolumeCache keeps a copy of each volume that is created from an image, and
                  clones later volumes from it. It requires spec.internalTenant on the Cinder.
                properties:
                  enabled:
                    description: enabled turns the cache on.
                    type: boolean
                  maxCount:
                    description: maxCount is the maximum number of volumes in the
                      cache. Defaults to no limit.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  maxSizeGB:
                    description: maxSizeGB is the maximum size of the cache in GB.
                      Defaults to no limit.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                type: object
              migrateTo:
                description: |-
                  migrateTo names the CinderBackends of the same Cinder to which volumes of this
                  backend can be migrated or retyped. The pod of this backend then mounts their
                  NFS exports and gets their Ceph keys, and its memory defaults to 1Gi. A change
                  restarts this pod. You can also set the field while this backend is being
                  deleted. The condition Ready names each entry that cannot be used, and stays
                  True. At most 16.
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 16
                type: array
                x-kubernetes-list-type: set
              names:
                description: |-
                  names are the names under which Cinder knows this backend. Set them to take over
                  the volumes of an existing Cinder.
                properties:
                  cluster:
                    description: |-
                      cluster is the option cluster of this volume service, at most 127 characters.
                      Cinder's NFS driver does not start in a cluster. Defaults to the option in
                      spec.extraConfig of the Cinder, and otherwise to no cluster.
                    maxLength: 127
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the part of the cluster before the @, such
                        as ceph: letters, digits, dots, colons, underscores and hyphens'
                      rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._:-]*$')
                  host:
                    description: |-
                      host is the option backend_host, at most 127 characters. Defaults to the name of
                      the Cinder.
                    maxLength: 127
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the part of the host before the @, such as
                        rbd:volumes: letters, digits, dots, colons, underscores and
                        hyphens'
                      rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._:-]*$')
                  section:
                    description: |-
                      section is the section of the backend in cinder.conf, at most 63 characters.
                      Defaults to the name of the CinderBackend.
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the part of the host between the @ and the
                        #, such as Ceph_SSD: letters, digits, dots, underscores and
                        hyphens'
                      rule: self.matches(r'^[A-Za-z0-9._-]+$')
                  volumeBackendName:
                    description: |-
                      volumeBackendName is the option volume_backend_name, by which volume types select
                      the backend. Backends can share it. At most 63 characters. Defaults to the name of
                      the CinderBackend.
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, dots, colons, underscores
                        and hyphens, with single spaces between words
                      rule: self.matches(r'^[A-Za-z0-9._:-]+( [A-Za-z0-9._:-]+)*$')
                type: object
              nfs:
                description: nfs is the export that holds the volumes. Required if
                  type is NFS.
                properties:
                  additionalExports:
                    description: |-
                      additionalExports are more exports of the same backend. Cinder puts each new volume
                      on the export with the least allocated space. If you remove an export, Cinder cannot
                      find its volumes. At most 15.
                    items:
                      description: DriverExport is an NFS export in a list.
                      properties:
                        mountOptions:
                          description: |-
                            mountOptions are the mount options of the export, as in nfs(5). Options that
                            reach another host or directory are rejected. Defaults to
                            nfsvers=4.1,soft,timeo=30,retrans=2.
                          type: string
                        path:
                          description: |-
                            path is the exported path: absolute, in printable ASCII without spaces, and at
                            most 1024 characters.
                          maxLength: 1024
                          type: string
                          x-kubernetes-validations:
                          - message: must be an absolute path in printable ASCII without
                              white space, such as /exports/cinder
                            rule: self.matches(r'^/[!-~]*$')
                        server:
                          description: server is the NFS server's name or IP address,
                            without brackets.
                          maxLength: 253
                          type: string
                          x-kubernetes-validations:
                          - message: must be a host name or an IP address, without
                              brackets, port, path and white space
                            rule: self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')
                      required:
                      - path
                      - server
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-type: atomic
                  mountOptions:
                    default: nfsvers=4.1,soft,timeo=30,retrans=2
                    description: |-
                      mountOptions are the mount options of the export, as in nfs(5). Options that
                      reach another host or directory are rejected. Defaults to
                      nfsvers=4.1,soft,timeo=30,retrans=2.
                    pattern: ^[^\n\r]*$
                    type: string
                    x-kubernetes-validations:
                    - message: must be one line of options with commas between them,
                        such as nfsvers=4.1,soft
                      rule: self.matches(r'^[^\n\r]*$')
                  path:
                    description: |-
                      path is the exported path: absolute, in printable ASCII without spaces. If
                      you change it to another export, Cinder cannot find the data that is on
                      the first one.
                    pattern: ^/[!-~]*$
                    type: string
                    x-kubernetes-validations:
                    - message: must be an absolute path in printable ASCII without
                        white space, such as /exports/cinder
                      rule: self.matches(r'^/[!-~]*$')
                  server:
                    description: server is the NFS server's name or IP address, without
                      brackets.
                    minLength: 1
                    pattern: ^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a host name or an IP address, without brackets,
                        port, path and white space
                      rule: self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')
                  snapshots:
                    description: |-
                      snapshots allows snapshots of the volumes. While a volume has a snapshot, a backup
                      needs space for a temporary copy, and no backup can be restored into the volume. Once
                      set, it cannot be switched off. Defaults to false.
                    type: boolean
                required:
                - path
                - server
                type: object
              rbd:
                description: rbd is the Ceph pool that holds the volumes. Required
                  if type is RBD.
                properties:
                  clientOptions:
                    nullable: true
                    additionalProperties:
                      description: CephOptionValue is the value of an option in ceph.conf,
                        at most 255 characters.
                      maxLength: 255
                      type: string
                      x-kubernetes-validations:
                      - message: must consist of letters, digits, spaces and the characters
                          -._:/,+=
                        rule: self.matches(r'^[-A-Za-z0-9._:/,+= ]+$')
                    description: |-
                      clientOptions are at most 32 options for the ceph.conf of the service, such as
                      rbd_default_data_pool for a pool with erasure coding. A name begins with rbd,
                      rados, objecter, client, ms, crush or debug. Hypervisors do not get them.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: names must be options of a Ceph client that begin with
                        rbd, rados, objecter, client, ms, crush or debug, such as
                        rbd_default_data_pool
                      rule: self.all(k, k.matches(r'^(rbd|rados|objecter|client|ms|crush|debug)([
                        _][a-z0-9]+)+$'))
                  clusterName:
                    default: ceph
                    description: |-
                      clusterName is the Ceph cluster's name, at most 63 characters. The files
                      under /etc/ceph are named after it. Defaults to ceph.
                    maxLength: 63
                    pattern: ^[A-Za-z0-9_-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, underscores and hyphens,
                        such as ceph
                      rule: self.matches(r'^[A-Za-z0-9_-]+$')
                  keySecretRef:
                    description: |-
                      keySecretRef names the Secret that holds the user's key under userKey, as
                      "ceph auth get-key" prints it. The Secret must be in this namespace, on the
                      cluster where the pods run.
                    properties:
                      name:
                        description: name is the Secret's name.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                        x-kubernetes-validations:
                        - message: 'must be the name of an object: lower-case letters,
                            digits, hyphens and dots, with a letter or digit at both
                            ends'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - name
                    type: object
                  monitors:
                    description: |-
                      monitors are the addresses of the cluster's monitors, each a host name or an
                      IP address with an optional :port, such as "[2001:db8::1]:3300". A bare address is tried on port 3300
                      and then on port 6789. If none has a host name, you can also write them as Ceph
                      prints them, such as "[v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0]". At most 16.
                    items:
                      description: |-
                        CephHost is a monitor's address: a host name or an IP address with an
                        optional :port, or an address as "ceph mon dump" prints it.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be one monitor, so give each monitor its own
                          list entry: a host name or an IP address with an optional
                          port, such as [2001:db8::1]:3300, or an address as Ceph
                          prints it, such as [v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0];
                          brackets need quotes'
                        rule: self.matches(r'^(([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*|(v[12]:)?([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?|\[v[12]:([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?(,v[12]:([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?)?\])$')
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  networks:
                    description: |-
                      networks are the CIDRs of the monitors and the OSDs, with the host bits
                      zero. The NetworkPolicy allows egress to them. They are required even
                      without a NetworkPolicy, so that you can add one later. At most 16.
                    items:
                      description: |-
                        CIDR is an IPv4 or IPv6 network in its canonical form, such as 10.244.0.0/16 or
                        2001:db8::/64.
                      maxLength: 253
                      pattern: ^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$
                      type: string
                      x-kubernetes-validations:
                      - message: must be one network with its prefix length, such
                          as 192.0.2.0/24 or 2001:db8::/64
                        rule: self.matches(r'^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$')
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  pool:
                    description: pool is the name of the pool, at most 64 characters.
                    maxLength: 64
                    minLength: 1
                    pattern: ^[A-Za-z0-9._-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, dots, underscores
                        and hyphens, without white space
                      rule: self.matches(r'^[A-Za-z0-9._-]+$')
                  secretUUID:
                    description: |-
                      secretUUID is the UUID of the libvirt secret that holds the user's key on the
                      hypervisors. By default, the option rbd_secret_uuid is not set.
                    pattern: ^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a UUID with its four hyphens, such as 457eb676-33da-42ec-9a8c-9293d545c337
                      rule: self.matches(r'^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$')
                  user:
                    description: |-
                      user is the cephx user without its "client." prefix, such as cinder, at most
                      64 characters.
                    maxLength: 64
                    minLength: 1
                    pattern: ^[A-Za-z0-9._-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, dots, underscores
                        and hyphens, without white space
                      rule: self.matches(r'^[A-Za-z0-9._-]+$')
                    - message: user must not carry the client. prefix
                      rule: '!self.startsWith(''client.'')'
                required:
                - keySecretRef
                - monitors
                - networks
                - pool
                - user
                type: object
              replicas:
                description: |-
                  replicas is the number of pods of this volume service, from 1 to 5. Several pods need
                  spec.coordination of the Cinder, and a driver that supports active/active, such as
                  that of Ceph. Otherwise one pod runs, and the Cinder is not Ready. Defaults to 1.
                format: int32
                maximum: 5
                minimum: 1
                type: integer
              type:
                description: type is NFS, RBD, or Driver for any other driver of Cinder.
                  It cannot be changed.
                enum:
                - NFS
                - RBD
                - Driver
                type: string
                x-kubernetes-validations:
                - message: type is immutable
                  rule: self == oldSelf
            required:
            - cinderRef
            - type
            type: object
            x-kubernetes-validations:
            - message: 'exactly the block that matches type must be set: nfs for NFS,
                rbd for RBD, driver for Driver'
              rule: (self.type == 'NFS') == has(self.nfs) && (self.type == 'RBD')
                == has(self.rbd) && (self.type == 'Driver') == has(self.driver)
            - fieldPath: .availabilityZone
              message: differs from backend_availability_zone in extraOptions; remove
                that option
              rule: '!has(self.availabilityZone) || self.?extraOptions.?backend_availability_zone.orValue(self.availabilityZone)
                in [self.availabilityZone]'
            - fieldPath: .names.cluster
              message: Cinder's NFS driver does not start in a cluster; remove this
                field
              rule: self.type != 'NFS' || !self.?names.?cluster.hasValue()
            - fieldPath: .nfs.snapshots
              message: cannot be switched off, because Cinder could not delete the
                existing snapshots
              rule: '!oldSelf.?nfs.?snapshots.orValue(false) || self.?nfs.?snapshots.orValue(false)'
            - fieldPath: .replicas
              message: must be 1, because Cinder's NFS driver does not support active/active
              rule: self.type != 'NFS' || self.?replicas.orValue(1) == 1
          status:
            default:
              observedGeneration: -1
            description: status is the state of the backend.
            properties:
              capacity:
                description: capacity is the capacity of the storage, if it is known.
                properties:
                  fullPercent:
                    description: |-
                      fullPercent is the higher of two shares: the used space of the size, and the
                      provisioned space of the limit that over-subscription allows.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  size:
                    description: size is the size of the storage.
                    maxLength: 100
                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                    type: string
                type: object
              conditions:
                description: |-
                  conditions are CredentialsReady, ConfigProjected and Ready. Ready is True if
                  the other two are.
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
              namesMutable:
                description: |-
                  namesMutable is true while the Cinder waits for the first start of a takeover. Until
                  then, you can change names and availabilityZone.
                type: boolean
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  this status describes.
                format: int64
                type: integer
              reason:
                description: |-
                  reason is the reason of the first condition that is not True, in the order of
                  their dependencies. It is empty while Ready is True.
                type: string
              service:
                description: |-
                  service is the state of the volume service, as in status.services of the
                  Cinder. It is empty while the Cinder has no such service.
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.names.host
          message: cannot be changed, because the volumes belong to it; without the
            field, the name of the Cinder is in effect
          rule: oldSelf.?status.?namesMutable.orValue(false) || self.spec.?names.?host.orValue(oldSelf.spec.cinderRef.name)
            in [oldSelf.spec.?names.?host.orValue(oldSelf.spec.cinderRef.name)]
        - fieldPath: .spec.names.cluster
          message: cannot be changed or removed, because the volumes belong to it
          rule: oldSelf.?status.?namesMutable.orValue(false) || !oldSelf.spec.?names.?cluster.hasValue()
            || self.spec.?names.?cluster in [oldSelf.spec.?names.?cluster]
        - fieldPath: .spec.availabilityZone
          message: cannot be changed or removed, because the volumes keep their zone
          rule: oldSelf.?status.?namesMutable.orValue(false) || !oldSelf.spec.?availabilityZone.hasValue()
            || self.spec.?availabilityZone in [oldSelf.spec.?availabilityZone]
        - fieldPath: .spec.availabilityZone
          message: can be added only with the value that backend_availability_zone
            in extraOptions has had
          rule: oldSelf.?status.?namesMutable.orValue(false) || !has(self.spec.availabilityZone)
            || oldSelf.spec.?extraOptions.?backend_availability_zone.orValue(self.spec.availabilityZone)
            in [self.spec.availabilityZone]
        - fieldPath: .spec.names.section
          message: cannot be changed, because the volumes belong to it; without the
            field, the name of the CinderBackend is in effect
          rule: oldSelf.?status.?namesMutable.orValue(false) || self.spec.?names.?section.orValue(self.metadata.name)
            in [oldSelf.spec.?names.?section.orValue(self.metadata.name)]
        - fieldPath: .spec.names.volumeBackendName
          message: cannot be changed, because volume types and pools use it; without
            the field, the name of the CinderBackend is in effect
          rule: oldSelf.?status.?namesMutable.orValue(false) || self.spec.?names.?volumeBackendName.orValue(self.metadata.name)
            in [oldSelf.spec.?names.?volumeBackendName.orValue(self.metadata.name)]
    served: true
    storage: true
    subresources:
      status: {}
