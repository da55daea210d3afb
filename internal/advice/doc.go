// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package advice finds settings that are valid, but probably do not work in the pods. Most of them come from
// the cinder.conf of another installation. The webhooks and the conditions show the same notes.
//
// A note refuses nothing and changes nothing, because the setting may work as it is. It never quotes a value,
// which may be a credential. All functions are pure, and return their notes in a stable order.
package advice
