// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package upgrade has the one verdict on the release and the image of a Cinder's spec: install it, go on with it,
// abort it, or hold it. The controller, the dry run and admission only put that verdict into their own words.
package upgrade
