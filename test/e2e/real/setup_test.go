// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const publicURL = "https://cloud.example.org/volume/v3"

// site is the Cinder of testdata/cinder-with-setup.yaml. Its clients go through Traefik.
type site struct {
	*fixture
	// member has the token of a user of the project "tenant".
	member *fixture
}

// This is the case of `make e2e-setup`.
func TestSetup(t *testing.T) {
	s := newSite(t)
	t.Run("types", s.offersItsTypes)
	t.Run("drift", s.repairsDrift)
	t.Run("refusals", s.reportsTypesThatDoNotWork)
	job := s.kubectl(t, "get", "job/cinder-volume-types", "--output=jsonpath={.metadata.uid}")
	t.Run("image cache with Glance in several regions", s.cachesAnImageOfItsRegion)
	t.Run("audit log", s.writesAnAuditLog)
	t.Run("renewal", s.renewsItsCertificate)
	t.Run("notifications", s.notifiesThroughAnOutage)
	t.Run("usage", s.sendsItsUsage)
	t.Run("endpoints", s.keepsItsEndpoints)
	t.Run("administrator", s.sparesItsAdministrator)
	t.Run("password", s.resetsOnlyItsOwnPassword)
	t.Run("bus with TLS", s.auditsToABusWithTLS)
	if s.kubectl(t, "get", "job/cinder-volume-types", "--output=jsonpath={.metadata.uid}") != job {
		t.Error("the Job of the volume types has run again, although they have not changed")
	}
	t.Run("deletion", s.leavesKeystoneAloneAtItsDeletion)
}

func newSite(t *testing.T) *site {
	t.Helper()
	s := &site{fixture: newFleet(t, "glance")}
	s.logIn(t)
	s.startKeystoneFront(t)
	if !s.has(t, "secret/secure-tls") { // an environment that is kept has it already
		s.lab.Run(t, "crds", s.target.Name, "gateway-api")
		s.target.Create(t, &corev1.Secret{ObjectMeta: named("secure-tls"), Data: newCertificate(t, "secure.openstack.svc", "cloud.example.org")})
		s.target.Create(t, &corev1.Secret{ObjectMeta: named("api-tls"), Data: newCertificate(t, apiHost)})
		s.rabbitmqctl(t, "add_vhost", "billing")
		s.target.Create(t, &corev1.Secret{ObjectMeta: named("billing"), StringData: s.createLogins(t, "billing", "billing")})
		s.createCephUser(t, "volumes", "volumes")
	}
	s.startPod(t, "secure")
	s.startGlance(t)
	transport := s.startTraefik(t)
	began := time.Now()
	s.apply(t, "cinder-with-setup.yaml")
	s.waitReady(t)
	t.Logf("the Cinder is Ready after %s", time.Since(began).Round(time.Second))
	s.api = s.fromTheCatalog(t, transport, "admin", "service")
	s.member = s.as(s.fromTheCatalog(t, transport, "member", "tenant"))
	return s
}

// fromTheCatalog returns a client of the endpoint that a user finds in Keystone.
func (s *site) fromTheCatalog(t *testing.T, transport http.RoundTripper, user, project string) *gophercloud.ServiceClient {
	t.Helper()
	provider := s.logInAs(t, user, user, project).ProviderClient
	provider.HTTPClient.Transport = transport
	api, err := openstack.NewBlockStorageV3(provider, gophercloud.EndpointOpts{Region: "RegionOne"})
	must(t, err)
	return api
}

func (s *site) secureSQL(t *testing.T, statements string) string {
	t.Helper()
	return s.exec(t, "secure", "mariadb", "--skip-ssl", "--skip-column-names", "--execute", statements)
}

// waitOutput waits until the output of kubectl matches a regular expression, and returns that output.
func (s *site) waitOutput(t *testing.T, pattern string, args ...string) (output string) {
	t.Helper()
	harness.Eventually(t, timeout, fmt.Sprintf("kubectl %s prints %s", args, pattern), harness.Seldom(func(context.Context) error {
		if output = s.kubectl(t, args...); !regexp.MustCompile(pattern).MatchString(output) {
			return fmt.Errorf("it ends with %s", output[max(0, len(output)-1000):])
		}
		return nil
	}))
	return output
}
