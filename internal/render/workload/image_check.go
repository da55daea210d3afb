// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/urls"
	"c5c3.io/cinder-operator/internal/storage"
)

// LabelImageCheck is on each Job of ImageCheck.
const LabelImageCheck = "cinder.c5c3.io/image-check"

// A feature is an argument of `start check`, which knows its commands and modules. status.checkedImages stores the names, so
// a new name for an existing setting would make an update of the operator check working Cinders.
var (
	lockFeatures    = map[string][]string{urls.SchemeEtcd: {"etcd"}, urls.SchemeEtcdTLS: {"etcd"}, urls.SchemeValkey: {"valkey"}}
	storageFeatures = map[storage.ProbeTest]string{storage.ProbeCephPool: "ceph", storage.ProbeS3: "s3", storage.ProbeSwift: "swift"}
	// Each of these has its own Job, so that its absence holds only the services that need it.
	separateFeatures = append(slices.Sorted(maps.Values(storageFeatures)), featureHostAccess)
)

const featureHostAccess = "host-access"

// CommonFeatures returns what each image of a Cinder needs, also that of a backend.
func CommonFeatures(f render.Facts) []string {
	return append([]string{"volume"}, lockFeatures[f.LockScheme]...)
}

// CinderFeatures returns what spec.image needs without any storage.
func CinderFeatures(c *v1alpha1.Cinder, f render.Facts) []string {
	features := append(CommonFeatures(f), "services")
	if c.Spec.KeystoneEnabled() {
		features = append(features, "keystone")
	}
	return features
}

// StorageFeatures returns what an image needs to read and write these storages.
func StorageFeatures(all ...render.Backend) (features []string) {
	for _, b := range all {
		if feature, ok := storageFeatures[b.Probe.Test]; ok {
			features = append(features, feature)
		}
		if b.Pod.Host != nil {
			features = append(features, featureHostAccess)
		}
	}
	return features
}

// BackupFeatures returns what the backup service needs to read and write the volumes of a backend.
func BackupFeatures(b render.Backend) (features []string) {
	if feature, ok := storageFeatures[b.Probe.Test]; ok {
		features = append(features, feature)
	}
	if access := b.DataPath.Host; access != nil && access.Backups {
		features = append(features, featureHostAccess)
	}
	return features
}

// releasePrefix begins the feature that names a major version of Cinder.
const releasePrefix = "cinder-"

// ReleaseFeature returns the feature of an image that has the Cinder of a release. 2025.1 has version 26, and each release adds one.
func ReleaseFeature(release string) string {
	var year, half int
	_, _ = fmt.Sscanf(release, "%d.%d", &year, &half) // the schema has checked the form
	return releasePrefix + strconv.Itoa(26+2*(year-2025)+half-1)
}

// IsReleaseFeature reports whether a feature is a result of ReleaseFeature.
func IsReleaseFeature(feature string) bool { return strings.HasPrefix(feature, releasePrefix) }

// ImageCheckFor returns the name of the Job that checks a feature.
func ImageCheckFor(cinder, image, feature string) string {
	if slices.Contains(separateFeatures, feature) || IsReleaseFeature(feature) {
		return render.ImageCheckName(cinder, image, feature)
	}
	return render.ImageCheckName(cinder, image)
}

// SkipsImageCheck reports whether the user accepts any image for a Cinder.
func SkipsImageCheck(c *v1alpha1.Cinder) bool {
	return c.Annotations[v1alpha1.AnnotationSkipImageCheck] == "true"
}

// imageCheckScript checks the image for features, and then runs its arguments. The findings become one line, because a
// condition quotes only the last one.
const imageCheckScript = `if [ ! -x /etc/cinder ]; then
  echo "the image lacks a readable /etc/cinder; add the group $(stat -L -c %%g /etc/cinder) to spec.supplementalGroups"
  exit 1
fi
lacks=$(` + start + ` check %s 2>&1) && exec "$@"
code=$?
echo "$lacks" | sed '1!s/^the image lacks//' | paste -s -d ';' -
exit "$code"
`

func afterImageCheck(features []string, command ...string) []string {
	return append([]string{"/bin/sh", "-c", fmt.Sprintf(imageCheckScript, strings.Join(features, " ")), "image-check"}, command...)
}

// ImageCheck renders a Job that succeeds if an image has the features. The first of them decides its name.
// It has no deadline, so it outlasts an outage of the registry. It gets no credentials, because no wave may have tried the image yet.
func ImageCheck(c *v1alpha1.Cinder, f render.Facts, image v1alpha1.ImageSpec, features []string) *batchv1.Job {
	check := job(withOverrides(c, render.Backend{Image: &image}), f, jobIntent{
		name: ImageCheckFor(c.Name, image.Reference(), features[0]), command: afterImageCheck(features, "true"), script: scripts.Start,
		rerun: strings.Join(features, " "), env: []corev1.EnvVar{}, unconfigured: true, failsAtOnce: []int32{1},
	})
	check.Labels[LabelImageCheck] = "true"
	return check
}
