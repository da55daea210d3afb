# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# What a Cinder needs on its target cluster. This folder is the same for all sites.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- secrets.yaml
- db-backup.yaml
- inline-nfs-policy.yaml
# Without Rook, remove these two, and add ceph-client-cinder-a to secrets.yaml.
- rook.yaml
- rook-key.yaml
images:
- name: registry.example.org/mariadb
  newName: registry.example.org/mariadb # Write your image of MariaDB here.
  newTag: "11.8"
