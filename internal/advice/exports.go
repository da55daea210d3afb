// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"path"
	"slices"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// unmountedExport finds an export that only options name. Cinder prefers nas_host and nas_share_path to the
// shares file, and computes the mount point from their exact spelling.
func unmountedExport(spec *v1alpha1.CinderBackendSpec, parent *v1alpha1.CinderSpec) []string {
	if spec.NFS == nil && spec.Driver == nil {
		return nil
	}
	exports := spec.Exports()
	options := map[string]string{}
	// [backend_defaults] also reaches drivers without NFS, which ignore these options.
	for _, section := range sortedKeys(parent.ExtraConfig) {
		if catalog.SectionName(section) != backendDefaults {
			continue
		}
		if len(exports) > 0 || readsSharePath(spec.Driver, parent) {
			maps.Copy(options, parent.ExtraConfig[section])
		}
	}
	maps.Copy(options, spec.ExtraOptions)
	host, share := v1alpha1.Unquote(options["nas_host"]), v1alpha1.Unquote(options["nas_share_path"])
	named := host != "" || share != ""
	field := "spec.nfs"
	if spec.Driver != nil {
		field = "spec.driver.exports"
		named = named || slices.ContainsFunc(spec.Driver.SecretOptions, func(o v1alpha1.DriverSecretOption) bool { return o.Name == "nas_share_path" })
	}
	listed := slices.ContainsFunc(exports, func(e v1alpha1.NFSExportSpec) bool { return e.Export() == host+":"+share })
	mountsNone := named && len(exports) == 0
	mountsOthers := host != "" && path.IsAbs(share) && !listed
	if mountsNone || mountsOthers {
		return []string{"nas_host and nas_share_path name an export that the nodes do not mount for the pods; add it to " + field + " with the same spelling"}
	}
	return nil
}

func readsSharePath(driver *v1alpha1.DriverBackendSpec, parent *v1alpha1.CinderSpec) bool {
	options, known := catalog.For(parent.OpenStackRelease)
	return known && driver != nil && options.DriverOption(driver.Class, "nas_share_path")
}
