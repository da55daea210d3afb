// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"context"
	"path"
	"slices"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/address"
)

// ReportExports is Report for the exports that the volume services mount. Facts.Backends must be complete.
func ReportExports(ctx context.Context, p *pass.Pass) (string, error) {
	return Export.Report(ctx, p, exportDigests(p)...)
}

func exportDigests(p *pass.Pass) []string {
	var digests []string
	for i := range p.Facts.Backends {
		for _, export := range p.Facts.Backends[i].Pod.Exports {
			// The CSI driver resolves the name, so a short name does not depend on the Cinder's namespace.
			host, local := address.Server(export.Server, "")
			digests = append(digests, Export.Digest(p, local, host, path.Clean(export.Path)))
		}
	}
	slices.Sort(digests)
	return slices.Compact(digests)
}
