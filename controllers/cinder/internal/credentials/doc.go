// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package credentials reads the Secrets of the user, and derives those of the pods. Its entry point is Steps:
//
//  1. Secrets waits for the secret store and the credentials, and renders the Secret of the service user (secrets.go).
//  2. TransportURL renders the Secret with the URL of the message bus (transport_url.go, rabbitmq.go).
//  3. Report sets SecretsReady, when the configuration is rendered too (steps.go).
//
// A step that lacks a credential sets SecretsReady to False with inputs.Wait, which ends the pass.
package credentials
