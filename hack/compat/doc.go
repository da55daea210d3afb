// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command compat checks that the tree still offers what the newest release of hack/releases.txt offered.
// hack/verify/compatibility.sh runs it in the root of the repository:
//
//	compat                      compare the tree with the baseline of that release
//	compat record NAME SOURCE   write the baseline of the release whose sources are in SOURCE
//
// A baseline is the folder hack/releases/NAME, with two text files:
//
//   - names.txt has the commands, flags, metrics, chart values and names of CRDs (names.go).
//   - schemas.json has the schemas of the CRDs and the charts, without descriptions (schema.go).
//
// The check reports every change that it cannot prove harmless, such as another CEL rule.
// hack/releases/exceptions.txt lists the reported changes that break nothing.
package main
