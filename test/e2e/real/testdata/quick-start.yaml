# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# memcached, and a DNS server for the host names of config/samples. Pods send their queries to their node.
apiVersion: v1
kind: Pod
metadata: {name: dns, namespace: default}
spec:
  hostNetwork: true
  containers:
    - name: dnsmasq
      image: registry.example.org/lab/client:1
      command:
        - dnsmasq
        - --no-daemon
        - --no-resolv
        - --local=/local/
        - --host-record=mariadb.openstack.svc.cluster.local,198.19.0.50
        - --host-record=rabbitmq.openstack.svc.cluster.local,198.19.0.51
        - --host-record=memcached.openstack.svc.cluster.local,198.18.0.102
    - name: memcached
      image: registry.example.org/lab/client:1
      command: [memcached, --user=nobody]
