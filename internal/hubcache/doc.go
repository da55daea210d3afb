// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package hubcache makes the manager's cache, which holds the custom resources of the hub. Children
// are not in this cache: package clusters has them, also those on the hub.
package hubcache
