# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# A consumer of notifications that uses oslo.messaging, like Ceilometer. It prints each message.
apiVersion: v1
kind: Pod
metadata: {name: billing}
spec:
  nodeName: node-2
  containers:
    - name: consumer
      image: registry.example.org/openstack/cinder:2026.1
      env:
        - {name: OS_DEFAULT__TRANSPORT_URL, valueFrom: {secretKeyRef: {name: billing, key: transport_url}}}
        - {name: OS_OSLO_MESSAGING_RABBIT__AMQP_DURABLE_QUEUES, value: "true"}
      command:
        - python3
        - -uc
        - |
          import signal, oslo_messaging
          from oslo_config import cfg
          class Printer:
              def info(self, context, publisher, event, payload, metadata):
                  print(event, payload, context)
          cfg.CONF([])
          transport = oslo_messaging.get_notification_transport(cfg.CONF)
          oslo_messaging.get_notification_listener(transport, [oslo_messaging.Target(topic="notifications")], [Printer()]).start()
          signal.pause()
