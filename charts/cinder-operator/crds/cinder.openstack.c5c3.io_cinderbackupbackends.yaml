# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: cinderbackupbackends.cinder.openstack.c5c3.io
spec:
  group: cinder.openstack.c5c3.io
  names:
    categories:
    - openstack
    kind: CinderBackupBackend
    listKind: CinderBackupBackendList
    plural: cinderbackupbackends
    singular: cinderbackupbackend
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
          CinderBackupBackend is where a Cinder writes volume backups to: an NFS export,
          a Ceph pool, an S3 bucket or a Swift container. Each has its own backup service.
          A Cinder can have one for each availability zone, and one without a zone.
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
            description: spec is the backup target.
            properties:
              additionalBackends:
                description: |-
                  additionalBackends are CinderBackends of other zones that this target can back
                  up and restore into. Its pod gets their keys and mounts. It needs
                  availabilityZone. At most 64.
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: set
              availabilityZone:
                description: |-
                  availabilityZone is the zone whose volumes are backed up here. A Cinder has at
                  most one target for each zone, and one without a zone for all other zones. It
                  cannot be changed. At most 255 characters.
                maxLength: 255
                type: string
                x-kubernetes-validations:
                - message: must be one zone of letters, digits, dots, underscores
                    and hyphens, with single spaces between words
                  rule: self.matches(r'^[A-Za-z0-9._-]+( [A-Za-z0-9._-]+)*$')
              cinderRef:
                description: |-
                  cinderRef names the Cinder in this namespace that writes its backups here. It
                  cannot be changed, because another Cinder could not read the backups.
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
              compression:
                default: zlib
                description: |-
                  compression is the algorithm that compresses each chunk. With none, a backup
                  needs less CPU and more space. Type RBD ignores it. Defaults to zlib.
                enum:
                - none
                - zlib
                - bz2
                - zstd
                type: string
              deployment:
                description: |-
                  deployment has the resources, the placement and the metadata of the pod of this
                  backup service. Use it to run the pod on the nodes of its zone.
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
              extraOptions:
                nullable: true
                additionalProperties:
                  type: string
                description: |-
                  extraOptions are additional options of the backup section by name, in the
                  syntax of oslo.config. Options that the operator sets are rejected. At most 32.
                maxProperties: 32
                type: object
                x-kubernetes-validations:
                - message: extraOptions keys are limited to 256 characters and values
                    to 1024
                  rule: self.all(k, size(k) <= 256 && size(self[k]) <= 1024)
              fileSize:
                default: 52428800
                description: |-
                  fileSize is the size of one backup chunk in bytes, a multiple of 32768 and at
                  least 1048576. Larger chunks need more memory. Type RBD ignores it. Defaults
                  to 52428800.
                format: int64
                minimum: 1048576
                multipleOf: 32768
                type: integer
              nfs:
                description: nfs is the export that holds the backups. Required if
                  type is NFS.
                properties:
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
                required:
                - path
                - server
                type: object
              rbd:
                description: rbd is the Ceph pool that holds the backups. Required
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
              s3:
                description: s3 is the bucket that holds the backups. Required if
                  type is S3.
                properties:
                  bucket:
                    description: |-
                      bucket is the bucket for new backups. The backup service creates it if it
                      does not exist. Existing backups stay in their bucket.
                    maxLength: 253
                    pattern: ^[A-Za-z0-9._-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, dots, underscores
                        and hyphens, without white space
                      rule: self.matches(r'^[A-Za-z0-9._-]+$')
                  caBundleSecretRef:
                    description: |-
                      caBundleSecretRef names a Secret with the certificate authorities of the
                      server in PEM format. The key defaults to ca.crt. By default the backup
                      service trusts the authorities of its image.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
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
                        - message: 'must be the name of an object: lower-case letters,
                            digits, hyphens and dots, with a letter or digit at both
                            ends'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - name
                    type: object
                  credentialsSecretRef:
                    description: |-
                      credentialsSecretRef names the Secret with the keys accessKey and secretKey.
                      The Secret must be in this namespace, on the cluster where the pods run.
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
                  endpoint:
                    description: |-
                      endpoint is the URL of the S3 server without the bucket, such as
                      https://s3.example.org. If you change it to another server, Cinder cannot
                      find the existing backups.
                    maxLength: 253
                    pattern: ^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$
                    type: string
                    x-kubernetes-validations:
                    - message: must be http:// or https://, a host name or an IP address,
                        and an optional port and path, such as https://storage.example.org:8443
                      rule: self.matches(r'^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$')
                  region:
                    description: region is the region for which requests are signed.
                      Defaults to us-east-1.
                    maxLength: 253
                    pattern: ^[A-Za-z0-9._-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, dots, underscores
                        and hyphens, without white space
                      rule: self.matches(r'^[A-Za-z0-9._-]+$')
                required:
                - bucket
                - credentialsSecretRef
                - endpoint
                type: object
              swift:
                description: swift is the container that holds the backups. Required
                  if type is Swift.
                properties:
                  authURL:
                    description: authURL is the URL of Keystone, such as https://keystone.example.org/v3.
                    maxLength: 253
                    pattern: ^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$
                    type: string
                    x-kubernetes-validations:
                    - message: must be http:// or https://, a host name or an IP address,
                        and an optional port and path, such as https://storage.example.org:8443
                      rule: self.matches(r'^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?(/[A-Za-z0-9._~/-]*)?$')
                  caBundleSecretRef:
                    description: |-
                      caBundleSecretRef names a Secret with the certificate authorities of both
                      Keystone and Swift in PEM format. The key defaults to ca.crt. By default the
                      backup service trusts the authorities of its image.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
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
                        - message: 'must be the name of an object: lower-case letters,
                            digits, hyphens and dots, with a letter or digit at both
                            ends'
                          rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    required:
                    - name
                    type: object
                  container:
                    description: |-
                      container is the container for new backups. The backup service creates it if
                      it does not exist. Existing backups stay in their container.
                    maxLength: 253
                    pattern: ^[A-Za-z0-9._-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits, dots, underscores
                        and hyphens, without white space
                      rule: self.matches(r'^[A-Za-z0-9._-]+$')
                  credentialsSecretRef:
                    description: |-
                      credentialsSecretRef names the Secret with the password of the user under the
                      key swiftPassword. The Secret must be in this namespace, on the cluster where
                      the pods run.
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
                  projectDomainName:
                    description: projectDomainName is the domain of the project. Defaults
                      to Default.
                    type: string
                  projectName:
                    description: |-
                      projectName is the project that owns the container. If you change it, Cinder
                      cannot find the existing backups.
                    minLength: 1
                    type: string
                  userDomainName:
                    description: userDomainName is the domain of the user. Defaults
                      to Default.
                    type: string
                  username:
                    description: username is the name of the user in Keystone. It
                      cannot contain a colon.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must not contain a colon, because Cinder reads the
                        text before it as a project; use another user
                      rule: '!self.contains('':'')'
                required:
                - authURL
                - container
                - credentialsSecretRef
                - projectName
                - username
                type: object
              type:
                description: |-
                  type is the backup driver: NFS, RBD, S3 or Swift. It cannot be changed: a
                  restore reads a backup with the driver that wrote it.
                enum:
                - NFS
                - RBD
                - S3
                - Swift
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
                rbd for RBD, s3 for S3, swift for Swift'
              rule: (self.type == 'NFS') == has(self.nfs) && (self.type == 'RBD')
                == has(self.rbd) && (self.type == 'S3') == has(self.s3) && (self.type
                == 'Swift') == has(self.swift)
            - fieldPath: .availabilityZone
              message: availabilityZone is immutable; create another CinderBackupBackend
                for the other zone
              rule: has(self.availabilityZone) == has(oldSelf.availabilityZone) &&
                (!has(self.availabilityZone) || self.availabilityZone == oldSelf.availabilityZone)
            - fieldPath: .additionalBackends
              message: 'needs availabilityZone: the target without a zone reaches
                all backends'
              rule: has(self.availabilityZone) || !has(self.additionalBackends)
          status:
            default:
              observedGeneration: -1
            description: status is the state of the backup target.
            properties:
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
                  service is the state of the backup service, as in status.services of the
                  Cinder. It is empty while the Cinder has no such service.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
