# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: cinderrollouts.cinder.openstack.c5c3.io
spec:
  group: cinder.openstack.c5c3.io
  names:
    categories:
    - openstack
    kind: CinderRollout
    listKind: CinderRolloutList
    plural: cinderrollouts
    singular: cinderrollout
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.wave
      name: Wave
      type: string
    - jsonPath: .status.waiting
      name: Waiting
      type: integer
    - jsonPath: .status.updating
      name: Updating
      type: integer
    - jsonPath: .status.updated
      name: Updated
      type: integer
    - jsonPath: .status.failed
      name: Failed
      type: integer
    - jsonPath: .status.skipped
      name: Skipped
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=='Ready')].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          CinderRollout is a standing rule for a fleet: a change that restarts the pods
          of a Cinder waits until the wave of that Cinder begins. It changes no spec.
          Administrators create it in the namespace of the registrations.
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
            description: spec is the rule.
            properties:
              namespaces:
                description: |-
                  namespaces are the hub namespaces whose Cinders follow this rollout. "*" means
                  all. Other patterns do not work. At most 256.
                items:
                  maxLength: 63
                  type: string
                  x-kubernetes-validations:
                  - message: must be the name of a namespace, or * for all; patterns
                      do not work
                    rule: self == '*' || self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                maxItems: 256
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              progressDeadline:
                description: |-
                  progressDeadline is the time in which a changed Cinder must be ready again.
                  Otherwise it has failed. Defaults to 1h.
                maxLength: 20
                type: string
                x-kubernetes-validations:
                - message: must be a duration in days, hours, minutes and seconds,
                    such as 1d, 4h, 90m or 1h30m
                  rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
              settleTime:
                description: |-
                  settleTime is how long no new change must arrive before a wave begins, because
                  Git delivers a change to many Cinders in any order. Defaults to 5m.
                maxLength: 20
                type: string
                x-kubernetes-validations:
                - message: must be a duration in days, hours, minutes and seconds,
                    such as 1d, 4h, 90m or 1h30m
                  rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
              waves:
                description: |-
                  waves run one after the other. A Cinder belongs to the first wave that selects it.
                  The other Cinders form a last wave. At most 16.
                items:
                  description: RolloutWave is a set of Cinders that get a change before
                    those of later waves.
                  properties:
                    approval:
                      description: |-
                        approval is Required if an administrator must approve the changes of this wave.
                        Defaults to NotRequired.
                      enum:
                      - Required
                      - NotRequired
                      type: string
                    clusterSelector:
                      description: |-
                        clusterSelector selects Cinders by the labels of their TargetCluster. The hub has
                        no labels. By default the wave selects all clusters.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: |-
                                  operator represents a key's relationship to a set of values.
                                  Valid operators are In, NotIn, Exists and DoesNotExist.
                                type: string
                              values:
                                description: |-
                                  values is an array of string values. If the operator is In or NotIn,
                                  the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                  the values array must be empty. This array is replaced during a strategic
                                  merge patch.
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
                          description: |-
                            matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                            map is equivalent to an element of matchExpressions, whose key field is "key", the
                            operator is "In", and the values array contains only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    evidence:
                      description: |-
                        evidence is Volume if each changed Cinder must create and delete a volume on each
                        backend before its soak. Its service user needs the role admin. Defaults to Health.
                      enum:
                      - Health
                      - Volume
                      type: string
                    maxConcurrent:
                      anyOf:
                      - type: integer
                      - type: string
                      description: |-
                        maxConcurrent is how many Cinders of the wave change at once: a number, or a
                        percentage of the wave such as 10%. Defaults to 1.
                      maxLength: 4
                      pattern: ^([1-9][0-9]?|100)%$
                      maximum: 2147483647
                      minimum: -2147483648
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: must be a number of at least 1, or a percentage from
                          1% to 100%
                        rule: type(self) != int || self >= 1
                    maxFailures:
                      description: |-
                        maxFailures is how many Cinders of the wave may fail. One more stops the rollout.
                        Defaults to 0.
                      format: int32
                      minimum: 0
                      maximum: 2147483647
                      type: integer
                    name:
                      description: name is the name of the wave. The name rest is
                        reserved for the last wave.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must consist of lower-case letters, digits and inner
                          hyphens, and must not be rest, which is the name of the
                          last wave
                        rule: self != 'rest' && self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                    namespaces:
                      description: namespaces limits the wave to the Cinders of these
                        hub namespaces.
                      items:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                        - message: must be the name of a namespace, or * for all;
                            patterns do not work
                          rule: self == '*' || self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: set
                    soak:
                      description: |-
                        soak is how long each changed Cinder must stay ready, with its services up, before
                        the next wave begins. Defaults to 0s.
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: must be a duration in days, hours, minutes and seconds,
                          such as 1d, 4h, 90m or 1h30m
                        rule: size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')
                  required:
                  - name
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            required:
            - namespaces
            type: object
          status:
            default:
              observedGeneration: -1
            description: status is the observed progress.
            properties:
              approvalID:
                description: |-
                  approvalID identifies the changes that need an approval. To approve them, set the
                  annotation cinder.openstack.c5c3.io/approve to this value.
                type: string
              cinders:
                description: |-
                  cinders are the Cinders that have a change. If there are more than 200, the list
                  prefers failed, updating and skipped ones. The counts include all.
                items:
                  description: RolloutCinderStatus is the progress of one Cinder.
                  properties:
                    change:
                      description: change is the ID of its change.
                      type: string
                    name:
                      description: name is the name of the Cinder.
                      type: string
                    namespace:
                      description: namespace is the namespace of the Cinder.
                      type: string
                    needsApproval:
                      description: needsApproval is true if status.approvalID stands
                        for the change of this Cinder.
                      type: boolean
                    reason:
                      description: reason says why the Cinder waits, has failed or
                        is skipped.
                      type: string
                    since:
                      description: since is the time at which the Cinder got this
                        state.
                      format: date-time
                      pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                      type: string
                    state:
                      description: state is Waiting, Updating, Soaking, Updated, Failed
                        or Skipped.
                      type: string
                    uid:
                      description: uid is the UID of the Cinder.
                      type: string
                    wave:
                      description: wave is the name of its wave.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: |-
                  conditions has Ready, which is False while the rollout is stopped or invalid. Its
                  message says what the rollout does, and what to do next.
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
              failed:
                description: failed is the number of Cinders that the change has made
                  unready.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              lastRun:
                description: lastRun is the last run that has ended. It stays until
                  the next run ends.
                properties:
                  endTime:
                    description: endTime is the time at which the rollout became idle.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  failed:
                    description: failed is the number of Cinders that the change has
                      made unready.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  firstFailure:
                    description: firstFailure says which Cinder has failed first,
                      and why.
                    type: string
                  result:
                    description: result is Succeeded, HadFailures or Reverted.
                    type: string
                  skipped:
                    description: skipped is the number of Cinders for which no wave
                      waits, such as paused ones.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  startTime:
                    description: startTime is the time at which the first change arrived.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  updated:
                    description: updated is the number of Cinders that have their
                      change.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  updating:
                    description: updating is the number of Cinders that change or
                      soak.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  waiting:
                    description: waiting is the number of Cinders whose change has
                      no go-ahead.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
              observedGeneration:
                description: observedGeneration is the generation of the spec that
                  this status describes.
                format: int64
                type: integer
              phase:
                description: |-
                  phase is Idle, Settling, WaitingForApproval, Progressing, Soaking, Suspended or
                  Stopped.
                type: string
              record:
                description: |-
                  record has the go-aheads, approvals and results of all Cinders, in a compact form
                  that only the operator reads.
                format: byte
                type: string
              resumeTime:
                description: resumeTime is the time at which an administrator resumed
                  the rollout last.
                format: date-time
                pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              run:
                description: run is the current run. It ends when the rollout is idle,
                  unless all its Cinders were skipped.
                properties:
                  endTime:
                    description: endTime is the time at which the rollout became idle.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  failed:
                    description: failed is the number of Cinders that the change has
                      made unready.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  firstFailure:
                    description: firstFailure says which Cinder has failed first,
                      and why.
                    type: string
                  result:
                    description: result is Succeeded, HadFailures or Reverted.
                    type: string
                  skipped:
                    description: skipped is the number of Cinders for which no wave
                      waits, such as paused ones.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  startTime:
                    description: startTime is the time at which the first change arrived.
                    format: date-time
                    pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                    type: string
                  updated:
                    description: updated is the number of Cinders that have their
                      change.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  updating:
                    description: updating is the number of Cinders that change or
                      soak.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  waiting:
                    description: waiting is the number of Cinders whose change has
                      no go-ahead.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
              skipped:
                description: skipped is the number of Cinders for which no wave waits,
                  such as paused ones.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              stopCause:
                description: stopCause is TooManyFailures or ProgressUnknown while
                  stopID is set.
                type: string
              stopID:
                description: |-
                  stopID identifies the cause of the phase Stopped. To go on, set the annotation
                  cinder.openstack.c5c3.io/resume to this value.
                type: string
              until:
                description: until is the time at which settling or soaking ends.
                format: date-time
                pattern: ^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$
                type: string
              updated:
                description: updated is the number of Cinders that have their change.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              updating:
                description: updating is the number of Cinders that change or soak.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              values:
                description: |-
                  values has the values that the changes of this run set, and those that have
                  failed, in a compact form that only the operator reads.
                format: byte
                type: string
              waiting:
                description: waiting is the number of Cinders whose change has no
                  go-ahead.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              wave:
                description: wave is the name of the current wave.
                type: string
              waves:
                description: waves are the waves in their order.
                items:
                  description: RolloutWaveStatus is the progress of one wave.
                  properties:
                    changed:
                      description: |-
                        changed is true if a Cinder of the wave has had a change in this run, also if
                        that change was reverted or that Cinder is gone.
                      type: boolean
                    cinders:
                      description: cinders is the number of Cinders in the wave, with
                        or without a change.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    failed:
                      description: failed is the number of Cinders that the change
                        has made unready.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    name:
                      description: name is the name of the wave.
                      type: string
                    skipped:
                      description: skipped is the number of Cinders for which no wave
                        waits, such as paused ones.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    updated:
                      description: updated is the number of Cinders that have their
                        change.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    updating:
                      description: updating is the number of Cinders that change or
                        soak.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    waiting:
                      description: waiting is the number of Cinders whose change has
                        no go-ahead.
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                  type: object
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
