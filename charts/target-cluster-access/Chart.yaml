# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v2
name: target-cluster-access
description: The account that a target cluster gives to the cinder-operator of a hub
type: application
version: 0.5.0
appVersion: v0.5.0
# With -0, the range includes the versions of vendors, such as v1.30.3-eks-1.
kubeVersion: ">=1.30.0-0"
keywords: [openstack, cinder, storage, multi-cluster]
