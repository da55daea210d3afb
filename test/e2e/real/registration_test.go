// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/quotasets"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/endpoints"
	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/users"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/images"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// endpointsAt returns the endpoints with this URL.
func (s *site) endpointsAt(t *testing.T, url string) []endpoints.Endpoint {
	t.Helper()
	pages, err := endpoints.List(s.keystone, nil).AllPages(t.Context())
	must(t, err)
	all, err := endpoints.ExtractEndpoints(pages)
	must(t, err)
	return slices.DeleteFunc(all, func(e endpoints.Endpoint) bool { return e.URL != url })
}

func (s *site) addEndpoint(t *testing.T, service, region, url string) string {
	t.Helper()
	opts := endpoints.CreateOpts{Name: region, Availability: gophercloud.AvailabilityPublic, Region: region, URL: url, ServiceID: service}
	created, err := endpoints.Create(t.Context(), s.keystone, opts).Extract()
	must(t, err)
	return created.ID
}

// registerAgain does not wait for the hourly run. The result must differ from the last one.
func (s *site) registerAgain(t *testing.T, reason, message string) {
	t.Helper()
	s.kubectl(t, "delete", "job/cinder-registration")
	s.expectRegistration(t, reason, message)
}

func (s *site) expectRegistration(t *testing.T, reason, message string) {
	t.Helper()
	s.expectSince(t, time.Now(), timeout, harness.Want{Type: v1alpha1.ConditionRegistered, Reason: reason, Message: message})
}

func (s *site) keepsItsEndpoints(t *testing.T) {
	const elsewhere = "https://old.example.org/v3"
	own := s.endpointsAt(t, publicURL)
	if len(own) != 4 {
		t.Fatalf("the endpoints are %+v, want two of each service type", own)
	}
	setURL := func(url string) {
		must(t, endpoints.Update(t.Context(), s.keystone, own[0].ID, endpoints.UpdateOpts{URL: url}).Err)
	}

	// Without the Secret, the Job only checks.
	s.kubectl(t, "delete", "secret/keystone-admin")
	setURL(elsewhere)
	s.registerAgain(t, v1alpha1.ReasonSetupRefused, "is not "+publicURL+"; create Secret keystone-admin")
	setURL(publicURL + "/%(project_id)s")
	s.registerAgain(t, v1alpha1.ReasonSetupComplete, "")
	s.startPod(t, "keystone") // its file has the Secret

	s.addEndpoint(t, own[0].ServiceID, "RegionTwo", elsewhere)
	foreign := s.addEndpoint(t, own[0].ServiceID, "RegionOne", elsewhere)
	s.registerAgain(t, v1alpha1.ReasonSetupRefused, "openstack endpoint delete "+foreign+";")
	must(t, s.lab.AreReady(t.Context(), s.cinder))
	must(t, endpoints.Delete(t.Context(), s.keystone, foreign).Err)
	must(t, endpoints.Delete(t.Context(), s.keystone, own[1].ID).Err)
	s.registerAgain(t, v1alpha1.ReasonSetupComplete, "")
	if here, there := s.endpointsAt(t, publicURL), s.endpointsAt(t, elsewhere); len(here) != 4 || len(there) != 1 {
		t.Errorf("after the repair, the endpoints are %+v and %+v", here, there)
	}
}

// Each change of the Secret starts the Job again. Only a missing endpoint makes the Job log in.
func (s *site) sparesItsAdministrator(t *testing.T) {
	logInWith := func(user, password string) {
		harness.Change(t, s.target, &corev1.Secret{ObjectMeta: named("keystone-admin")}, func(secret *corev1.Secret) {
			secret.StringData = map[string]string{"username": user, "password": password}
		})
	}
	must(t, users.Create(t.Context(), s.keystone, users.CreateOpts{Name: "outsider", Password: "right", DomainID: "default"}).Err)
	must(t, endpoints.Delete(t.Context(), s.keystone, s.endpointsAt(t, publicURL)[0].ID).Err)
	logInWith("outsider", "wrong")
	s.registerAgain(t, v1alpha1.ReasonSetupRefused, "tries again only if you change Secret keystone-admin")
	logInWith("outsider", "right")
	s.expectRegistration(t, v1alpha1.ReasonSetupRefused, "is right, but its user has no role in the project service")
	logInWith("admin", "admin")
	s.expectRegistration(t, v1alpha1.ReasonSetupComplete, "")
}

func (s *site) resetsOnlyItsOwnPassword(t *testing.T) {
	id := s.keystoneID(t, "users", "cinder")
	// Another Cinder leaves this mark when it shares the user.
	must(t, users.Update(t.Context(), s.keystone, id, users.UpdateOpts{Extra: map[string]any{"cinder_other": "used by cinder-operator"}}).Err)
	const next = "pa$$word ${x}"
	harness.Change(t, s.target, &corev1.Secret{ObjectMeta: named("cinder-keystone")}, func(secret *corev1.Secret) { secret.Data["password"] = []byte(next) })
	s.expectRegistration(t, v1alpha1.ReasonSetupRefused, "has another password in Keystone, and others may use it")
	s.logInAs(t, "cinder", "first", "service")

	must(t, users.Update(t.Context(), s.keystone, id, users.UpdateOpts{Extra: map[string]any{"cinder_other": ""}}).Err)
	s.registerAgain(t, v1alpha1.ReasonSetupComplete, "")
	s.logInAs(t, "cinder", next, "service")
}

func (s *site) cachesAnImageOfItsRegion(t *testing.T) {
	// The order of the catalog is arbitrary, so the own Glance is created again, after many others.
	const glance = "http://glance.openstack.svc:9292"
	own := s.endpointsAt(t, glance)
	for _, endpoint := range own {
		must(t, endpoints.Delete(t.Context(), s.keystone, endpoint.ID).Err)
	}
	for i := range 9 {
		s.addEndpoint(t, own[0].ServiceID, fmt.Sprint("Far", i), "http://127.0.0.1:1")
	}
	s.addEndpoint(t, own[0].ServiceID, "RegionOne", glance)
	image := createImage(t, s.glance(t, s.keystone), images.ImageVisibilityPublic)
	member := s.as(s.fromTheCatalog(t, s.api.HTTPClient.Transport, "member", "tenant"))
	v := member.requestVolume(t, "standard", volumes.CreateOpts{ImageID: image})
	s.waitStatus(t, "available", v.resource)

	project := s.keystoneID(t, "projects", "image-cache")
	if got := s.secureSQL(t, "SELECT project_id FROM cinder.volumes WHERE display_name = 'image-"+image+"' AND NOT deleted"); got != project {
		t.Errorf("the cached image belongs to the project %q, want %s", got, project)
	}
	quota, err := quotasets.Get(t.Context(), s.api, project).Extract()
	if err != nil || quota.Volumes != -1 || quota.Gigabytes != -1 {
		t.Errorf("the quota of the internal tenant is %+v: %v", quota, err)
	}
	s.delete(t, v.resource)
}

func (s *site) leavesKeystoneAloneAtItsDeletion(t *testing.T) {
	s.lab.Hub.Delete(t, s.cinder)
	harness.Eventually(t, timeout, "the Cinder is gone", func(ctx context.Context) error { return s.lab.AreGone(ctx, s.cinder) })
	s.waitOutput(t, "^$", "get", "backendtlspolicies", "--output=name")
	s.keystoneID(t, "users", "cinder")
	if left := s.endpointsAt(t, publicURL); len(left) != 4 {
		t.Errorf("the endpoints are %+v", left)
	}
}
