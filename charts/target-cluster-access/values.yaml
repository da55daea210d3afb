# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# -- Namespaces of this cluster that Cinders may run in. The account gets a Role in each, which lets it read the Secrets
# there. `["*"]` grants access to the whole cluster, including all Secrets
namespaces: [openstack]
# -- Create these namespaces if they do not exist. `helm uninstall` keeps them
createNamespaces: true
# -- Leave out the Secret `cinder-operator-token`. Helm does so itself after you have deleted it, because a new Secret of the
# same name makes the old token valid again. Argo CD and `helm template` need this value for that
externalToken: false
# -- Bind the roles to this user, and create no ServiceAccount and no token. For hub tokens, write
# `ISSUER#system:serviceaccount:c5c3-clusters:cinder-operator-hub`, and for impersonation `c5c3.io:cinder-operator`
user: ""
inlineNFSPolicy:
  # -- Refuse pods with an inline volume of csi-driver-nfs, except in `namespaces`. Otherwise every pod of this cluster can
  # mount the exports of your Cinders
  enabled: true
  # -- More namespaces that may use such volumes, such as those of a second hub. With `namespaces: ["*"]`, list all of them here,
  # or none: then only operators and administrators may add such a volume
  extraNamespaces: []
