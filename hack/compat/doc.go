// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Command compat checks that the tree still offers what each release of hack/releases.txt offered.
// hack/verify/compatibility.sh runs it in the root of the repository:
//
//	compat                      compare the tree with the baseline of each release
//	compat record NAME SOURCE   write the baseline of the release whose sources are in SOURCE
//
// A baseline is the folder hack/releases/NAME, with three text files:
//
//   - go-api.txt has the exported declarations as Go source, for apidiff (goapi.go).
//   - names.txt has the commands, flags, metrics, chart values and names of CRDs (names.go).
//   - schemas.json has the schemas of the CRDs and the charts, without descriptions (schema.go).
//
// The check reports every change that it cannot prove harmless, such as another CEL rule.
// Limits that only refuse what no release could decode are harmless (decodable.go).
// hack/releases/exceptions.txt lists the reported changes that break nothing.
package main
