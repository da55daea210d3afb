apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder
  namespace: openstack
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 5353
      protocol: UDP
    - port: 8053
      protocol: UDP
    - port: 53
      protocol: TCP
    - port: 5353
      protocol: TCP
    - port: 8053
      protocol: TCP
  - ports:
    - port: 3307
      protocol: TCP
  - ports:
    - port: 11211
      protocol: TCP
    - port: 11212
      protocol: TCP
  - ports:
    - port: 5672
      protocol: TCP
    - port: 5673
      protocol: TCP
  - ports:
    - port: 5000
      protocol: TCP
  - ports:
    - port: 9292
      protocol: TCP
  - ports:
    - port: 9311
      protocol: TCP
  - ports:
    - port: 8774
      protocol: TCP
  - ports:
    - port: 2049
      protocol: TCP
  - ports:
    - port: 3300
      protocol: TCP
    - port: 6789
      protocol: TCP
    - endPort: 7568
      port: 6800
      protocol: TCP
    - port: 3301
      protocol: TCP
    - port: 7569
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.244.0.0/16
    - ipBlock:
        cidr: 10.96.0.0/12
  - to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: openshift-dns
  - ports:
    - port: 8778
      protocol: TCP
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: clients
      podSelector:
        matchLabels:
          app: horizon
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: gateways
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: envoy-gateway-system
      podSelector:
        matchExpressions:
        - key: gateway.envoyproxy.io/owning-gateway-namespace
          operator: In
          values:
          - gateways
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: envoy-gateway-system
      podSelector:
        matchExpressions:
        - key: gateway.envoyproxy.io/owning-gatewayclass
          operator: Exists
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: traefik
      podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - traefik
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - traefik
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: projectcontour
      podSelector:
        matchExpressions:
        - key: app
          operator: In
          values:
          - envoy
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: nginx-gateway
      podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - nginx-gateway
          - nginx-gateway-fabric
    - ipBlock:
        cidr: 10.1.0.1/32
    - ipBlock:
        cidr: 10.1.0.2/32
    ports:
    - port: 8776
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  policyTypes:
  - Ingress
  - Egress
