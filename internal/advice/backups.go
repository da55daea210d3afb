// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"math"
	"net/url"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func bucketInEndpoint(s3 *v1alpha1.S3BackupBackendSpec) []string {
	if s3 == nil {
		return nil
	}
	endpoint, err := url.Parse(strings.ToLower(string(s3.Endpoint)))
	if err != nil {
		return nil
	}
	bucket := strings.ToLower(s3.Bucket)
	if !strings.HasPrefix(endpoint.Hostname(), bucket+".") && !strings.Contains(endpoint.Path+"/", "/"+bucket+"/") {
		return nil
	}
	return []string{"spec.s3.endpoint contains the name of the bucket, which Cinder adds again; name only the server, unless backups already work with this endpoint"}
}

func swiftNames(swift *v1alpha1.SwiftBackupBackendSpec) []string {
	if swift == nil {
		return nil
	}
	return slices.Concat(
		StrayCharacters("spec.swift.username", swift.Username),
		StrayCharacters("spec.swift.userDomainName", swift.UserDomainName),
		StrayCharacters("spec.swift.projectName", swift.ProjectName),
		StrayCharacters("spec.swift.projectDomainName", swift.ProjectDomainName),
		StrayCharacters("spec.swift.container", swift.Container),
	)
}

func largeChunks(spec *v1alpha1.CinderBackupBackendSpec, parent *v1alpha1.CinderSpec) []string {
	size := spec.EffectiveFileSize()
	if spec.RBD != nil || size <= new(v1alpha1.CinderBackupBackendSpec).EffectiveFileSize() {
		return nil
	}
	return restoreMemory("spec.fileSize", size, spec, parent)
}

// restoreMemory returns a note if the backup pod may be too small for a chunk of this size in bytes. Cinder
// holds the whole compressed chunk, and Python holds the result twice at the end of the decompression.
func restoreMemory(subject string, chunk int64, target *v1alpha1.CinderBackupBackendSpec, parent *v1alpha1.CinderSpec) []string {
	needed := 3*float64(chunk) + float64(v1alpha1.DefaultMemory)
	limits := parent.WithBackupDeployment(target.Deployment).EffectiveResources(v1alpha1.ComponentBackup).Limits
	field := "spec.backup.deployment.resources of the Cinder"
	if d := target.Deployment; d != nil && d.Resources != nil {
		field = "spec.deployment.resources"
	}
	if limit := limits.Memory(); limit.IsZero() || limit.AsApproximateFloat64() >= needed {
		return nil
	}
	return []string{fmt.Sprintf("%s: the restore of such chunks can need %.0fGi of memory; raise the limit in %s",
		subject, math.Ceil(needed/(1<<30)), field)}
}
