# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Copy this file to tilt-settings.yaml, which git ignores, and change what you need. Every line shows the default.

# kind: clusters in containers, with real pods. lab: control planes as processes, with simulated pods and no container engine.
clusters: kind
# Number of target clusters: edge-1, edge-2, ...
targets: 2
# The kind clusters are called <prefix>-hub, <prefix>-edge-1, ...
prefix: cinder
# Apply a Cinder with a backend and a backup target for each target.
samples: true
# Repository of the Cinder image of the samples. By default, the loop builds the recipe in images/cinder.
cinder_image: ""
# OpenStack release that the button "upgrade" sets, also as the image's tag.
upgrade_to: "2026.2"
# More flags for the operator, such as [--zap-log-level=debug].
operator_flags: []
# Ports on 127.0.0.1 that the operator listens on with the lab.
metrics_port: 18080
health_port: 18081
webhook_port: 19443
