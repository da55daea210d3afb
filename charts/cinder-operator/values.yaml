# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

image:
  # -- Image of the operator
  repository: registry.example.org/c5c3/cinder-operator
  # -- Tag of the image; defaults to the chart's `appVersion`
  tag: ""
  # -- Digest of the image (`sha256:...`); it takes precedence over the tag
  digest: ""
  # -- Pull policy of the image
  pullPolicy: IfNotPresent
# -- Secrets for pulling the image, as a list of `name: ...`
imagePullSecrets: []

# -- Name of all objects; defaults to `RELEASE-cinder-operator`, or to the name of the Helm release if that contains `cinder-operator`
fullnameOverride: ""

# -- Number of pods. One is the leader, and another takes over if it stops
replicas: 2

# -- Watch custom resources only in this namespace. The account then has Roles instead of ClusterRoles. Defaults to all
# namespaces
watchNamespace: ""
# -- Identity of this hub, written to every object that the operator creates. Defaults to the UID of the namespace `kube-system`.
# Set it to the old value when you rebuild a hub. With `watchNamespace`, Helm looks up the UID; set it if Helm cannot reach
# the cluster (`helm template`, Argo CD)
hubID: ""

# -- Run Cinders without `spec.targetClusterRef` on the hub. With `false`, the operator refuses them. Its account then has no
# access to workloads on the hub. It can read only the Secrets in `clusters.namespace`, and its own certificate
hubWorkloads: true
# -- Namespaces whose CinderBackends may be root on the nodes of the hub (`spec.driver.hostAccess`). A target cluster has this
# list in its registration
hubHostAccessNamespaces: []

clusters:
  # -- Namespace of the Secrets that register target clusters; an empty value disables target clusters
  namespace: c5c3-clusters
  # -- Create that namespace if it does not exist. `helm uninstall` keeps it
  createNamespace: true
  # -- If a registration has no `allowedNamespaces`, serve only the Cinders that have children on its cluster. With `false`, it
  # admits all namespaces
  requireAllowedNamespaces: true
  clusterAPI:
    # -- Further namespaces whose labelled Clusters serve the Cinders of their own namespace. They must exist.
    # The operator may read their Secrets
    namespaces: []
    # -- Addresses that these Clusters may name as server or proxy: networks, host names or `*.DOMAIN`, each with an optional `:PORT`
    servers: []

# -- Log level: `debug`, `info` or `error`
logLevel: info
# -- Additional flags for the operator (docs/reference/flags.md)
extraArgs: []

webhooks:
  # -- Validate and default custom resources with admission webhooks. The operator creates and renews the certificate
  enabled: true
  # -- Let cert-manager issue the certificate. cert-manager must be installed
  certManager: false

deletionProtection:
  # -- Install the admission policies that enforce `spec.deletionProtection`: `true`, `false` or `auto`. `auto` installs them
  # unless the Helm release has no ClusterRole. Helm never deletes them
  enabled: auto

inlineNFSPolicy:
  # -- With `hubWorkloads` and without `watchNamespace`, let only operators and administrators add inline volumes of csi-driver-nfs
  # to workloads. Otherwise every pod of the hub can mount the exports of its Cinders
  enabled: true

policies:
  # -- Limit the images, storage and networks that Cinders and backends may use, for each namespace (docs/install/limit-what-tenants-may-create.md)
  enabled: false
  # -- Limits for all namespaces, as lists: `images`, `priorityClasses`, `nfsExports`, `cephMonitors`, `cephNetworks`, `egress`, `hostnames`.
  # An omitted list allows all values, and an empty list allows none. The lists `serviceAccounts`, `userAndGroupIDs`, `supplementalGroups`,
  # `podLabels`, `podAnnotations`, `serviceTypes`, `serviceAnnotations`, `storageClasses`, `driverClasses` and `hostAccess` allow no value if they are omitted
  limits: {}
  # -- Limits for individual namespaces, as `NAMESPACE: {images: [...]}`. Each list replaces the list with the same name in `limits`
  namespaceLimits: {}
  # -- Contact for changes of the limits, such as "the storage team". Each denial message includes it
  contact: ""

metrics:
  # -- Serve `/metrics` over TLS on port 8443, to callers that may `get` it on the hub. With `false`, anyone who can reach port
  # 8080 can read them
  secure: true
  serviceMonitor:
    # -- Create a ServiceMonitor. The CRDs of the Prometheus operator must be installed
    enabled: false
    # -- Labels by which your Prometheus selects ServiceMonitors
    labels: {}
    # -- Time between two scrapes; defaults to the interval of your Prometheus
    interval: ""
  prometheusRule:
    # -- Create a PrometheusRule with the alerts. The CRDs of the Prometheus operator must be installed
    enabled: false
    # -- Labels by which your Prometheus selects PrometheusRules
    labels: {}
    # -- URL at which you serve the folder `docs/runbooks`, for the links in alerts and dashboards; by default the links have the path in the repository
    runbookURL: ""
  dashboards:
    # -- Create a ConfigMap for each Grafana dashboard
    enabled: true
    # -- Labels by which the sidecar of your Grafana selects dashboards
    labels:
      grafana_dashboard: "1"
    # -- Annotations of the ConfigMaps, such as the folder in Grafana
    annotations: {}

podDisruptionBudget:
  # -- Create a PodDisruptionBudget that keeps one pod available. Ignored with one replica
  enabled: true

networkPolicy:
  # -- Create a NetworkPolicy that allows incoming connections only to the operator's ports
  enabled: true
  # -- NetworkPolicy peers that may read `/metrics`. An empty list allows all
  metricsFrom: []
  # -- NetworkPolicy peers that may call the admission webhooks: the API servers of the hub. An empty list allows all
  webhooksFrom: []
  # -- Limit outgoing connections to these NetworkPolicy egress rules. They must allow DNS and the API servers of the hub and
  # of all targets. An empty list allows all connections
  egress: []

# -- Resource requests and limits of each pod. Larger fleets need more (docs/reference/sizing.md)
resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    memory: 2Gi
# -- Labels of the pods
podLabels: {}
# -- Annotations of the pods
podAnnotations: {}
# -- PriorityClass of the pods
priorityClassName: ""
# -- Node selector of the pods
nodeSelector: {}
# -- Tolerations of the pods
tolerations: []
# -- Affinity of the pods; by default they prefer different nodes
affinity: {}
