# On target cluster "edge-2"
---
apiVersion: v1
kind: Namespace
metadata:
  name: plugin-dry
spec: {}
status: {}
# On the hub
---
apiVersion: v1
kind: Namespace
metadata:
  name: plugin-dry
spec: {}
status: {}
# On target cluster "edge-2"
---
apiVersion: v1
kind: Namespace
metadata:
  name: c5c3-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cinder-operator-target
  namespace: c5c3-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cinder-operator-children
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - secrets
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - autoscaling.k8s.io
  resources:
  - verticalpodautoscalers
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - backendtlspolicies
  verbs:
  - get
  - create
  - patch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - httproutes
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - k8s.mariadb.com
  resources:
  - databases
  - grants
  - users
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - networking.k8s.io
  resources:
  - networkpolicies
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - apps
  resources:
  - replicasets
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - events
  - pods
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - services/proxy
  verbs:
  - get
- apiGroups:
  - external-secrets.io
  resources:
  - externalsecrets
  - secretstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - k8s.mariadb.com
  resources:
  - mariadbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - memcached.c5c3.io
  resources:
  - memcacheds
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - rabbitmq.com
  resources:
  - rabbitmqclusters
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cinder-operator-cluster
rules:
- apiGroups:
  - ""
  resourceNames:
  - kube-system
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - external-secrets.io
  resources:
  - clustersecretstores
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - discovery.k8s.io
  resourceNames:
  - kubernetes
  resources:
  - endpointslices
  verbs:
  - get
- apiGroups:
  - storage.k8s.io
  resourceNames:
  - nfs.csi.k8s.io
  resources:
  - csidrivers
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: cinder-operator-target-children
  namespace: plugin-dry
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cinder-operator-children
subjects:
- kind: ServiceAccount
  name: cinder-operator-target
  namespace: c5c3-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: cinder-operator-target-cluster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cinder-operator-cluster
subjects:
- kind: ServiceAccount
  name: cinder-operator-target
  namespace: c5c3-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cinder-operator-inline-nfs
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - CREATE
      resources:
      - pods
  validations:
  - expression: '!has(object.spec.volumes) || object.spec.volumes.all(v, !has(v.csi)
      || v.csi.driver != ''nfs.csi.k8s.io'')'
    message: Inline volumes of nfs.csi.k8s.io are reserved for Cinder. Use a PersistentVolumeClaim,
      or ask the administrators of this cluster to add the namespace to the ValidatingAdmissionPolicyBinding
      cinder-operator-inline-nfs.
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cinder-operator-inline-nfs
spec:
  matchResources:
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - plugin-dry
  policyName: cinder-operator-inline-nfs
  validationActions:
  - Deny
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    cinder.openstack.c5c3.io/registration: 00000000-0000-0000-0000-000000000000/c5c3-clusters/edge-2
    kubernetes.io/service-account.name: cinder-operator-target
  generateName: cinder-operator-target-token-
  namespace: c5c3-system
type: kubernetes.io/service-account-token
# On the hub
---
apiVersion: v1
kind: Secret
metadata:
  labels:
    sigs.k8s.io/multicluster-runtime-kubeconfig: "true"
  name: edge-2
  namespace: c5c3-clusters
stringData:
  allowedNamespaces: plugin-dry
  kubeconfig: |
    apiVersion: v1
    clusters:
    - cluster:
        certificate-authority-data: ...
        server: https://edge.example.org:6443
      name: edge-2
    contexts:
    - context:
        cluster: edge-2
        user: cinder-operator-target
      name: edge-2
    current-context: edge-2
    kind: Config
    users:
    - name: cinder-operator-target
      user:
        token: TOKEN-OF-THE-ACCOUNT
  namespaces: plugin-dry
