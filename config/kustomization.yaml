# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The operator on a hub, with its webhooks: kubectl apply -k config
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- crd
- deletion-protection/policies.yaml
- inline-nfs/policy.yaml
- rbac/00-namespace.yaml
- rbac/10-service-account.yaml
- rbac/bindings.yaml
- rbac/certificate.yaml
- rbac/hub-workloads.yaml
- rbac/leader-election.yaml
- rbac/role.yaml
- registration-warnings/policy.yaml
- target-access/20-roles.yaml
- webhook/manifests.yaml
- webhook/role.yaml
- manager/manager.yaml
