apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: cinder-operator
    app.kubernetes.io/name: cinder
  name: cinder
  namespace: openstack
spec:
  ipFamilyPolicy: PreferDualStack
  ports:
  - name: api
    port: 8776
    protocol: TCP
    targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/name: cinder
  type: ClusterIP
status:
  loadBalancer: {}
