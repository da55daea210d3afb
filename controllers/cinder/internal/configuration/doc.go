// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package configuration applies what all pods of a Cinder mount. Its entry point is Steps.Run, which
//
//  1. applies the scripts (scripts.go),
//  2. reads the Secrets and ConfigMaps that the configuration needs (inputs.go, memcached.go),
//  3. applies the rendered files as revisions, and deletes old ones (steps.go),
//  4. sets ExtraConfigHealthy (extra_config.go), and lets package credentials set SecretsReady, and
//  5. deletes the ConfigMaps of earlier operators (old_config_maps.go) that no pod needs (pod_use.go).
//
// Stage does the same for a check or a migration, with specs that the services do not have yet (staging.go).
package configuration
