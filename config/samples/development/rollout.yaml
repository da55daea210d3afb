# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The rollout of the Tilt button. Its times are short enough to watch.
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderRollout
metadata:
  name: samples
  namespace: c5c3-clusters
spec:
  namespaces: [openstack]
  settleTime: 3s
  waves:
  - name: canary
    clusterSelector:
      matchLabels: {stage: canary}
    soak: 5s
