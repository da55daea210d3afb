// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"cmp"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// A ConfigMap that does not know the lists for pods permits none of their fields. What a Cinder
// already has stays.
func TestLimits_OfPodsPermitNothingByDefault(t *testing.T) {
	free, limited := newNamespace(t, withPolicies), newNamespace(t, withPolicies)
	service := func(s *v1alpha1.CinderSpec) *v1alpha1.APIServiceSpec {
		s.API = cmp.Or(s.API, &v1alpha1.APISpec{Service: &v1alpha1.APIServiceSpec{}})
		return s.API.Service
	}
	fields := map[string]func(*v1alpha1.CinderSpec){
		"serviceAccounts":    func(s *v1alpha1.CinderSpec) { s.ServiceAccountName = "cinder" },
		"userAndGroupIDs":    func(s *v1alpha1.CinderSpec) { s.UserAndGroupIDs = v1alpha1.IDsFromCluster },
		"supplementalGroups": func(s *v1alpha1.CinderSpec) { s.SupplementalGroups = []int32{165} },
		"podLabels":          func(s *v1alpha1.CinderSpec) { s.PodLabels = map[string]string{"team": "storage"} },
		"podAnnotations":     func(s *v1alpha1.CinderSpec) { s.PodAnnotations = map[string]string{"team": "storage"} },
		"serviceTypes": func(s *v1alpha1.CinderSpec) {
			s.KeystoneEndpoint, s.ServiceUser = "https://keystone.example.org", &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "user"}}
			service(s).Type = corev1.ServiceTypeLoadBalancer
		},
		"serviceAnnotations": func(s *v1alpha1.CinderSpec) { service(s).Annotations = map[string]string{"team": "storage"} },
		"storageClasses": func(s *v1alpha1.CinderSpec) {
			s.Volume = &v1alpha1.VolumeSpec{ImageConversion: &v1alpha1.ImageConversionSpec{Size: resource.MustParse("200Gi")}}
		},
	}
	limit(t, func(data map[string]string) {
		clear(data)
		for list := range fields {
			data[free+"."+list] = "*"
		}
	})
	plain := harness.Cinder(limited, "cinder", "")
	plain.Spec.ServiceAccountName, plain.Spec.DeletionProtection = "default", new(true)
	permits(t, plain)
	older := harness.Cinder(free, "cinder", "")
	for _, set := range fields {
		cinder := plain.DeepCopy()
		set(&cinder.Spec)
		refuses(t, cinder, "Permitted: [].")
		set(&older.Spec)
	}
	hub.Create(t, older)

	limit(t, func(data map[string]string) { clear(data) })
	harness.Change(t, hub, older, func(c *v1alpha1.Cinder) { c.Spec.Region = "region-2" })
	for want, change := range map[string]func(*v1alpha1.CinderSpec){
		"spec.podLabels: team is not permitted":      func(s *v1alpha1.CinderSpec) { s.PodLabels["team"] = "other" },
		"spec.jobs.podLabels: team is not permitted": func(s *v1alpha1.CinderSpec) { s.Jobs = &v1alpha1.JobSpec{PodMetadata: s.PodMetadata} },
		"storageClassName: it must be set":           func(s *v1alpha1.CinderSpec) { s.Volume.ImageConversion.Size = resource.MustParse("2Ti") },
	} {
		changed := older.DeepCopy()
		change(&changed.Spec)
		if err := hub.Client.Update(t.Context(), changed); !isRefusal(err, want) {
			t.Errorf("the response does not contain %q: %v", want, err)
		}
	}
	harness.Change(t, hub, older, func(c *v1alpha1.Cinder) { c.Spec = plain.Spec })
}

func TestLimits_OfABackend(t *testing.T) {
	limited, free := newNamespace(t, withPolicies), newNamespace(t, withPolicies)
	limit(t, func(data map[string]string) {
		delete(data, "driverClasses")
		data[free+".driverClasses"] = "*"
	})
	b := harness.Backend(harness.Cinder(limited, "cinder", ""), "array")
	b.Spec.Type, b.Spec.NFS, b.Spec.Driver = v1alpha1.CinderBackendTypeDriver, nil, &v1alpha1.DriverBackendSpec{Class: "vendor.Driver"}
	b.Spec.Image = &v1alpha1.ImageSpec{Repository: "registry.example.org/openstack/vendor", Tag: "2026.1"}
	refuses(t, b, "spec.driver.class: vendor.Driver is not permitted. Permitted: [].")
	b.Namespace = free
	hub.Create(t, b)
	harness.Change(t, hub, b, func(b *v1alpha1.CinderBackend) { b.Spec.Image = nil })
}
