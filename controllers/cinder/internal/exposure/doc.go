// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package exposure decides how clients reach the API, and which connections the pods have. Its entry point is Steps:
//
//  1. Certificate copies the certificate of the API, if clients would accept it (certificate.go).
//  2. AllowNewConnections opens the NetworkPolicy before the first Job or pod needs that (network_policy.go).
//  3. The step of the API's Deployment calls UnpublishBeforeAuthIsOff before it, and ApplyService and RouteTLS after it.
//  4. HTTPRoute sets HTTPRouteReady (route.go), and NetworkPolicy sets NetworkPolicyReady.
//
// Neither a route nor a load balancer may lead to a pod that runs without authentication.
package exposure
