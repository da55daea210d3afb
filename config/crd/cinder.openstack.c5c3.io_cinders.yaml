# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: cinders.cinder.openstack.c5c3.io
spec:
  group: cinder.openstack.c5c3.io
  names:
    categories:
    - openstack
    kind: Cinder
    listKind: CinderList
    plural: cinders
    singular: cinder
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=='Ready')].status
      name: Ready
      type: string
    - jsonPath: .status.reason
      name: Reason
      type: string
    - jsonPath: .status.installedRelease
      name: Release
      type: string
    - jsonPath: .status.endpoint
      name: Endpoint
      type: string
    - jsonPath: .spec.targetClusterRef.name
      name: Target
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.paused
      name: Paused
      type: boolean
    - jsonPath: .status.conditions[?(@.type=='UpToDate')].reason
      name: Change
      type: string
    - jsonPath: .status.upgradePhase
      name: Phase
      priority: 1
      type: string
    - jsonPath: .status.lastDBBackupTime
      name: DB-Backup
      priority: 1
      type: date
    - jsonPath: .status.conditions[?(@.type=='Ready')].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Cinder is an OpenStack Block Storage service: API, scheduler, volume and
          backup services, their database schema, configuration and network rules. The
          resource is on the hub. Its pods and their configuration are on the cluster
          that spec.targetClusterRef names.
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
            description: spec is the desired state of the Cinder.
            properties:
              api:
                description: api configures the API service.
                properties:
                  allowUnauthenticated:
                    description: |-
                      allowUnauthenticated opens an API without Keystone: everybody who can connect to
                      it is then an administrator. Otherwise it answers only port-forward, its probes
                      and the operator's Jobs. It cannot be true with keystoneEndpoint. Defaults to
                      false.
                    type: boolean
                  auditLog:
                    description: |-
                      auditLog writes a CADF event for each request with a valid token, and for its
                      response. Log is the log of the API pods, and Notifications is the bus of
                      spec.notifications. By default there is no audit log.
                    enum:
                    - Log
                    - Notifications
                    type: string
                  deployment:
                    description: deployment configures the Deployment.
                    properties:
                      affinity:
                        description: affinity has the scheduling constraints of the
                          pods.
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
                        description: nodeSelector has the labels that a node must
                          have to run the pods.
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
                          rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
                      preStopSleepSeconds:
                        description: |-
                          preStopSleepSeconds is how long a terminating pod continues to serve, so that
                          Kubernetes can remove it from the endpoints before it stops listening. Defaults
                          to 5. An API pod defaults to up to 20, if the grace period leaves 10 more and the
                          time of harakiri, so that it can serve until its replacement is ready.
                        format: int64
                        minimum: 0
                        type: integer
                      priorityClassName:
                        description: |-
                          priorityClassName is the PriorityClass of the pods. It must exist on the cluster
                          where they run.
                        type: string
                      replicas:
                        description: |-
                          replicas is the number of pods. Defaults to 3 for the API, and to 1 for the
                          other services. spec.volume allows only 1, and spec.backup up to 5 with
                          spec.coordination. With autoscaling, this is the default minimum.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      resources:
                        description: |-
                          resources are the container's requests and limits. If neither sets CPU, the
                          request defaults to 70m, with no limit. If neither sets memory, both default to
                          368Mi for the scheduler and the volume services, to 1Gi for the service of a
                          backend with spec.migrateTo, to 2Gi for the backup service,
                          and to 224Mi + processes * (248Mi + 32Mi * (threads - 1)) for the API.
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
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.limits) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.limits) || type(self.limits[k]) == int ||
                            self.limits[k].matches(r''[eE]\PL'') || isQuantity(self.limits[k]))'
                        - fieldPath: .requests
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.requests) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.requests) || type(self.requests[k]) == int
                            || self.requests[k].matches(r''[eE]\PL'') || isQuantity(self.requests[k]))'
                      strategy:
                        description: |-
                          strategy is how pods are replaced. Defaults to RollingUpdate for the API and the
                          scheduler. Volume and backup services allow only Recreate.
                        properties:
                          rollingUpdate:
                            description: |-
                              Rolling update config params. Present only if DeploymentStrategyType =
                              RollingUpdate.
                            properties:
                              maxSurge:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                              maxUnavailable:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                            type: object
                          type:
                            description: Type of deployment. Can be "Recreate" or
                              "RollingUpdate". Default is RollingUpdate.
                            type: string
                        type: object
                      terminationGracePeriodSeconds:
                        description: |-
                          terminationGracePeriodSeconds is how long a pod may take to stop, including the
                          preStop sleep. At least 10. An idle pod stops within seconds. A backup or clone
                          that still runs after this period fails. Defaults to 3600 for the backup
                          service, 900 for volume services, and 30 for the other services.
                        format: int64
                        minimum: 10
                        type: integer
                      tolerations:
                        description: tolerations let the pods run on nodes with matching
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
                      topologySpreadConstraints:
                        description: |-
                          topologySpreadConstraints spread the pods over nodes and zones. Without this
                          field and without affinity.podAntiAffinity, replicas prefer different nodes and
                          zones; an empty list disables this default. Volume and backup services allow
                          only an empty list.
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
                            maxSkew:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            minDomains:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      verticalAutoscaling:
                        description: |-
                          verticalAutoscaling lets a VerticalPodAutoscaler set the container's resources.
                          It never lowers the memory limit. The VerticalPodAutoscaler must be installed on
                          the cluster where the pods run, or VPAReady is False. For the API, it cannot be
                          combined with spec.autoscaling.
                        properties:
                          maxAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: maxAllowed is the maximum cpu and memory
                              that the autoscaler may recommend.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: maxAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: |-
                              minAllowed is the minimum cpu and memory that the autoscaler may recommend. It
                              must not exceed maxAllowed.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: minAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minReplicas:
                            description: |-
                              minReplicas is how many pods must be running before the autoscaler evicts one.
                              Defaults to the setting of the autoscaler.
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                            type: integer
                          updateMode:
                            description: |-
                              updateMode is Off (only recommend), Initial (set requests when a pod is
                              created), Recreate (also evict pods to apply a new recommendation),
                              InPlaceOrRecreate (resize a running pod if possible, otherwise evict it) or Auto
                              (the choice of the installed autoscaler).
                            enum:
                            - "Off"
                            - Initial
                            - Recreate
                            - InPlaceOrRecreate
                            - Auto
                            type: string
                        required:
                        - updateMode
                        type: object
                    type: object
                  service:
                    description: service configures the Service.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: |-
                          annotations are added to the Service, for example for a load balancer or for
                          an issuer of certificates. Keys of c5c3.io are ignored.
                        type: object
                      ipFamilyPolicy:
                        description: ipFamilyPolicy is SingleStack or PreferDualStack.
                          Defaults to PreferDualStack.
                        enum:
                        - SingleStack
                        - PreferDualStack
                        type: string
                      loadBalancerClass:
                        description: |-
                          loadBalancerClass selects the implementation for the type LoadBalancer. An existing
                          load balancer keeps its class until you delete the Service. Defaults to that of the
                          cluster. At most 253 characters.
                        maxLength: 253
                        type: string
                        x-kubernetes-validations:
                        - message: must be a name with an optional prefix, such as
                            example.org/bgp
                          rule: self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                      loadBalancerSourceRanges:
                        description: |-
                          loadBalancerSourceRanges are the networks of the clients that the load balancer
                          admits. Defaults to all clients. At most 64.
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
                        maxItems: 64
                        type: array
                        x-kubernetes-list-type: atomic
                      type:
                        description: |-
                          type is ClusterIP or LoadBalancer. LoadBalancer requires keystoneEndpoint, and
                          opens the port of the API in the NetworkPolicy to all sources. Defaults to ClusterIP.
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .loadBalancerSourceRanges
                      message: requires type LoadBalancer
                      rule: '!has(self.loadBalancerSourceRanges) || self.?type.orValue(''ClusterIP'')
                        == ''LoadBalancer'''
                  serviceTokenRolesRequired:
                    description: |-
                      serviceTokenRolesRequired makes the API refuse a request whose service token
                      lacks the role service. It has no effect without Keystone. Defaults to true.
                    type: boolean
                  tls:
                    description: tls makes the API pods serve HTTPS instead of HTTP,
                      on the same port.
                    nullable: true
                    properties:
                      secretRef:
                        description: |-
                          secretRef names a Secret with the keys tls.crt and tls.key, and with ca.crt for a
                          private authority. A new certificate restarts the API pods, one at a time.
                        properties:
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                    required:
                    - secretRef
                    type: object
                  uwsgi:
                    description: uwsgi configures the uWSGI server.
                    properties:
                      harakiri:
                        description: |-
                          harakiri is the number of seconds after which uWSGI ends a request and restarts
                          its worker, which also ends the other requests of that worker. A request that
                          only waits can take longer. It must be less than terminationGracePeriodSeconds
                          minus preStopSleepSeconds. Defaults to no limit.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      httpKeepAlive:
                        default: true
                        description: |-
                          httpKeepAlive keeps client connections open between requests, if
                          httpKeepAliveTimeout is set too. Defaults to true.
                        type: boolean
                      httpKeepAliveTimeout:
                        description: |-
                          httpKeepAliveTimeout is the number of seconds after which an idle client
                          connection is closed. By default the API closes a connection after each request,
                          because a request on an open connection can fail while a pod stops.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      processes:
                        default: 2
                        description: processes is the number of worker processes of
                          each pod. Defaults to 2.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      threads:
                        default: 1
                        description: |-
                          threads sets how many requests each process runs at once: two for each thread,
                          of which one can be a long list. Requests that wait for a backend or another
                          service do not count. Defaults to 1.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - message: httpKeepAliveTimeout may only be set when httpKeepAlive
                        is true
                      rule: '!has(self.httpKeepAliveTimeout) || !has(self.httpKeepAlive)
                        || self.httpKeepAlive'
                type: object
                x-kubernetes-validations:
                - fieldPath: .deployment
                  message: preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds
                  rule: '!has(self.deployment) || (has(self.deployment.preStopSleepSeconds)
                    ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds)
                    ? self.deployment.terminationGracePeriodSeconds : 30)'
                - message: has tls without a value; write its fields, or remove the
                    key
                  rule: size(dyn(self)) == [has(self.allowUnauthenticated), has(self.auditLog), has(self.deployment), has(self.service), has(self.serviceTokenRolesRequired), has(self.tls), has(self.uwsgi)].filter(present, present).size()
              autoscaling:
                description: autoscaling lets a HorizontalPodAutoscaler choose the
                  number of API pods.
                properties:
                  behavior:
                    description: |-
                      behavior configures how fast pods are added and removed. The operator copies it
                      to the HorizontalPodAutoscaler unchanged.
                    properties:
                      scaleDown:
                        properties:
                          policies:
                            items:
                              properties:
                                periodSeconds:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                                type:
                                  type: string
                                value:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - periodSeconds
                              - type
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          selectPolicy:
                            type: string
                          stabilizationWindowSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: -2147483648
                            type: integer
                          tolerance:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                            maxLength: 100
                            x-kubernetes-int-or-string: true
                        type: object
                      scaleUp:
                        properties:
                          policies:
                            items:
                              properties:
                                periodSeconds:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                                type:
                                  type: string
                                value:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - periodSeconds
                              - type
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          selectPolicy:
                            type: string
                          stabilizationWindowSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: -2147483648
                            type: integer
                          tolerance:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                            maxLength: 100
                            x-kubernetes-int-or-string: true
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .scaleUp.tolerance
                      message: must be a number in quotes, such as "0.05" for 5%
                      rule: '!has(self.scaleUp) || !has(self.scaleUp.tolerance) ||
                        type(self.scaleUp.tolerance) == int || self.scaleUp.tolerance.matches(r''[eE]\PL'')
                        || isQuantity(self.scaleUp.tolerance)'
                    - fieldPath: .scaleDown.tolerance
                      message: must be a number in quotes, such as "0.05" for 5%
                      rule: '!has(self.scaleDown) || !has(self.scaleDown.tolerance)
                        || type(self.scaleDown.tolerance) == int || self.scaleDown.tolerance.matches(r''[eE]\PL'')
                        || isQuantity(self.scaleDown.tolerance)'
                  maxReplicas:
                    description: |-
                      maxReplicas is the maximum number of pods. The operator computes the limit of
                      database connections from it.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  minReplicas:
                    description: |-
                      minReplicas is the minimum number of pods. Defaults to
                      spec.api.deployment.replicas, or to maxReplicas if that is lower.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  targetCPUUtilization:
                    description: |-
                      targetCPUUtilization is the target average CPU utilization, in percent of the
                      request.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  targetMemoryUtilization:
                    description: |-
                      targetMemoryUtilization is the target average memory utilization, in percent of
                      the request.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                required:
                - maxReplicas
                type: object
                x-kubernetes-validations:
                - message: at least one of targetCPUUtilization or targetMemoryUtilization
                    must be set
                  rule: has(self.targetCPUUtilization) || has(self.targetMemoryUtilization)
                - message: minReplicas must not exceed maxReplicas
                  rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
              availabilityZone:
                description: |-
                  availabilityZone is the zone of the backends that name none, and of new volumes
                  that name none. It can change only while status.namesMutable is true, but you can
                  add it later with the value that is in effect. Defaults to nova.
                  At most 255 characters.
                maxLength: 255
                type: string
                x-kubernetes-validations:
                - message: must be one zone of letters, digits, dots, underscores
                    and hyphens, with single spaces between words
                  rule: self.matches(r'^[A-Za-z0-9._-]+( [A-Za-z0-9._-]+)*$')
              backup:
                description: |-
                  backup configures the backup service. It runs only while a CinderBackupBackend
                  names this Cinder.
                properties:
                  deployment:
                    description: deployment configures the Deployment.
                    properties:
                      affinity:
                        description: affinity has the scheduling constraints of the
                          pods.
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
                        description: nodeSelector has the labels that a node must
                          have to run the pods.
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
                          rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
                      preStopSleepSeconds:
                        description: |-
                          preStopSleepSeconds is how long a terminating pod continues to serve, so that
                          Kubernetes can remove it from the endpoints before it stops listening. Defaults
                          to 5. An API pod defaults to up to 20, if the grace period leaves 10 more and the
                          time of harakiri, so that it can serve until its replacement is ready.
                        format: int64
                        minimum: 0
                        type: integer
                      priorityClassName:
                        description: |-
                          priorityClassName is the PriorityClass of the pods. It must exist on the cluster
                          where they run.
                        type: string
                      replicas:
                        description: |-
                          replicas is the number of pods. Defaults to 3 for the API, and to 1 for the
                          other services. spec.volume allows only 1, and spec.backup up to 5 with
                          spec.coordination. With autoscaling, this is the default minimum.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      resources:
                        description: |-
                          resources are the container's requests and limits. If neither sets CPU, the
                          request defaults to 70m, with no limit. If neither sets memory, both default to
                          368Mi for the scheduler and the volume services, to 1Gi for the service of a
                          backend with spec.migrateTo, to 2Gi for the backup service,
                          and to 224Mi + processes * (248Mi + 32Mi * (threads - 1)) for the API.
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
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.limits) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.limits) || type(self.limits[k]) == int ||
                            self.limits[k].matches(r''[eE]\PL'') || isQuantity(self.limits[k]))'
                        - fieldPath: .requests
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.requests) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.requests) || type(self.requests[k]) == int
                            || self.requests[k].matches(r''[eE]\PL'') || isQuantity(self.requests[k]))'
                      strategy:
                        description: |-
                          strategy is how pods are replaced. Defaults to RollingUpdate for the API and the
                          scheduler. Volume and backup services allow only Recreate.
                        properties:
                          rollingUpdate:
                            description: |-
                              Rolling update config params. Present only if DeploymentStrategyType =
                              RollingUpdate.
                            properties:
                              maxSurge:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                              maxUnavailable:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                            type: object
                          type:
                            description: Type of deployment. Can be "Recreate" or
                              "RollingUpdate". Default is RollingUpdate.
                            type: string
                        type: object
                      terminationGracePeriodSeconds:
                        description: |-
                          terminationGracePeriodSeconds is how long a pod may take to stop, including the
                          preStop sleep. At least 10. An idle pod stops within seconds. A backup or clone
                          that still runs after this period fails. Defaults to 3600 for the backup
                          service, 900 for volume services, and 30 for the other services.
                        format: int64
                        minimum: 10
                        type: integer
                      tolerations:
                        description: tolerations let the pods run on nodes with matching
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
                      topologySpreadConstraints:
                        description: |-
                          topologySpreadConstraints spread the pods over nodes and zones. Without this
                          field and without affinity.podAntiAffinity, replicas prefer different nodes and
                          zones; an empty list disables this default. Volume and backup services allow
                          only an empty list.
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
                            maxSkew:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            minDomains:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      verticalAutoscaling:
                        description: |-
                          verticalAutoscaling lets a VerticalPodAutoscaler set the container's resources.
                          It never lowers the memory limit. The VerticalPodAutoscaler must be installed on
                          the cluster where the pods run, or VPAReady is False. For the API, it cannot be
                          combined with spec.autoscaling.
                        properties:
                          maxAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: maxAllowed is the maximum cpu and memory
                              that the autoscaler may recommend.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: maxAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: |-
                              minAllowed is the minimum cpu and memory that the autoscaler may recommend. It
                              must not exceed maxAllowed.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: minAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minReplicas:
                            description: |-
                              minReplicas is how many pods must be running before the autoscaler evicts one.
                              Defaults to the setting of the autoscaler.
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                            type: integer
                          updateMode:
                            description: |-
                              updateMode is Off (only recommend), Initial (set requests when a pod is
                              created), Recreate (also evict pods to apply a new recommendation),
                              InPlaceOrRecreate (resize a running pod if possible, otherwise evict it) or Auto
                              (the choice of the installed autoscaler).
                            enum:
                            - "Off"
                            - Initial
                            - Recreate
                            - InPlaceOrRecreate
                            - Auto
                            type: string
                        required:
                        - updateMode
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .deployment.replicas
                  message: must be at most 5
                  rule: self.?deployment.?replicas.orValue(1) <= 5
                - fieldPath: .deployment.strategy
                  message: volume/backup deployments must use the Recreate strategy
                  rule: '!has(self.deployment) || !has(self.deployment.strategy) ||
                    (has(self.deployment.strategy.type) ? self.deployment.strategy.type
                    == ''Recreate'' : !has(self.deployment.strategy.rollingUpdate))'
                - fieldPath: .deployment
                  message: preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds
                  rule: '!has(self.deployment) || (has(self.deployment.preStopSleepSeconds)
                    ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds)
                    ? self.deployment.terminationGracePeriodSeconds : 3600)'
              caBundle:
                description: |-
                  caBundle names the certificate authorities that the services trust when they
                  connect to Keystone, Glance, Nova and Barbican. It replaces the CA bundle of the
                  image. A new bundle restarts the pods that use it.
                properties:
                  configMapRef:
                    description: |-
                      configMapRef names a ConfigMap with the certificates. The key defaults to
                      ca.crt.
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
                  secretRef:
                    description: secretRef names a Secret with the certificates. The
                      key defaults to ca.crt.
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
                type: object
                x-kubernetes-validations:
                - message: exactly one of secretRef or configMapRef must be set
                  rule: has(self.secretRef) != has(self.configMapRef)
              cache:
                description: cache configures the connection to memcached.
                properties:
                  backend:
                    default: dogpile.cache.pymemcache
                    description: backend is the dogpile.cache backend. Defaults to
                      dogpile.cache.pymemcache.
                    type: string
                  clusterRef:
                    description: |-
                      clusterRef names a Memcached resource. The operator uses the servers in its
                      status, or <name>:11211 if the status has none.
                    properties:
                      name:
                        description: name is the name of the resource that describes
                          the service.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  replicas:
                    default: 3
                    description: |-
                      replicas is accepted for compatibility and ignored: this operator creates no
                      memcached.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  servers:
                    description: servers are memcached servers as host:port. At most
                      32.
                    items:
                      maxLength: 253
                      pattern: ^[^\n\r]+$
                      type: string
                      x-kubernetes-validations:
                      - message: must be one server on one line, such as memcached.example.org:11211
                        rule: self.matches(r'^[^\n\r]+$')
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - message: exactly one of clusterRef or servers must be set
                  rule: has(self.clusterRef) != (has(self.servers) && size(self.servers)
                    > 0)
                - message: clusterRef.name must not contain a newline
                  rule: '!has(self.clusterRef) || !self.clusterRef.name.matches(''[\\n\\r]'')'
              coordination:
                description: |-
                  coordination names a lock server: etcd or Valkey. With it, the backup service and
                  some backends can have several replicas. By default each pod has locks of its own.
                properties:
                  secretRef:
                    description: |-
                      secretRef names the Secret with the URL, such as etcd3+https://host:2379 for etcd, or
                      redis://:password@host:6379 for Valkey. The key defaults to backend_url.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
                        type: string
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
                  tls:
                    description: tls has the certificates for this connection, and
                      enables TLS for Valkey.
                    nullable: true
                    properties:
                      caBundleSecretRef:
                        description: |-
                          caBundleSecretRef names the Secret with the certificate authority. The key
                          defaults to ca.crt.
                        properties:
                          key:
                            description: key is the data key to read. See the parent
                              field for the default.
                            type: string
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                      clientCertSecretRef:
                        description: |-
                          clientCertSecretRef names the Secret with the client's certificate and key,
                          under tls.crt and tls.key.
                        properties:
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                    required:
                    - caBundleSecretRef
                    type: object
                required:
                - secretRef
                type: object
                x-kubernetes-validations:
                - message: has tls without a value; write its fields, or remove the
                    key
                  rule: size(dyn(self)) == [has(self.secretRef), has(self.tls)].filter(present, present).size()
              corrections:
                description: |-
                  corrections switches off changes that the operator makes to Cinder's code in
                  the pods. By default the services run all corrections that they need.
                properties:
                  disabled:
                    description: |-
                      disabled names the corrections that the services and Jobs do not run. Without a
                      guard, Cinder can damage data; the webhook warns of the risk of each name. A change
                      restarts the services that run the correction. At most 64 names of at most 63
                      characters.
                    items:
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: 'must be the name of a correction: lower-case letters,
                          digits and hyphens, with a letter or digit at both ends'
                        rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: set
                type: object
              database:
                description: database configures the connection to the SQL database.
                properties:
                  burstConnections:
                    description: |-
                      burstConnections is the number of connections that the managed account may open
                      in addition to those that the services need when idle. With 0, many simultaneous
                      requests fail. Defaults to the number with which every service can fill its
                      connection pool. At most 100000.
                    format: int32
                    maximum: 100000
                    minimum: 0
                    type: integer
                  clusterRef:
                    description: |-
                      clusterRef names a MariaDB resource. The operator waits until it is ready, and
                      creates the database, its user and its grants there.
                    properties:
                      name:
                        description: name is the name of the resource that describes
                          the service.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  credentialsMode:
                    description: |-
                      credentialsMode is Static if the operator creates the database user, and Dynamic
                      if another system creates it and updates the Secret. Dynamic requires
                      clusterRef. Defaults to Static.
                    enum:
                    - Static
                    - Dynamic
                    type: string
                  database:
                    description: database is the name of the database, at most 64
                      characters.
                    maxLength: 64
                    minLength: 1
                    pattern: ^[A-Za-z0-9_]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must consist of letters, digits and underscores
                      rule: self.matches(r'^[A-Za-z0-9_]+$')
                  deletionPolicy:
                    description: |-
                      deletionPolicy says what happens to a managed database when the Cinder is
                      deleted: Retain keeps it, and Delete drops it. If host is set, the operator
                      never drops the database. Defaults to Retain.
                    enum:
                    - Delete
                    - Retain
                    type: string
                  host:
                    description: |-
                      host is the name or address of a database server that this operator does not
                      manage.
                    minLength: 1
                    pattern: ^[a-zA-Z0-9._:-]+$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a host name or an IP address, without scheme,
                        brackets and white space, such as mariadb.example.org
                      rule: self.matches(r'^[a-zA-Z0-9._:-]+$')
                    - message: must not contain a port; set database.port instead
                      rule: '!self.matches(''^[^:]*:[0-9]*$'')'
                  port:
                    description: |-
                      port is the TCP port of the server. Defaults to the port of the MariaDB of
                      clusterRef, and to 3306 with host.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  replicas:
                    default: 3
                    description: |-
                      replicas is accepted for compatibility and ignored: this operator creates no
                      database server.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  secretRef:
                    description: |-
                      secretRef names the Secret with the credentials. With host or with Dynamic
                      credentials, it needs the keys username and password. With clusterRef and Static
                      credentials, it needs only password, and the user has the name of the Cinder.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
                        type: string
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
                  storageSize:
                    default: 100Gi
                    description: |-
                      storageSize is accepted for compatibility and ignored: this operator creates
                      no database server.
                    pattern: ^[0-9]+(Mi|Gi|Ti)$
                    type: string
                    x-kubernetes-validations:
                    - message: must be a whole number with the unit Mi, Gi or Ti,
                        such as 100Gi
                      rule: self.matches(r'^[0-9]+(Mi|Gi|Ti)$')
                  tls:
                    description: tls configures TLS for the connection. By default
                      it is not encrypted.
                    nullable: true
                    properties:
                      caBundleSecretRef:
                        description: |-
                          caBundleSecretRef names the Secret with the certificate authority. The key
                          defaults to ca.crt.
                        nullable: true
                        properties:
                          key:
                            description: key is the data key to read. See the parent
                              field for the default.
                            type: string
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                      clientCertSecretRef:
                        description: |-
                          clientCertSecretRef names the Secret with the client's certificate and key,
                          under tls.crt and tls.key.
                        properties:
                          key:
                            description: key is the data key to read. See the parent
                              field for the default.
                            type: string
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                      mode:
                        description: |-
                          mode is disabled, prefer, require, verify-ca (the server's certificate must be
                          signed by the given authority) or verify-full (it must also name the host).
                          Defaults to verify-full if caBundleSecretRef is set, and to require otherwise.
                        enum:
                        - disabled
                        - prefer
                        - require
                        - verify-ca
                        - verify-full
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: has caBundleSecretRef without a value; write its fields,
                        or remove the key
                      rule: size(dyn(self)) == [has(self.caBundleSecretRef), has(self.clientCertSecretRef), has(self.mode)].filter(present, present).size()
                required:
                - database
                - secretRef
                type: object
                x-kubernetes-validations:
                - message: exactly one of clusterRef or host must be set
                  rule: has(self.clusterRef) != has(self.host)
                - message: credentialsMode Dynamic requires clusterRef (managed mode)
                  rule: '!has(self.credentialsMode) || self.credentialsMode != ''Dynamic''
                    || has(self.clusterRef)'
                - message: has tls without a value; write its fields, or remove the
                    key
                  rule: size(dyn(self)) == [has(self.burstConnections), has(self.clusterRef), has(self.credentialsMode), has(self.database), has(self.deletionPolicy), has(self.host), has(self.port), has(self.replicas), has(self.secretRef), has(self.storageSize), has(self.tls)].filter(present, present).size()
              dbBackup:
                description: |-
                  dbBackup names your CronJob that backs up the database. The operator runs it
                  before it changes the schema, and reports the age of the last backup. By default
                  it migrates without a backup. The first migration of a database, as in a takeover
                  or a move, never has one.
                nullable: true
                properties:
                  cronJobName:
                    description: |-
                      cronJobName is the name of your CronJob, in the namespace of the pods on the
                      cluster where the pods run. It needs the label
                      cinder.openstack.c5c3.io/db-backup-for, with the name of the Cinder as its value.
                      At most 52 characters.
                    maxLength: 52
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a CronJob: lower-case letters,
                        digits, hyphens and dots, with a letter or digit at both ends'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')
                  maxAge:
                    description: |-
                      maxAge is the age of the last backup at which the condition DBBackupReady
                      becomes False. Defaults to 26h.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: must be a duration in days, hours, minutes and seconds,
                        such as 1d, 4h, 90m or 1h30m
                      rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
                required:
                - cronJobName
                type: object
              dbPurge:
                description: |-
                  dbPurge configures the CronJob that removes old soft-deleted rows from the
                  database. By default it runs daily.
                properties:
                  retentionDays:
                    description: |-
                      retentionDays is the number of days for which soft-deleted rows are kept. A run
                      removes all older rows in batches. If it reaches its deadline, the next run
                      continues. Defaults to 30.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  schedule:
                    description: schedule is the schedule in Cron format. Defaults
                      to "1 0 * * *".
                    type: string
                  suspend:
                    description: suspend stops new runs. A run that has started continues.
                      Defaults to false.
                    type: boolean
                type: object
              defaultVolumeType:
                description: |-
                  defaultVolumeType is the entry of volumeTypes for volumes that name no type. The API
                  restarts with it when that type is ready. Defaults to Cinder's type __DEFAULT__. At
                  most 255 characters.
                maxLength: 255
                type: string
                x-kubernetes-validations:
                - message: must not be empty, have white space at its ends, or contain
                    an invisible character
                  rule: self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')
              deletionProtection:
                description: |-
                  deletionProtection makes the API server refuse the deletion of this Cinder,
                  of its backends and backup targets, and of its namespace on the hub. Set it to
                  false before you delete one of them. The condition DeletionProtected says
                  whether the hub enforces it. Defaults to false.
                type: boolean
              extraConfig:
                default: {}
                additionalProperties:
                  nullable: true
                  additionalProperties:
                    type: string
                  type: object
                description: |-
                  extraConfig sets options of cinder.conf by section and name, in the syntax of
                  oslo.config. They override most values of the operator, and the condition
                  ExtraConfigHealthy lists these overrides. Put credentials into secretConfig. You
                  cannot override the credentials that the operator sets, or options that a
                  process needs to start. Defaults to {}.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              gateway:
                description: |-
                  gateway publishes the API through a Gateway. It requires keystoneEndpoint,
                  because the operator does not publish an API without authentication.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: annotations are added to the HTTPRoute.
                    type: object
                  hostname:
                    description: |-
                      hostname is the host name of the API, without scheme and port, such as
                      volume.example.org. status.endpoint contains it.
                    minLength: 1
                    type: string
                  parentRef:
                    description: parentRef names the Gateway.
                    properties:
                      name:
                        description: name is the Gateway's name.
                        minLength: 1
                        type: string
                      namespace:
                        description: namespace is the Gateway's namespace. Defaults
                          to the namespace of the Cinder's pods.
                        type: string
                      sectionName:
                        description: |-
                          sectionName is the listener's name. By default the route attaches to every
                          listener that allows it.
                        type: string
                    required:
                    - name
                    type: object
                  path:
                    description: |-
                      path is the path prefix of the API, such as /volume. The Gateway removes it
                      from requests, so it must support the filter URLRewrite. status.endpoint and
                      the links of the API contain it. The API restarts when you change the path.
                      Defaults to /.
                    type: string
                  requestTimeoutSeconds:
                    description: |-
                      requestTimeoutSeconds is how long the Gateway waits for a response of the API.
                      An attachment takes longer than most other requests. With 0, the route sets no
                      timeout, and the Gateway's timeout applies. At most 86400. Defaults to 300, and
                      to 0 where the Gateway or the installed Gateway API does not support timeouts.
                    format: int32
                    maximum: 86400
                    minimum: 0
                    type: integer
                required:
                - hostname
                - parentRef
                type: object
              glanceEndpoint:
                description: |-
                  glanceEndpoint is the URL of Glance. Defaults to the endpoint in Keystone's
                  catalog.
                pattern: ^\s*https?://
                type: string
                x-kubernetes-validations:
                - message: must be a URL that starts with http:// or https://
                  rule: self.matches(r'^\s*https?://')
              image:
                description: image is the image of every Cinder process and Job.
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
                - message: at least one of image.tag or image.digest must be set
                  rule: has(self.tag) || has(self.digest)
                - fieldPath: .repository
                  message: must not contain a tag; set image.tag instead
                  rule: has(self.digest) || !self.repository.matches(':[^/]*$')
              imagePullSecrets:
                description: |-
                  imagePullSecrets name the Secrets for pulling the image. They must be in the
                  namespace of the pods, on the cluster where they run. At most 16.
                items:
                  description: |-
                    SecretNameRefSpec names a Secret whose data keys are fixed, in the namespace of
                    the resource that refers to it, on the cluster where the pods run.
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
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              internalTenant:
                description: internalTenant is the project that owns the image cache's
                  volumes.
                properties:
                  projectID:
                    description: projectID is the project's ID (not its name).
                    minLength: 1
                    type: string
                  projectName:
                    description: |-
                      projectName is the name of a project in the domain of the service user's project.
                      The operator gives it an unlimited quota for volumes, and with spec.registration it
                      also creates the project. The volumes belong to the service user. At most 255
                      characters.
                    maxLength: 255
                    type: string
                    x-kubernetes-validations:
                    - message: must not be empty, have white space at its ends, or
                        contain an invisible character
                      rule: self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')
                  userID:
                    description: userID is the user's ID (not its name).
                    minLength: 1
                    type: string
                type: object
                x-kubernetes-validations:
                - message: set either projectName, or projectID and userID
                  rule: 'has(self.projectName) ? !has(self.projectID) && !has(self.userID)
                    : has(self.projectID) && has(self.userID)'
              jobs:
                description: jobs configures the pods of all Jobs, such as the migration
                  and the purge.
                properties:
                  affinity:
                    description: |-
                      affinity has the scheduling constraints of the pods. Defaults to the node
                      affinity of spec.api.deployment, without its pod affinities. {} means none.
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
                    description: |-
                      nodeSelector has the labels that a node must have to run the pods. Defaults to
                      spec.api.deployment.nodeSelector. {} means none.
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
                  priorityClassName:
                    description: |-
                      priorityClassName is the PriorityClass of the pods. Defaults to
                      spec.api.deployment.priorityClassName. "" means none.
                    type: string
                  resources:
                    description: |-
                      resources are the container's requests and limits. If neither sets CPU, the
                      request defaults to 70m, with no limit. If neither sets memory, both default to
                      368Mi.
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
                    description: |-
                      tolerations let the pods run on nodes with matching taints. Defaults to
                      spec.api.deployment.tolerations. [] means none.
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
              keyManager:
                description: |-
                  keyManager configures the service that stores the keys of encrypted volumes. It
                  requires keystoneEndpoint.
                properties:
                  barbican:
                    description: barbican configures the connection to Barbican. Required
                      if type is Barbican.
                    properties:
                      endpoint:
                        description: endpoint is Barbican's URL.
                        pattern: ^\s*https?://
                        type: string
                        x-kubernetes-validations:
                        - message: must be a URL that starts with http:// or https://
                          rule: self.matches(r'^\s*https?://')
                    required:
                    - endpoint
                    type: object
                  type:
                    description: type is the kind of service.
                    enum:
                    - Barbican
                    type: string
                required:
                - type
                type: object
                x-kubernetes-validations:
                - message: barbican must be set exactly when type is Barbican
                  rule: (self.type == 'Barbican') == has(self.barbican)
              keystoneEndpoint:
                description: |-
                  keystoneEndpoint is the URL of Keystone that the services use. If it is not set,
                  the API has no login, and refuses other pods unless api.allowUnauthenticated is true.
                pattern: ^\s*https?://
                type: string
                x-kubernetes-validations:
                - message: must be a URL that starts with http:// or https://
                  rule: self.matches(r'^\s*https?://')
              keystonePublicEndpoint:
                description: |-
                  keystonePublicEndpoint is the URL of Keystone that the API announces to its
                  clients (www_authenticate_uri). Defaults to keystoneEndpoint.
                pattern: ^\s*https?://
                type: string
                x-kubernetes-validations:
                - message: must be a URL that starts with http:// or https://
                  rule: self.matches(r'^\s*https?://')
              logging:
                description: logging configures the logs.
                properties:
                  debug:
                    description: debug enables Cinder's debug option. Defaults to
                      false.
                    type: boolean
                  format:
                    description: format is text or json. Defaults to text.
                    enum:
                    - text
                    - json
                    type: string
                  level:
                    description: level is the level of the root logger. Defaults to
                      INFO.
                    enum:
                    - DEBUG
                    - INFO
                    - WARNING
                    - ERROR
                    - CRITICAL
                    type: string
                  perLoggerLevels:
                    nullable: true
                    additionalProperties:
                      description: LogLevel is the lowest severity that is logged.
                      enum:
                      - DEBUG
                      - INFO
                      - WARNING
                      - ERROR
                      - CRITICAL
                      type: string
                    description: |-
                      perLoggerLevels sets the level of individual loggers by name, such as
                      oslo.messaging: WARNING. At most 64.
                    maxProperties: 64
                    type: object
                    x-kubernetes-validations:
                    - message: perLoggerLevels must not contain an empty logger name
                      rule: self.all(k, size(k) > 0)
                type: object
              maintenance:
                description: |-
                  maintenance lets a change that restarts pods, migrates the schema or changes volume
                  types wait for a window, or for the end of running work. By default a change acts
                  at once.
                properties:
                  sequentialUpgrades:
                    description: |-
                      sequentialUpgrades allows only an upgrade to the next release. The operator then
                      holds one from a .1 release to the next .1 release, with the reason
                      UpgradePathInvalid. An upgrade that has begun continues. Defaults to false.
                    type: boolean
                  waitForIdle:
                    description: |-
                      waitForIdle is the longest time that such a change waits for running work, such
                      as a backup. It needs the reporter: without a report, the change waits for the
                      whole time. By default a change does not wait for running work, and a stop waits
                      for one hour.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: must be a duration in days, hours, minutes and seconds,
                        such as 1d, 4h, 90m or 1h30m
                      rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
                  windows:
                    description: |-
                      windows are the times at which such a change may begin. A change that has begun
                      runs to its end. Without windows, it may begin at any time. At most 8.
                    items:
                      description: MaintenanceWindow is a time that repeats.
                      properties:
                        duration:
                          description: duration is how long the window stays open,
                            such as 4h or 1d. At least 1m.
                          maxLength: 20
                          type: string
                          x-kubernetes-validations:
                          - message: must be a duration in days, hours, minutes and
                              seconds, such as 1d, 4h, 90m or 1h30m
                            rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
                        schedule:
                          description: |-
                            schedule says when the window opens, as a cron expression with five fields, such
                            as "0 2 * * 6" for 02:00 on Saturdays. Sunday is 0 or 7.
                          maxLength: 128
                          type: string
                        timeZone:
                          description: |-
                            timeZone is the time zone of the schedule, such as Europe/Berlin. Defaults to
                            UTC.
                          maxLength: 64
                          type: string
                      required:
                      - duration
                      - schedule
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              messaging:
                description: messaging configures the connection to the message bus.
                properties:
                  clusterRef:
                    description: |-
                      clusterRef names a RabbitmqCluster. The operator builds the transport URL from
                      the Secret of its default user.
                    properties:
                      name:
                        description: name is the name of the resource that describes
                          the service.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  replicas:
                    description: |-
                      replicas is accepted for compatibility and ignored: this operator creates no
                      message broker.
                    format: int32
                    minimum: 1
                    maximum: 2147483647
                    type: integer
                  secretRef:
                    description: |-
                      secretRef names the Secret with the whole transport URL, such as
                      rabbit://user:password@host:5672/cinder. The key defaults to transport_url.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
                        type: string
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
                  tls:
                    description: |-
                      tls enables TLS for the connection to the broker. By default it is not
                      encrypted.
                    nullable: true
                    properties:
                      caBundleSecretRef:
                        description: |-
                          caBundleSecretRef names the Secret with the certificate authority. The key
                          defaults to ca.crt.
                        properties:
                          key:
                            description: key is the data key to read. See the parent
                              field for the default.
                            type: string
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                    required:
                    - caBundleSecretRef
                    type: object
                type: object
                x-kubernetes-validations:
                - message: exactly one of clusterRef or secretRef must be set
                  rule: has(self.clusterRef) != has(self.secretRef)
                - message: has tls without a value; write its fields, or remove the
                    key
                  rule: size(dyn(self)) == [has(self.clusterRef), has(self.replicas), has(self.secretRef), has(self.tls)].filter(present, present).size()
              nameTemplates:
                description: |-
                  nameTemplates say how Cinder names volumes and snapshots on the storage. Set them
                  to take over the volumes of an existing Cinder.
                properties:
                  snapshot:
                    description: |-
                      snapshot is the option snapshot_name_template. At most 64 characters. Defaults to
                      snapshot-%s.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: must have exactly one %s for the ID, and otherwise
                        only letters, digits, dots, underscores and hyphens
                      rule: self.matches(r'^[A-Za-z0-9._-]*%s[A-Za-z0-9._-]*$')
                  volume:
                    description: |-
                      volume is the option volume_name_template. At most 64 characters. Defaults to
                      volume-%s.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: must have exactly one %s for the ID, and otherwise
                        only letters, digits, dots, underscores and hyphens
                      rule: self.matches(r'^[A-Za-z0-9._-]*%s[A-Za-z0-9._-]*$')
                type: object
              networkPolicy:
                description: |-
                  networkPolicy limits the connections to and from the pods. By default all
                  connections are allowed. If a change of the spec removes a port, the port stays
                  open until all pods that may use it are gone.
                nullable: true
                properties:
                  additionalEgress:
                    description: |-
                      additionalEgress are egress rules that the operator adds to its own rules,
                      unchanged.
                    items:
                      properties:
                        ports:
                          items:
                            properties:
                              endPort:
                                format: int32
                                maximum: 2147483647
                                minimum: -2147483648
                                type: integer
                              port:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                              protocol:
                                type: string
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        to:
                          items:
                            properties:
                              ipBlock:
                                properties:
                                  cidr:
                                    type: string
                                  except:
                                    items:
                                      type: string
                                    type: array
                                    x-kubernetes-list-type: atomic
                                required:
                                - cidr
                                type: object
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
                              podSelector:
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
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  ingress:
                    description: |-
                      ingress are the sources that may reach the API's port. At least one is required.
                      All other sources are denied.
                    items:
                      description: NetworkPolicyIngressSource selects pods that may
                        reach the API.
                      properties:
                        namespaceSelector:
                          description: namespaceSelector selects the namespaces of
                            the pods. {} selects all.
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
                        podSelector:
                          description: podSelector selects pods in those namespaces.
                            Defaults to all pods.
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
                      required:
                      - namespaceSelector
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - message: at least one ingress source must be specified
                  rule: has(self.ingress) && size(self.ingress) > 0
              notifications:
                description: |-
                  notifications sends events about volumes, snapshots and backups to a message bus,
                  for example for billing. By default Cinder sends none.
                properties:
                  queueType:
                    description: |-
                      queueType must be the type that the other users of the virtual host give the queue
                      notifications.info. Defaults to Quorum.
                    enum:
                    - Quorum
                    - Classic
                    - DurableClassic
                    type: string
                  secretRef:
                    description: |-
                      secretRef names the Secret with the whole transport URL, such as
                      rabbit://user:password@host:5672/billing. The key defaults to transport_url.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
                        type: string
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
                  tls:
                    description: |-
                      tls enables TLS for this connection. By default it is not encrypted, whatever
                      spec.messaging says.
                    nullable: true
                    properties:
                      caBundleSecretRef:
                        description: |-
                          caBundleSecretRef names the Secret with the certificate authority. The key
                          defaults to ca.crt.
                        properties:
                          key:
                            description: key is the data key to read. See the parent
                              field for the default.
                            type: string
                          name:
                            description: name is the Secret's name.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            type: string
                            x-kubernetes-validations:
                            - message: 'must be the name of an object: lower-case
                                letters, digits, hyphens and dots, with a letter or
                                digit at both ends'
                              rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                        required:
                        - name
                        type: object
                    required:
                    - caBundleSecretRef
                    type: object
                  usageAudit:
                    description: |-
                      usageAudit sends a notification for each volume, snapshot and backup after each
                      period, from a CronJob. Periods are in UTC. By default no usage audit runs.
                    enum:
                    - Hourly
                    - Daily
                    - Monthly
                    type: string
                required:
                - secretRef
                type: object
                x-kubernetes-validations:
                - message: has tls without a value; write its fields, or remove the
                    key
                  rule: size(dyn(self)) == [has(self.queueType), has(self.secretRef), has(self.tls), has(self.usageAudit)].filter(present, present).size()
              openStackRelease:
                description: |-
                  openStackRelease is the OpenStack release of the image, such as 2026.1. To start
                  an upgrade, set the next release here and change the image. The operator needs
                  this field because it cannot read the release from an image digest.
                pattern: ^\d{4}\.[12]$
                type: string
                x-kubernetes-validations:
                - message: must be an OpenStack release in the form YYYY.1 or YYYY.2,
                    such as 2026.1
                  rule: self.matches(r'^\d{4}\.[12]$')
              podAnnotations:
                additionalProperties:
                  type: string
                description: |-
                  podAnnotations are added to the pods, with the same rules as podLabels. At most
                  32.
                maxProperties: 32
                type: object
                x-kubernetes-validations:
                - message: 'must not have a key that the operator or Kubernetes sets:
                    app.kubernetes.io/name, /instance, /component and /managed-by,
                    pod-template-hash, job-name, controller-uid, and all of batch.kubernetes.io
                    and c5c3.io'
                  rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
              podDisruptionBudget:
                description: |-
                  podDisruptionBudget limits how many API pods may be evicted at once. By default
                  one pod stays available, unless the API has only one pod.
                properties:
                  maxUnavailable:
                    anyOf:
                    - type: integer
                    - type: string
                    description: |-
                      maxUnavailable is how many API pods may be unavailable after an eviction, as a
                      number or a percentage such as 50%. It must be greater than 0.
                    maximum: 2147483647
                    minimum: -2147483648
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number that is not negative, or a percentage
                        from 0% to 100%
                      rule: 'type(self) == int ? self >= 0 : self.matches(''^([0-9]{1,2}|100)%$'')'
                  minAvailable:
                    anyOf:
                    - type: integer
                    - type: string
                    description: |-
                      minAvailable is how many API pods must stay available after an eviction, as a
                      number or a percentage such as 50%. It must be less than the number of API pods.
                    maximum: 2147483647
                    minimum: -2147483648
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number that is not negative, or a percentage
                        from 0% to 100%
                      rule: 'type(self) == int ? self >= 0 : self.matches(''^([0-9]{1,2}|100)%$'')'
                type: object
                x-kubernetes-validations:
                - message: exactly one of minAvailable or maxUnavailable must be set
                  rule: has(self.minAvailable) != has(self.maxUnavailable)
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
                - message: 'must not have a key that the operator or Kubernetes sets:
                    app.kubernetes.io/name, /instance, /component and /managed-by,
                    pod-template-hash, job-name, controller-uid, and all of batch.kubernetes.io
                    and c5c3.io'
                  rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
              policyOverrides:
                description: policyOverrides overrides Cinder's policy.
                properties:
                  configMapRef:
                    description: configMapRef names a ConfigMap with more rules under
                      the key policy.yaml.
                    properties:
                      name:
                        description: name is the ConfigMap's name.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  rules:
                    additionalProperties:
                      description: PolicyRule is one rule of oslo.policy, such as
                        role:admin.
                      maxLength: 1024
                      type: string
                    description: |-
                      rules are policy rules by target, such as volume:create: role:member. At most
                      256.
                    maxProperties: 256
                    type: object
                    x-kubernetes-validations:
                    - message: policy rule names must not be empty
                      rule: self.all(k, size(k) > 0)
                    - message: policy rule values must not be empty
                      rule: self.all(k, size(self[k]) > 0)
                type: object
                x-kubernetes-validations:
                - message: at least one of rules or configMapRef must be set
                  rule: (has(self.rules) && size(self.rules) > 0) || has(self.configMapRef)
              region:
                description: region is the region name of the services in Keystone's
                  catalog.
                type: string
              registration:
                description: |-
                  registration lets the operator register this Cinder in Keystone. It requires
                  keystoneEndpoint and region. By default you do that yourself.
                properties:
                  adminSecretRef:
                    description: |-
                      adminSecretRef names the Secret with the login of an administrator. It has the keys
                      username and password, and optionally projectName (admin), userDomainName and
                      projectDomainName (both Default). Only a Job on the cluster of the pods reads it.
                      Without the Secret, that Job only checks the registration.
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
                  internalURL:
                    description: |-
                      internalURL is the URL of the internal endpoints, which the hypervisors must reach.
                      Defaults to publicURL.
                    type: string
                    x-kubernetes-validations:
                    - message: must be a URL with the version of the API, such as
                        https://cinder.example.org/v3
                      rule: self.matches(r'^https?://[^\s/@]+(/\S*)?/v3(/[%$]\((project|tenant)_id\)s)?/?$')
                  publicURL:
                    description: |-
                      publicURL is the URL of the public endpoints. Defaults to status.endpoint with the
                      path v3.
                    type: string
                    x-kubernetes-validations:
                    - message: must be a URL with the version of the API, such as
                        https://cinder.example.org/v3
                      rule: self.matches(r'^https?://[^\s/@]+(/\S*)?/v3(/[%$]\((project|tenant)_id\)s)?/?$')
                required:
                - adminSecretRef
                type: object
              reporter:
                description: reporter configures the Deployment that reads the state
                  of Cinder for the hub.
                properties:
                  enabled:
                    description: |-
                      enabled runs the reporter. Without it, the Cinder has no capacity in its
                      status, and no conditions ServicesUp, VolumesHealthy and Upgradeable. Defaults
                      to true.
                    type: boolean
                  resources:
                    description: |-
                      resources are the requests and limits of the container. Defaults to a request
                      of 10m CPU, and 128Mi of memory as request and limit.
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
                type: object
              scheduler:
                description: scheduler configures the scheduler.
                properties:
                  deployment:
                    description: deployment configures the Deployment.
                    properties:
                      affinity:
                        description: affinity has the scheduling constraints of the
                          pods.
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
                        description: nodeSelector has the labels that a node must
                          have to run the pods.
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
                          rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
                      preStopSleepSeconds:
                        description: |-
                          preStopSleepSeconds is how long a terminating pod continues to serve, so that
                          Kubernetes can remove it from the endpoints before it stops listening. Defaults
                          to 5. An API pod defaults to up to 20, if the grace period leaves 10 more and the
                          time of harakiri, so that it can serve until its replacement is ready.
                        format: int64
                        minimum: 0
                        type: integer
                      priorityClassName:
                        description: |-
                          priorityClassName is the PriorityClass of the pods. It must exist on the cluster
                          where they run.
                        type: string
                      replicas:
                        description: |-
                          replicas is the number of pods. Defaults to 3 for the API, and to 1 for the
                          other services. spec.volume allows only 1, and spec.backup up to 5 with
                          spec.coordination. With autoscaling, this is the default minimum.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      resources:
                        description: |-
                          resources are the container's requests and limits. If neither sets CPU, the
                          request defaults to 70m, with no limit. If neither sets memory, both default to
                          368Mi for the scheduler and the volume services, to 1Gi for the service of a
                          backend with spec.migrateTo, to 2Gi for the backup service,
                          and to 224Mi + processes * (248Mi + 32Mi * (threads - 1)) for the API.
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
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.limits) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.limits) || type(self.limits[k]) == int ||
                            self.limits[k].matches(r''[eE]\PL'') || isQuantity(self.limits[k]))'
                        - fieldPath: .requests
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.requests) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.requests) || type(self.requests[k]) == int
                            || self.requests[k].matches(r''[eE]\PL'') || isQuantity(self.requests[k]))'
                      strategy:
                        description: |-
                          strategy is how pods are replaced. Defaults to RollingUpdate for the API and the
                          scheduler. Volume and backup services allow only Recreate.
                        properties:
                          rollingUpdate:
                            description: |-
                              Rolling update config params. Present only if DeploymentStrategyType =
                              RollingUpdate.
                            properties:
                              maxSurge:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                              maxUnavailable:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                            type: object
                          type:
                            description: Type of deployment. Can be "Recreate" or
                              "RollingUpdate". Default is RollingUpdate.
                            type: string
                        type: object
                      terminationGracePeriodSeconds:
                        description: |-
                          terminationGracePeriodSeconds is how long a pod may take to stop, including the
                          preStop sleep. At least 10. An idle pod stops within seconds. A backup or clone
                          that still runs after this period fails. Defaults to 3600 for the backup
                          service, 900 for volume services, and 30 for the other services.
                        format: int64
                        minimum: 10
                        type: integer
                      tolerations:
                        description: tolerations let the pods run on nodes with matching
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
                      topologySpreadConstraints:
                        description: |-
                          topologySpreadConstraints spread the pods over nodes and zones. Without this
                          field and without affinity.podAntiAffinity, replicas prefer different nodes and
                          zones; an empty list disables this default. Volume and backup services allow
                          only an empty list.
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
                            maxSkew:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            minDomains:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      verticalAutoscaling:
                        description: |-
                          verticalAutoscaling lets a VerticalPodAutoscaler set the container's resources.
                          It never lowers the memory limit. The VerticalPodAutoscaler must be installed on
                          the cluster where the pods run, or VPAReady is False. For the API, it cannot be
                          combined with spec.autoscaling.
                        properties:
                          maxAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: maxAllowed is the maximum cpu and memory
                              that the autoscaler may recommend.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: maxAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: |-
                              minAllowed is the minimum cpu and memory that the autoscaler may recommend. It
                              must not exceed maxAllowed.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: minAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minReplicas:
                            description: |-
                              minReplicas is how many pods must be running before the autoscaler evicts one.
                              Defaults to the setting of the autoscaler.
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                            type: integer
                          updateMode:
                            description: |-
                              updateMode is Off (only recommend), Initial (set requests when a pod is
                              created), Recreate (also evict pods to apply a new recommendation),
                              InPlaceOrRecreate (resize a running pod if possible, otherwise evict it) or Auto
                              (the choice of the installed autoscaler).
                            enum:
                            - "Off"
                            - Initial
                            - Recreate
                            - InPlaceOrRecreate
                            - Auto
                            type: string
                        required:
                        - updateMode
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .deployment
                  message: preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds
                  rule: '!has(self.deployment) || (has(self.deployment.preStopSleepSeconds)
                    ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds)
                    ? self.deployment.terminationGracePeriodSeconds : 30)'
              secretConfig:
                default: {}
                additionalProperties:
                  nullable: true
                  additionalProperties:
                    description: |-
                      KeyRefSpec names one key of a Secret or a ConfigMap in the namespace of the
                      resource that refers to it, on the cluster where the pods run.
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
                  description: |-
                    SecretOptions are the options of one section by name. Each names the Secret
                    with its value. The key defaults to the name of the option.
                  maxProperties: 32
                  type: object
                description: |-
                  secretConfig sets options of cinder.conf from Secrets, by section and name.
                  Cinder gets each value unchanged. It takes precedence over extraConfig. A new
                  value restarts the pods that read it. Options that are forbidden in extraConfig
                  are also forbidden here, except for the password in the section nova. At most
                  16 sections with 32 options each. Defaults to {}.
                maxProperties: 16
                type: object
              secretStoreRef:
                description: |-
                  secretStoreRef names the secret store that must be ready before the operator
                  reads credentials. Defaults to the ClusterSecretStore openbao-cluster-store if
                  it exists, and otherwise to no store.
                properties:
                  kind:
                    default: ClusterSecretStore
                    description: |-
                      kind is ClusterSecretStore (the default) or SecretStore. An operator that is limited to
                      one namespace refuses a ClusterSecretStore.
                    enum:
                    - ClusterSecretStore
                    - SecretStore
                    type: string
                  name:
                    description: |-
                      name is the store's name. A SecretStore is looked up in the namespace of the
                      Cinder.
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              serviceAccountName:
                description: |-
                  serviceAccountName is the ServiceAccount of all pods, including Job pods. You
                  must create it. It needs no permissions, and its token is not mounted. Defaults
                  to "default".
                maxLength: 253
                pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$
                type: string
                x-kubernetes-validations:
                - message: 'must be the name of an object: lower-case letters, digits,
                    hyphens and dots, with a letter or digit at both ends'
                  rule: self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')
              serviceUser:
                description: |-
                  serviceUser is the identity of the services in Keystone. It must be set together
                  with keystoneEndpoint.
                properties:
                  projectDomainName:
                    description: projectDomainName is the name of the project's domain.
                      Defaults to Default.
                    type: string
                  projectName:
                    description: projectName is the name of the user's project. Defaults
                      to service.
                    type: string
                  secretRef:
                    description: secretRef names the Secret with the password. The
                      key defaults to password.
                    properties:
                      key:
                        description: key is the data key to read. See the parent field
                          for the default.
                        type: string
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
                  userDomainName:
                    description: userDomainName is the name of the user's domain.
                      Defaults to Default.
                    type: string
                  username:
                    description: username is the user's name. Defaults to cinder.
                    type: string
                required:
                - secretRef
                type: object
              stopped:
                description: |-
                  stopped stops all services and Jobs, for example to restore the database. Running
                  work finishes first, and attached volumes keep working. It needs no maintenance
                  window. All other changes wait for the start. Defaults to false.
                type: boolean
              successor:
                description: |-
                  successor lets a Cinder in another namespace, or on another hub, take over the pods
                  and the database without a restart. While it is set, deleting this Cinder deletes
                  nothing on the target cluster, and a deleted backend is not detached. If it names this
                  Cinder itself, it only keeps the children at a deletion. It requires targetClusterRef.
                nullable: true
                properties:
                  hubID:
                    description: |-
                      hubID is the identity of the successor's hub: the UID of its namespace kube-system,
                      or its --hub-id. Defaults to this hub. At most 63 characters.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: must be the UID of the namespace kube-system on that
                        hub, or its --hub-id
                      rule: self.matches(r'^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')
                  namespace:
                    description: |-
                      namespace is the namespace of the successor on its hub. Defaults to the namespace
                      of this Cinder. It is a DNS label of at most 63 characters.
                    maxLength: 63
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of a namespace: lower-case letters,
                        digits and hyphens, with a letter or digit at both ends'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                type: object
                x-kubernetes-validations:
                - message: must have namespace or hubID
                  rule: has(self.__namespace__) || has(self.hubID)
              supplementalGroups:
                description: |-
                  supplementalGroups are additional group IDs of all pods. With them, Cinder can use the
                  files of another owner, on an NFS export or in the image. At most 12 IDs, each at least 0.
                items:
                  format: int32
                  minimum: 0
                  maximum: 2147483647
                  type: integer
                maxItems: 12
                type: array
                x-kubernetes-list-type: atomic
              suspend:
                description: |-
                  suspend pauses the Cinder, as the annotation cinder.openstack.c5c3.io/paused does:
                  the operator changes nothing, and the services keep running. Defaults to false.
                type: boolean
              targetClusterRef:
                description: |-
                  targetClusterRef names the registered cluster that this Cinder runs on. The
                  Secrets and other objects that the spec refers to must exist on that cluster.
                  Defaults to the hub. This field is immutable: you cannot add, change or remove
                  it later.
                properties:
                  name:
                    description: |-
                      name is the name under which the cluster is registered in the operator's
                      clusters namespace.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'must be the name of an object: lower-case letters,
                        digits, hyphens and dots, with a letter or digit at both ends'
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                  namespaced:
                    description: |-
                      namespaced selects the Cluster of Cluster API with this name in the Cinder's
                      own namespace, which is registered as NAME.NAMESPACE. Defaults to false.
                    type: boolean
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: 'targetClusterRef is immutable: a Cinder cannot move to
                    another cluster; undo this change. If it has never run, set deletionProtection
                    to false, delete it, and create it again'
                  rule: (has(self.namespaced) && self.namespaced) == (has(oldSelf.namespaced)
                    && oldSelf.namespaced)
              targetNamespace:
                description: |-
                  targetNamespace is the namespace on the target cluster for the pods, and for the
                  Secrets and other objects that the Cinder and its backends refer to. It is a DNS
                  label of at most 63 characters. It requires targetClusterRef, and the registration of
                  that cluster must permit it. Defaults to the namespace of the Cinder. This field is
                  immutable: you cannot add, change or remove it later.
                maxLength: 63
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'must be the name of a namespace: lower-case letters, digits
                    and hyphens, with a letter or digit at both ends'
                  rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
              userAndGroupIDs:
                description: |-
                  userAndGroupIDs selects the source of the user ID and group ID of all pods. With
                  Fixed, both are 42424. With FromCluster, the pods set no runAsUser, runAsGroup
                  and fsGroup, so the cluster or the image sets them. The user must not be root,
                  and must be able to read and write the files on NFS exports. Defaults to Fixed.
                enum:
                - Fixed
                - FromCluster
                type: string
              volume:
                description: volume configures the volume services. Each CinderBackend
                  gets one.
                properties:
                  deployment:
                    description: deployment configures the Deployment of every backend.
                    properties:
                      affinity:
                        description: affinity has the scheduling constraints of the
                          pods.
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
                        description: nodeSelector has the labels that a node must
                          have to run the pods.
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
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
                            sets: app.kubernetes.io/name, /instance, /component and
                            /managed-by, pod-template-hash, job-name, controller-uid,
                            and all of batch.kubernetes.io and c5c3.io'
                          rule: self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))
                      preStopSleepSeconds:
                        description: |-
                          preStopSleepSeconds is how long a terminating pod continues to serve, so that
                          Kubernetes can remove it from the endpoints before it stops listening. Defaults
                          to 5. An API pod defaults to up to 20, if the grace period leaves 10 more and the
                          time of harakiri, so that it can serve until its replacement is ready.
                        format: int64
                        minimum: 0
                        type: integer
                      priorityClassName:
                        description: |-
                          priorityClassName is the PriorityClass of the pods. It must exist on the cluster
                          where they run.
                        type: string
                      replicas:
                        description: |-
                          replicas is the number of pods. Defaults to 3 for the API, and to 1 for the
                          other services. spec.volume allows only 1, and spec.backup up to 5 with
                          spec.coordination. With autoscaling, this is the default minimum.
                        format: int32
                        minimum: 1
                        maximum: 2147483647
                        type: integer
                      resources:
                        description: |-
                          resources are the container's requests and limits. If neither sets CPU, the
                          request defaults to 70m, with no limit. If neither sets memory, both default to
                          368Mi for the scheduler and the volume services, to 1Gi for the service of a
                          backend with spec.migrateTo, to 2Gi for the backup service,
                          and to 224Mi + processes * (248Mi + 32Mi * (threads - 1)) for the API.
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
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.limits) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.limits) || type(self.limits[k]) == int ||
                            self.limits[k].matches(r''[eE]\PL'') || isQuantity(self.limits[k]))'
                        - fieldPath: .requests
                          message: cpu, memory and ephemeral-storage must be numbers
                            with an optional unit, such as 500m, 512Mi or 2Gi
                          rule: '!has(self.requests) || [''cpu'', ''memory'', ''ephemeral-storage''].all(k,
                            !(k in self.requests) || type(self.requests[k]) == int
                            || self.requests[k].matches(r''[eE]\PL'') || isQuantity(self.requests[k]))'
                      strategy:
                        description: |-
                          strategy is how pods are replaced. Defaults to RollingUpdate for the API and the
                          scheduler. Volume and backup services allow only Recreate.
                        properties:
                          rollingUpdate:
                            description: |-
                              Rolling update config params. Present only if DeploymentStrategyType =
                              RollingUpdate.
                            properties:
                              maxSurge:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                              maxUnavailable:
                                anyOf:
                                - type: integer
                                - type: string
                                maximum: 2147483647
                                minimum: -2147483648
                                x-kubernetes-int-or-string: true
                            type: object
                          type:
                            description: Type of deployment. Can be "Recreate" or
                              "RollingUpdate". Default is RollingUpdate.
                            type: string
                        type: object
                      terminationGracePeriodSeconds:
                        description: |-
                          terminationGracePeriodSeconds is how long a pod may take to stop, including the
                          preStop sleep. At least 10. An idle pod stops within seconds. A backup or clone
                          that still runs after this period fails. Defaults to 3600 for the backup
                          service, 900 for volume services, and 30 for the other services.
                        format: int64
                        minimum: 10
                        type: integer
                      tolerations:
                        description: tolerations let the pods run on nodes with matching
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
                      topologySpreadConstraints:
                        description: |-
                          topologySpreadConstraints spread the pods over nodes and zones. Without this
                          field and without affinity.podAntiAffinity, replicas prefer different nodes and
                          zones; an empty list disables this default. Volume and backup services allow
                          only an empty list.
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
                            maxSkew:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            minDomains:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            nodeAffinityPolicy:
                              type: string
                            nodeTaintsPolicy:
                              type: string
                            topologyKey:
                              type: string
                            whenUnsatisfiable:
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      verticalAutoscaling:
                        description: |-
                          verticalAutoscaling lets a VerticalPodAutoscaler set the container's resources.
                          It never lowers the memory limit. The VerticalPodAutoscaler must be installed on
                          the cluster where the pods run, or VPAReady is False. For the API, it cannot be
                          combined with spec.autoscaling.
                        properties:
                          maxAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: maxAllowed is the maximum cpu and memory
                              that the autoscaler may recommend.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: maxAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minAllowed:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                              maxLength: 100
                              x-kubernetes-int-or-string: true
                            description: |-
                              minAllowed is the minimum cpu and memory that the autoscaler may recommend. It
                              must not exceed maxAllowed.
                            maxProperties: 2
                            type: object
                            x-kubernetes-validations:
                            - message: minAllowed may only name cpu and memory
                              rule: self.all(k, k == 'cpu' || k == 'memory')
                            - message: cpu and memory must be numbers with an optional
                                unit, such as 500m, 512Mi or 2Gi
                              rule: self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL')
                                || isQuantity(self[k]))
                          minReplicas:
                            description: |-
                              minReplicas is how many pods must be running before the autoscaler evicts one.
                              Defaults to the setting of the autoscaler.
                            format: int32
                            minimum: 1
                            maximum: 2147483647
                            type: integer
                          updateMode:
                            description: |-
                              updateMode is Off (only recommend), Initial (set requests when a pod is
                              created), Recreate (also evict pods to apply a new recommendation),
                              InPlaceOrRecreate (resize a running pod if possible, otherwise evict it) or Auto
                              (the choice of the installed autoscaler).
                            enum:
                            - "Off"
                            - Initial
                            - Recreate
                            - InPlaceOrRecreate
                            - Auto
                            type: string
                        required:
                        - updateMode
                        type: object
                    type: object
                  imageConversion:
                    description: |-
                      imageConversion gives each volume service a volume for the images that it
                      downloads and converts. By default the images are stored on the disk of the
                      node.
                    properties:
                      size:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          size is the size of the volume, such as 200Gi. It must hold the largest image
                          and its raw data. With more room, several images are converted at once.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$
                        maxLength: 100
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: must be a size above zero with its unit, such as
                            200Gi
                          rule: 'type(self) == int ? self > 0 : self.matches(r''[eE].?0*[1-9][0-9]{3}'')
                            || isQuantity(self) && quantity(self).isGreaterThan(quantity(''0''))'
                      storageClassName:
                        description: |-
                          storageClassName is the StorageClass of the volume. It must not use this
                          Cinder: the pod could not start while its own service is down. Defaults to the
                          default StorageClass of the cluster.
                        maxLength: 253
                        pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$
                        type: string
                        x-kubernetes-validations:
                        - message: 'must be the name of an object: lower-case letters,
                            digits, hyphens and dots, with a letter or digit at both
                            ends'
                          rule: self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')
                    required:
                    - size
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .deployment.replicas
                  message: volume/backup deployments run exactly one replica (the
                    NFS drivers refuse active/active); for several pods, set spec.replicas
                    of a CinderBackend
                  rule: '!has(self.deployment) || !has(self.deployment.replicas) ||
                    self.deployment.replicas == 1'
                - fieldPath: .deployment.strategy
                  message: volume/backup deployments must use the Recreate strategy
                  rule: '!has(self.deployment) || !has(self.deployment.strategy) ||
                    (has(self.deployment.strategy.type) ? self.deployment.strategy.type
                    == ''Recreate'' : !has(self.deployment.strategy.rollingUpdate))'
                - fieldPath: .deployment
                  message: preStopSleepSeconds must be strictly less than terminationGracePeriodSeconds
                  rule: '!has(self.deployment) || (has(self.deployment.preStopSleepSeconds)
                    ? self.deployment.preStopSleepSeconds : 5) < (has(self.deployment.terminationGracePeriodSeconds)
                    ? self.deployment.terminationGracePeriodSeconds : 900)'
              volumeTest:
                description: |-
                  volumeTest regularly creates and deletes a volume of 1 GiB on each backend. The
                  condition VolumeTestPassed has the result. The service user needs the role admin.
                  By default the test runs only when a CinderRollout asks for it.
                properties:
                  interval:
                    description: |-
                      interval is the time between two tests. A value below 5m counts as 5m. Defaults
                      to 1h.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: must be a duration in days, hours, minutes and seconds,
                        such as 1d, 4h, 90m or 1h30m
                      rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
                type: object
              volumeTypes:
                description: |-
                  volumeTypes are the volume types that the operator creates and keeps as specified.
                  It never deletes a type, and leaves all other types alone. At most 32.
                items:
                  description: |-
                    VolumeTypeSpec is the whole desired state of a volume type. The operator removes extra
                    specs, limits and projects that it does not name. It never makes a private type public,
                    and never removes an encryption.
                  properties:
                    access:
                      description: |-
                        access makes the type private. By default all projects may use it. The operator
                        refuses to take the access from a project that has volumes of the type.
                      nullable: true
                      properties:
                        projects:
                          description: projects may use the type. Without projects,
                            only administrators may. At most 64.
                          items:
                            description: ProjectRefSpec names a project.
                            properties:
                              domainName:
                                description: domainName is the name of the project's
                                  domain. Defaults to Default.
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must not be empty, have white space at
                                    its ends, or contain an invisible character
                                  rule: self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')
                              id:
                                description: id is the ID of the project.
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must not be empty, have white space at
                                    its ends, or contain an invisible character
                                  rule: self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')
                              name:
                                description: name is the name of the project in Keystone.
                                maxLength: 255
                                type: string
                                x-kubernetes-validations:
                                - message: must not be empty, have white space at
                                    its ends, or contain an invisible character
                                  rule: self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')
                            type: object
                            x-kubernetes-validations:
                            - message: set either id, or name with an optional domainName
                              rule: 'has(self.id) ? !has(self.name) && !has(self.domainName)
                                : has(self.name)'
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                      x-kubernetes-map-type: atomic
                    backend:
                      description: |-
                        backend is the name of the CinderBackend that gets the volumes. By default the
                        scheduler chooses among all backends that match the extra specs.
                      type: string
                    description:
                      description: description is the text that users see. At most
                        255 characters.
                      maxLength: 255
                      type: string
                    encryption:
                      description: |-
                        encryption encrypts the volumes, and needs a key manager. Cinder refuses a change
                        while the type has volumes.
                      nullable: true
                      properties:
                        cipher:
                          description: cipher is the algorithm. Defaults to aes-xts-plain64.
                          type: string
                        controlLocation:
                          description: |-
                            controlLocation says what encrypts the data: front-end is the hypervisor, and
                            back-end is the storage. Defaults to front-end.
                          enum:
                          - front-end
                          - back-end
                          type: string
                        keySize:
                          description: keySize is the length of the key in bits. Defaults
                            to 256.
                          format: int32
                          minimum: 1
                          maximum: 2147483647
                          type: integer
                        provider:
                          description: provider is the format. Defaults to luks.
                          type: string
                      type: object
                      x-kubernetes-map-type: atomic
                    extraSpecs:
                      additionalProperties:
                        type: string
                      description: |-
                        extraSpecs are the properties of the type, such as multiattach: "<is> True". Cinder
                        refuses a change while the type has volumes. At most 64.
                      maxProperties: 64
                      type: object
                    name:
                      description: |-
                        name is the name of the type in Cinder. The operator adopts an existing type with
                        this name.
                      maxLength: 255
                      type: string
                      x-kubernetes-validations:
                      - message: must not be empty, have white space at its ends,
                          or contain an invisible character
                        rule: self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')
                    qos:
                      description: qos limits each volume. A server gets new limits
                        at its next attachment.
                      properties:
                        consumer:
                          description: |-
                            consumer enforces the limits: front-end is the hypervisor, and back-end is the
                            storage. Defaults to front-end.
                          enum:
                          - front-end
                          - back-end
                          - both
                          type: string
                        limits:
                          additionalProperties:
                            type: string
                          description: 'limits are the properties of the QoS spec,
                            such as total_iops_sec: "500". At most 64.'
                          maxProperties: 64
                          type: object
                          x-kubernetes-validations:
                          - message: name and consumer are no limits; remove them
                            rule: '!(''name'' in self) && !(''consumer'' in self)'
                      required:
                      - limits
                      type: object
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .backend
                    message: conflicts with volume_backend_name in extraSpecs; remove
                      one of them
                    rule: '!has(self.backend) || !has(self.extraSpecs) || !(''volume_backend_name''
                      in self.extraSpecs)'
                  - message: has access or encryption without a value; write {} for
                      a private or an encrypted type, or remove the key
                    rule: size(dyn(self)) == [has(self.access), has(self.backend), has(self.description), has(self.encryption), has(self.extraSpecs), has(self.name), has(self.qos)].filter(present, present).size()
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            required:
            - cache
            - database
            - image
            - messaging
            - openStackRelease
            type: object
            x-kubernetes-validations:
            - fieldPath: .targetClusterRef
              message: 'targetClusterRef is immutable: a Cinder cannot move to another
                cluster; undo this change. If it has never run, set deletionProtection
                to false, delete it, and create it again'
              rule: has(self.targetClusterRef) == has(oldSelf.targetClusterRef) &&
                (!has(self.targetClusterRef) || self.targetClusterRef.name == oldSelf.targetClusterRef.name)
            - fieldPath: .targetNamespace
              message: 'targetNamespace is immutable: a Cinder cannot move to another
                namespace; undo this change. If it has never run, set deletionProtection
                to false, delete it, and create it again'
              rule: has(self.targetNamespace) == has(oldSelf.targetNamespace) && (!has(self.targetNamespace)
                || self.targetNamespace == oldSelf.targetNamespace)
            - fieldPath: .targetNamespace
              message: 'targetNamespace requires targetClusterRef: on the hub, a Cinder
                runs in its own namespace'
              rule: '!has(self.targetNamespace) || has(self.targetClusterRef)'
            - fieldPath: .successor
              message: 'successor requires targetClusterRef: on the hub, Kubernetes
                deletes the pods with their Cinder'
              rule: '!has(self.successor) || has(self.targetClusterRef)'
            - fieldPath: .keystoneEndpoint
              message: keystoneEndpoint and serviceUser must be set together
              rule: has(self.keystoneEndpoint) == has(self.serviceUser)
            - fieldPath: .keyManager
              message: keyManager requires keystoneEndpoint (castellan authenticates
                against Keystone)
              rule: '!has(self.keyManager) || has(self.keystoneEndpoint)'
            - fieldPath: .gateway
              message: 'gateway requires keystoneEndpoint: without it the API runs
                with auth_strategy = noauth and would be published without authentication'
              rule: '!has(self.gateway) || has(self.keystoneEndpoint)'
            - fieldPath: .api.deployment.verticalAutoscaling
              message: spec.api.deployment.verticalAutoscaling cannot be set while
                spec.autoscaling scales the same Deployment
              rule: '!(has(self.autoscaling) && has(self.api) && has(self.api.deployment)
                && has(self.api.deployment.verticalAutoscaling))'
            - fieldPath: .nameTemplates.volume
              message: conflicts with volume_name_template in extraConfig or secretConfig;
                remove that option
              rule: '!self.?nameTemplates.?volume.hasValue() || !self.?secretConfig.?DEFAULT.?volume_name_template.hasValue()
                && self.?extraConfig.?DEFAULT.?volume_name_template.orValue(self.nameTemplates.volume)
                in [self.nameTemplates.volume]'
            - fieldPath: .nameTemplates.snapshot
              message: conflicts with snapshot_name_template in extraConfig or secretConfig;
                remove that option
              rule: '!self.?nameTemplates.?snapshot.hasValue() || !self.?secretConfig.?DEFAULT.?snapshot_name_template.hasValue()
                && self.?extraConfig.?DEFAULT.?snapshot_name_template.orValue(self.nameTemplates.snapshot)
                in [self.nameTemplates.snapshot]'
            - fieldPath: .availabilityZone
              message: conflicts with storage_availability_zone in extraConfig or
                secretConfig; remove that option
              rule: '!self.?availabilityZone.hasValue() || !self.?secretConfig.?DEFAULT.?storage_availability_zone.hasValue()
                && self.?extraConfig.?DEFAULT.?storage_availability_zone.orValue(self.availabilityZone)
                in [self.availabilityZone]'
            - fieldPath: .defaultVolumeType
              message: must be the name of an entry of volumeTypes that all projects
                may use
              rule: '!has(self.defaultVolumeType) || has(self.volumeTypes) && self.volumeTypes.exists(t,
                t.name == self.defaultVolumeType && !has(t.access))'
            - fieldPath: .registration
              message: requires keystoneEndpoint and region
              rule: '!has(self.registration) || has(self.keystoneEndpoint) && has(self.region)
                && self.region.matches(''[^[:space:]]'')'
            - fieldPath: .internalTenant.projectName
              message: requires keystoneEndpoint; without Keystone, set projectID
                and userID
              rule: '!self.?internalTenant.?projectName.hasValue() || has(self.keystoneEndpoint)'
            - fieldPath: .api.service.type
              message: 'LoadBalancer requires keystoneEndpoint: without it the API
                would be published without authentication'
              rule: self.?api.?service.?type.orValue('ClusterIP') != 'LoadBalancer'
                || has(self.keystoneEndpoint)
            - fieldPath: .api.allowUnauthenticated
              message: cannot be true with keystoneEndpoint, because removing Keystone
                would then open the API; remove this field
              rule: '!self.?api.?allowUnauthenticated.orValue(false) || !has(self.keystoneEndpoint)'
            - fieldPath: .api.auditLog
              message: requires keystoneEndpoint, because the log names the user
              rule: '!self.?api.?auditLog.hasValue() || has(self.keystoneEndpoint)'
            - fieldPath: .api.auditLog
              message: Notifications requires spec.notifications
              rule: '!self.?api.?auditLog.hasValue() || self.api.auditLog == ''Log''
                || has(self.notifications)'
            - fieldPath: .backup.deployment.replicas
              message: volume/backup deployments run exactly one replica (the NFS
                drivers refuse active/active); several backup pods need spec.coordination
              rule: has(self.coordination) || self.?backup.?deployment.?replicas.orValue(1)
                == 1
            - fieldPath: .coordination
              message: requires the reporter, which watches the lock server and the
                replicas
              rule: '!has(self.coordination) || self.?reporter.?enabled.orValue(true)'
            - message: has networkPolicy, dbBackup or successor without a value; write
                its fields, or remove the key
              rule: size(dyn(self)) == [has(self.api), has(self.autoscaling), has(self.availabilityZone), has(self.backup), has(self.caBundle), has(self.cache), has(self.coordination), has(self.corrections), has(self.database), has(self.dbBackup), has(self.dbPurge), has(self.defaultVolumeType), has(self.deletionProtection), has(self.extraConfig), has(self.gateway), has(self.glanceEndpoint), has(self.image), has(self.imagePullSecrets), has(self.internalTenant), has(self.jobs), has(self.keyManager), has(self.keystoneEndpoint), has(self.keystonePublicEndpoint), has(self.logging), has(self.maintenance), has(self.messaging), has(self.nameTemplates), has(self.networkPolicy), has(self.notifications), has(self.openStackRelease), has(self.podAnnotations), has(self.podDisruptionBudget), has(self.podLabels), has(self.policyOverrides), has(self.region), has(self.registration), has(self.reporter), has(self.scheduler), has(self.secretConfig), has(self.secretStoreRef), has(self.serviceAccountName), has(self.serviceUser), has(self.stopped), has(self.successor), has(self.supplementalGroups), has(self.suspend), has(self.targetClusterRef), has(self.targetNamespace), has(self.userAndGroupIDs), has(self.volume), has(self.volumeTest), has(self.volumeTypes)].filter(present, present).size()
          status:
            default:
              observedGeneration: -1
            description: status is the observed state of the Cinder.
            properties:
              apiImage:
                description: |-
                  apiImage says which image the API runs. It is read once after each change of
                  its Deployment, so it does not follow a tag that moves later.
                properties:
                  deploymentGeneration:
                    description: deploymentGeneration is the generation of the Deployment
                      whose pods were read.
                    format: int64
                    type: integer
                  digest:
                    description: |-
                      digest is the digest that the pods report, also if the spec has only a tag. It is
                      not set if they report none, or different ones.
                    maxLength: 256
                    type: string
                type: object
              appliedDigest:
                description: |-
                  appliedDigest is the whole digest that appliedRevision begins with. The operator
                  serves the record of the applied specs only if the record has this digest.
                type: string
              appliedRevision:
                description: |-
                  appliedRevision is a digest of the specs with which the services run: those of
                  the Cinder and of its backends.
                type: string
              backupServices:
                description: |-
                  backupServices are the backup targets that have a service. The list is empty
                  while none of them has a zone.
                items:
                  description: BackupServiceStatus names the service of a backup target.
                  properties:
                    availabilityZone:
                      description: availabilityZone is its zone. It is empty for the
                        target of all other zones.
                      type: string
                    backend:
                      description: backend is the name of the CinderBackupBackend.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              backupTests:
                description: |-
                  backupTests have an entry for each backup target while spec.volumeTest is set. They
                  do not count for Ready.
                items:
                  description: 'BackupTestStatus is the last test of a backup target:
                    a full backup, an incremental one, and a restore.'
                  properties:
                    lastRestoreTime:
                      description: lastRestoreTime is the end of the last test that
                        has restored the right bytes.
                      format: date-time
                      pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    lastTestTime:
                      description: lastTestTime is the end of the last test.
                      format: date-time
                      pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    message:
                      description: message explains the result.
                      type: string
                    name:
                      description: name is the name of the CinderBackupBackend.
                      type: string
                    progress:
                      description: progress says what a test that is due waits for
                        or does.
                      type: string
                    result:
                      description: |-
                        result is Passed if the restored volume had the right bytes, NotCompared if the test
                        cannot write to the volumes, or Failed. It is empty until the first test has ended.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              causes:
                description: |-
                  causes classify conditions that are not True, where a program needs more than
                  the reason.
                items:
                  description: ConditionCause is the cause of a condition that is
                    not True.
                  properties:
                    cause:
                      description: |-
                        cause is NamespaceMissing, NamespaceTerminating, AnotherCluster,
                        SecretMissing, ChildMissing, DatabaseUnreachable, DatabaseTerminating or
                        WorkFinishing.
                      type: string
                    condition:
                      description: condition is the type of the condition.
                      type: string
                  required:
                  - cause
                  - condition
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - condition
                x-kubernetes-list-type: map
              change:
                description: |-
                  change is the newest change of the specs that restarts pods, migrates the
                  schema or changes volume types.
                properties:
                  changed:
                    description: |-
                      changed names what differs from the specs that were applied before: fields of the
                      Cinder, such as spec.image, and its backends, such as CinderBackend/nfs-a.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  id:
                    description: |-
                      id identifies the change. A change that is edited while it waits gets a new ID.
                      To apply a waiting change at once, set the annotation
                      cinder.openstack.c5c3.io/apply-now to this value.
                    type: string
                  restarts:
                    description: |-
                      restarts names the services that the change restarts: api, scheduler,
                      volume-<backend> and backup.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  rollout:
                    description: |-
                      rollout is the CinderRollout that the Cinder followed when the change began to
                      wait.
                    properties:
                      name:
                        description: name is the name of the CinderRollout.
                        type: string
                      state:
                        description: |-
                          state is Missing if the Cinder follows no rollout any more, and Replaced if it
                          follows another one. In both cases the change waits for an administrator.
                        type: string
                      uid:
                        description: uid is the UID of the CinderRollout.
                        type: string
                    type: object
                  since:
                    description: since is the time at which the operator saw the change
                      first.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  state:
                    description: |-
                      state is ChangeInProgress or Applied, or says what the change waits for:
                      WaitingForWindow, WaitingForWave, WaitingForIdle, InvalidWindow, UpgradeHeld,
                      Paused, Stopped or TargetClusterUnavailable.
                    type: string
                  until:
                    description: |-
                      until is the end of the wait, if it is known: the time at which the next window
                      opens, or at which the wait for running work ends.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  values:
                    description: |-
                      values are the single values that the change sets or removes. A CinderRollout
                      compares them, to tell a fix or a revert from the change that failed. The list is
                      empty if the values are unknown or more than 64, or if one of them is a credential.
                    items:
                      description: ChangedValue is one value that a change sets or
                        removes.
                      properties:
                        field:
                          description: |-
                            field is the path of the value, such as spec.image.tag or
                            CinderBackend/nfs-a.nfs.path. A list is one value.
                          type: string
                        from:
                          description: from is a digest of the earlier value.
                          type: string
                        to:
                          description: |-
                            to is a digest of the new value. It is the same for each Cinder that gets this
                            value, whatever the names of its backends are.
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  waitsFor:
                    description: waitsFor lists all that keeps the change from beginning,
                      the most serious first.
                    items:
                      description: ChangeWait is one cause for which a change waits.
                      properties:
                        check:
                          description: |-
                            check is set if the cause is a check that has not passed. The annotation apply-now
                            skips no check.
                          properties:
                            condition:
                              description: |-
                                condition is the type of the condition that is False because of this check. It is
                                empty until the window and the wave of the change have come.
                              type: string
                            failed:
                              description: failed is true if the check does not pass
                                until somebody acts.
                              type: boolean
                            object:
                              description: |-
                                object keeps its applied spec until the check passes: Cinder,
                                CinderBackend/<name> or CinderBackupBackend.
                              type: string
                          type: object
                        message:
                          description: message describes the cause and the next step.
                          type: string
                        reason:
                          description: |-
                            reason is a state of a change, such as WaitingForWindow, or RolloutStopped,
                            RolloutSuspended or WaitingForApproval. For a check, it is the reason of a
                            condition, such as ImageCheckFailed.
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              checkedImages:
                additionalProperties:
                  items:
                    type: string
                  type: array
                description: checkedImages has the features for which each image needs
                  no further check.
                type: object
              conditions:
                description: |-
                  conditions describe the state of each part. Ready is True when all other
                  conditions are True, except ExtraConfigHealthy, DeletionProtected, APIProtected, ServicesUp,
                  VolumesHealthy, Upgradeable, UpToDate, Registered, VolumeTypesReady,
                  InternalTenantReady, NotificationsReady, DBBackupReady, LoadBalancerReady and
                  VolumeTestPassed.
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
              connections:
                description: |-
                  connections are digests of the database, the virtual hosts of the message bus
                  and the NFS exports for volumes that the services use. Two Cinders must not
                  share any of them.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              corrections:
                description: |-
                  corrections are the changes to Cinder's code that are active, missing or
                  disabled. Services with the same state share an entry. A service is listed only
                  while it has a ready pod and the reporter has recent data of it. A missing
                  correction does not count for Ready.
                items:
                  description: |-
                    CorrectionsStatus is the state of the corrections in some services. A correction
                    that these services do not need is in none of the lists.
                  properties:
                    active:
                      description: active are the corrections that run.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    disabled:
                      description: disabled are the corrections that spec.corrections.disabled
                        has switched off.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    missing:
                      description: |-
                        missing are the corrections that cannot run, because the image lacks what they
                        need. The log of the service says what that is.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    missingGuards:
                      description: |-
                        missingGuards are those of the missing corrections that protect data. The
                        services refuse the guarded operations for the volumes at risk.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    services:
                      description: |-
                        services are the services that have reported this state: api, scheduler,
                        volume-<backend> or backup.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    untestedVersion:
                      description: |-
                        untestedVersion is the version of Cinder in the image, if the corrections were not
                        tested with its major version. An active correction may then work wrongly. Use an
                        image of a tested release, or update the operator.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              dataLocations:
                description: |-
                  dataLocations say where the volumes and backups are. Before a service gets another
                  location, the operator checks that the data is there.
                items:
                  description: DataLocation is where a volume service or a backup
                    service has kept its data last.
                  properties:
                    addresses:
                      description: addresses are the exports, or the endpoint.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    availabilityZone:
                      description: availabilityZone is the zone of a backup target
                        that has one.
                      type: string
                    backend:
                      description: backend is the CinderBackend. It is empty for the
                        backups.
                      type: string
                    monitors:
                      description: monitors are those of the Ceph cluster.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    storage:
                      description: storage is the kind of storage, with the name of
                        a pool or a project.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              dbBackupExpectedSince:
                description: dbBackupExpectedSince stands for lastDBBackupTime until
                  the first backup.
                format: date-time
                pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              dbBackups:
                description: dbBackups are up to three backups from before migrations,
                  the newest last.
                items:
                  description: |-
                    DBBackupStatus is a backup of the database that the operator runs before a
                    migration.
                  properties:
                    completionTime:
                      description: |-
                        completionTime is the time at which the Job succeeded. The migration waits until
                        it is set.
                      format: date-time
                      pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    job:
                      description: job is the name of the Job.
                      type: string
                    release:
                      description: |-
                        release is the newest OpenStack release that has migrated the data in the backup,
                        also in an upgrade that was aborted.
                      type: string
                    targetImage:
                      description: |-
                        targetImage is the image of that migration. It is removed when the Cinder gets
                        another image, so that a second migration to it gets a new backup.
                      type: string
                    targetRelease:
                      description: targetRelease is the release of the migration that
                        follows the backup.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              endpoint:
                description: endpoint is the URL of the API.
                type: string
              formerDigest:
                description: |-
                  formerDigest is the digest of the specs that the services keep while the schema is
                  migrated for the applied specs.
                type: string
              hubID:
                description: hubID is the value of the label openstack.c5c3.io/owner-hub
                  on the children.
                type: string
              installedRelease:
                description: |-
                  installedRelease is the OpenStack release of the database schema and the
                  services.
                type: string
              lastDBBackupTime:
                description: |-
                  lastDBBackupTime is the end of the last successful run of the CronJob of
                  spec.dbBackup.
                format: date-time
                pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              memoryKills:
                description: |-
                  memoryKills are the workloads that ran out of memory in the last hour. They do
                  not count for Ready.
                items:
                  description: |-
                    MemoryKillStatus says that the kernel has killed a container, or one of its
                    processes, for lack of memory.
                  properties:
                    message:
                      description: message names the workload and the field to raise.
                      type: string
                    time:
                      description: |-
                        time is the time of the last kill, by the clock of its node. While the kills
                        repeat, it changes in steps of at least five minutes.
                      format: date-time
                      pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    workload:
                      description: workload is api, scheduler, volume-BACKEND, backup,
                        reporter or job.
                      type: string
                  required:
                  - message
                  - time
                  - workload
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              namesMutable:
                description: |-
                  namesMutable is true while a takeover waits for its first start. Until then, you can
                  change availabilityZone, nameTemplates, and the names and zones of the backends.
                type: boolean
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  this status describes.
                format: int64
                type: integer
              operatorUpdate:
                description: |-
                  operatorUpdate is the newest restart that an update of the operator needs. It has
                  the fields of change.
                properties:
                  changed:
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  id:
                    type: string
                  restarts:
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  rollout:
                    properties:
                      name:
                        type: string
                      state:
                        type: string
                      uid:
                        type: string
                    type: object
                  since:
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  state:
                    type: string
                  until:
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  values:
                    items:
                      properties:
                        field:
                          type: string
                        from:
                          type: string
                        to:
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  waitsFor:
                    items:
                      properties:
                        check:
                          properties:
                            condition:
                              type: string
                            failed:
                              type: boolean
                            object:
                              type: string
                          type: object
                        message:
                          type: string
                        reason:
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              origin:
                description: |-
                  origin is CLUSTER/NAMESPACE: the name of the target cluster and the namespace on the hub
                  before the first move to a successor. With it, the operator recognizes the user and
                  the endpoints that it has created in Keystone.
                type: string
              paused:
                description: |-
                  paused is true while the operator changes nothing because of spec.suspend or the
                  annotation cinder.openstack.c5c3.io/paused.
                type: boolean
              previousChange:
                description: |-
                  previousChange is a change that was in progress when the next one arrived. It is
                  set while that next change waits for its CinderRollout. It has the fields of change.
                properties:
                  changed:
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  id:
                    type: string
                  restarts:
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  rollout:
                    properties:
                      name:
                        type: string
                      state:
                        type: string
                      uid:
                        type: string
                    type: object
                  since:
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  state:
                    type: string
                  until:
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  values:
                    items:
                      properties:
                        field:
                          type: string
                        from:
                          type: string
                        to:
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  waitsFor:
                    items:
                      properties:
                        check:
                          properties:
                            condition:
                              type: string
                            failed:
                              type: boolean
                            object:
                              type: string
                          type: object
                        message:
                          type: string
                        reason:
                          type: string
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              reason:
                description: |-
                  reason explains why the Cinder is not ready. It is the reason of the first
                  failing condition, in dependency order. It is empty while Ready is True, and
                  Deleting while the Cinder is being deleted.
                type: string
              schema:
                description: |-
                  schema is the database schema that the services use. It is empty until the
                  first schema migration has succeeded.
                properties:
                  database:
                    description: database is the database, as <host>:<port>/<name>.
                    type: string
                  earlierImages:
                    description: |-
                      earlierImages have run with the same schema, and are separated by spaces. A return
                      to one of them needs no Job.
                    type: string
                  image:
                    description: image is the image that has migrated or checked the
                      schema last.
                    type: string
                  migratingImage:
                    description: migratingImage is an image whose migration may have
                      begun, and has not ended.
                    type: string
                  release:
                    description: |-
                      release is the newest OpenStack release that has changed the schema. After an
                      aborted upgrade it is newer than installedRelease. The operator then runs no
                      schema migration with an image of an older release.
                    type: string
                required:
                - database
                type: object
              services:
                description: |-
                  services are the states of the scheduler, the volume services and the backup
                  services, with the capacity of each backend.
                items:
                  description: ServiceStatus is the state of one service.
                  properties:
                    backend:
                      description: |-
                        backend is the name of the CinderBackend of a volume service, or that of a
                        CinderBackupBackend with a zone.
                      type: string
                    capacity:
                      description: capacity is the capacity of the backend, if it
                        is known.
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
                    state:
                      description: |-
                        state is Up if Cinder gives the service new work, and Running if its pod is
                        ready and no report says more. The other states are NotReady, Down, Disabled,
                        Frozen, Full, UnknownToScheduler, Stopped and Unknown.
                      type: string
                    type:
                      description: type is Scheduler, Volume or Backup.
                      type: string
                    volumes:
                      description: |-
                        volumes is the number of volumes on the backend, if it is known. It changes
                        only when the exact number differs by more than a tenth.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              stop:
                description: stop is the progress of spec.stopped. The stop has ended
                  when reason is Stopped.
                properties:
                  apiStoppedAt:
                    description: apiStoppedAt is the time at which the API had no
                      pod any more.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  noReportSince:
                    description: noReportSince is the time since which the operator
                      cannot see the running work.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  stoppedAt:
                    description: stoppedAt is the time at which all services and Jobs
                      had ended.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                type: object
              targetCluster:
                description: |-
                  targetCluster is the cluster that has the objects of this Cinder. The operator
                  compares its UID to detect that the registration points to another cluster.
                properties:
                  name:
                    description: name is the registered name of the cluster. It is
                      empty for the hub.
                    type: string
                  uid:
                    description: uid is the UID of the cluster's kube-system namespace.
                    type: string
                type: object
              targetRelease:
                description: targetRelease is the release that a running upgrade installs.
                type: string
              upgradePhase:
                description: |-
                  upgradePhase is the phase of a running upgrade: Expanding, Migrating,
                  RollingUpdate or Contracting.
                type: string
              volumeServices:
                description: volumeServices are the volume services, sorted by backend.
                items:
                  description: VolumeServiceStatus is one volume service.
                  properties:
                    backend:
                      description: backend is the name of the CinderBackend.
                      type: string
                    detaching:
                      description: |-
                        detaching is set while the CinderBackend is being deleted. It says what the
                        deletion waits for, and what to do.
                      type: string
                    detachingCause:
                      description: |-
                        detachingCause classifies the text in detaching. It is DatabaseUnreachable or
                        empty.
                      type: string
                    host:
                      description: |-
                        host is the service's name in Cinder's service registry, as
                        <host>@<section>.
                      type: string
                    migrationWarning:
                      description: |-
                        migrationWarning says which entries in spec.migrateTo of the CinderBackend
                        cannot be used, and what to do.
                      type: string
                    replicas:
                      description: replicas is the desired number of pods. It is left
                        out for one pod.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                  required:
                  - backend
                  - host
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - backend
                x-kubernetes-list-type: map
              volumeTest:
                description: volumeTest is the test whose result the condition VolumeTestPassed
                  has.
                properties:
                  endTime:
                    description: endTime is the time at which the test has ended.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  jobUID:
                    description: jobUID is the UID of its Job.
                    type: string
                  requests:
                    description: requests identify the changes for which CinderRollouts
                      have asked for the test.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                  revision:
                    description: revision is status.appliedRevision at the start of
                      the test.
                    type: string
                type: object
              volumeTypes:
                description: volumeTypes are the states of the volume types of the
                  applied spec.
                items:
                  description: VolumeTypeStatus is the state of one entry of spec.volumeTypes.
                  properties:
                    message:
                      description: message says what is wrong, and what to do.
                      type: string
                    name:
                      description: name is the name of the type.
                      type: string
                    state:
                      description: state is Ready, Pending, Refused or NoBackend.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              warnings:
                description: |-
                  warnings are the current problems for which the operator has recorded a
                  Warning event. The operator does not repeat these events.
                items:
                  description: WarningStatus is a current problem for which the operator
                    has recorded an event.
                  properties:
                    hash:
                      description: hash identifies the problem. When it changes, the
                        operator records a new event.
                      type: string
                    reason:
                      description: reason is the reason of the event.
                      type: string
                    subject:
                      description: |-
                        subject distinguishes warnings with the same reason, for example by the name
                        of a backend.
                      type: string
                  required:
                  - reason
                  type: object
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .spec.nameTemplates.volume
          message: cannot be changed, because Cinder would not find its volumes; undo
            the change of this field, or of volume_name_template in extraConfig or
            secretConfig. Without them, the template is volume-%s
          rule: 'oldSelf.?status.?namesMutable.orValue(false) || self.spec.?nameTemplates.?volume.orValue(self.spec.?secretConfig.?DEFAULT.?volume_name_template.hasValue()
            ? ''?'' : self.spec.?extraConfig.?DEFAULT.?volume_name_template.orValue(''volume-%s''))
            in [oldSelf.spec.?nameTemplates.?volume.orValue(oldSelf.spec.?secretConfig.?DEFAULT.?volume_name_template.hasValue()
            ? ''?'' : oldSelf.spec.?extraConfig.?DEFAULT.?volume_name_template.orValue(''volume-%s''))]'
        - fieldPath: .spec.nameTemplates.snapshot
          message: cannot be changed, because Cinder would not find its snapshots;
            undo the change of this field, or of snapshot_name_template in extraConfig
            or secretConfig. Without them, the template is snapshot-%s
          rule: 'oldSelf.?status.?namesMutable.orValue(false) || self.spec.?nameTemplates.?snapshot.orValue(self.spec.?secretConfig.?DEFAULT.?snapshot_name_template.hasValue()
            ? ''?'' : self.spec.?extraConfig.?DEFAULT.?snapshot_name_template.orValue(''snapshot-%s''))
            in [oldSelf.spec.?nameTemplates.?snapshot.orValue(oldSelf.spec.?secretConfig.?DEFAULT.?snapshot_name_template.hasValue()
            ? ''?'' : oldSelf.spec.?extraConfig.?DEFAULT.?snapshot_name_template.orValue(''snapshot-%s''))]'
        - fieldPath: .spec.availabilityZone
          message: cannot be changed, because the volumes keep their zone; without
            the field, storage_availability_zone in extraConfig is in effect, or else
            nova
          rule: 'oldSelf.?status.?namesMutable.orValue(false) || !self.spec.?availabilityZone.hasValue()
            && !oldSelf.spec.?availabilityZone.hasValue() || self.spec.?availabilityZone.orValue(self.spec.?secretConfig.?DEFAULT.?storage_availability_zone.hasValue()
            ? ''?'' : self.spec.?extraConfig.?DEFAULT.?storage_availability_zone.orValue(''nova''))
            in [oldSelf.spec.?availabilityZone.orValue(oldSelf.spec.?secretConfig.?DEFAULT.?storage_availability_zone.hasValue()
            ? ''?'' : oldSelf.spec.?extraConfig.?DEFAULT.?storage_availability_zone.orValue(''nova''))]'
    served: true
    storage: true
    subresources:
      status: {}
