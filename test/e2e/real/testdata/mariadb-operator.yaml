# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Values for the Helm chart of mariadb-operator. Its webhook checks the objects that cinder-operator creates.
image: &image {repository: registry.example.org/lab/mariadb-operator, tag: "1"}
nodeSelector: &node {kubernetes.io/hostname: node-2}
resources: &resources {requests: {cpu: 50m}} # without a request, a pod starts last on a busy node
webhook: {image: *image, nodeSelector: *node, resources: *resources}
certController: {image: *image, nodeSelector: *node, resources: *resources}
