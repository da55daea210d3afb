// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package address says which host and which database a spec names, however they are spelled.
package address
