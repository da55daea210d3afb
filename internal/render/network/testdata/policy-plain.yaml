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
    - port: 3306
      protocol: TCP
  - ports:
    - port: 11211
      protocol: TCP
  - ports:
    - port: 5672
      protocol: TCP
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
          kubernetes.io/metadata.name: c5c3-system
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
