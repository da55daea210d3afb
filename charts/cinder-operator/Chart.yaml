# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v2
name: cinder-operator
description: Runs OpenStack Cinder on many clusters, from one hub
type: application
version: 0.5.0
appVersion: v0.5.0
kubeVersion: ">=1.31.0-0"
keywords: [openstack, cinder, storage, multi-cluster]
