# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Values for the Helm chart of mariadb-operator. Its webhook checks the objects that cinder-operator creates.
image: &image {repository: registry.example.org/lab/mariadb-operator, tag: "1"}
nodeSelector: &node {kubernetes.io/hostname: node-2}
webhook: {image: *image, nodeSelector: *node}
certController: {image: *image, nodeSelector: *node}
