// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package certificates serves the TLS certificate of the webhooks and the metrics from a Secret. By
// default it also creates and renews the certificate in that Secret.
//
// Every replica watches the Secret and serves its current certificate. So the pod mounts no Secret,
// and a renewal needs no restart. Only the leader writes the Secret. It creates a CA and a server
// certificate with the functions of open-policy-agent/cert-controller, and writes the CA into the
// webhook configurations. It renews both certificates long before they expire, and replaces them if
// the Secret is missing, expired or damaged. While the API server does not trust a new CA yet, the
// replicas serve the valid certificate of the previous CA.
//
// The package does not use the controller of cert-controller. That controller ends the process if
// the Secret is missing or the webhook configurations cannot be written. It also watches every
// Secret of the namespace, and waits until the Secret is mounted.
//
// With cert-manager, this package only watches the Secret. cert-manager then writes the Secret, and
// also the CA in the webhook configurations, which have an annotation for it.
package certificates
