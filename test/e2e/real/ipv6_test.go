// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"os"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// This is the case of `make e2e-ipv6`. No pod, Service or server has an IPv4 address.
func TestIPv6Only(t *testing.T) {
	if os.Getenv("CINDER_E2E_FLEET") == "" {
		t.Skip("this test needs root on Debian; `make e2e-ipv6` runs it")
	}
	const nfsServer = "fd00:c5c3::2049"
	f, _ := newSmallLab(t, harness.Options{IPv6: true}, func(c *v1alpha1.Cinder) {
		c.Spec.VolumeTypes = nil
		c.Spec.Coordination = &v1alpha1.CoordinationSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "locks"}}
	})
	f.exportFolder = f.cinder.Namespace
	f.startLockServer(t)
	f.lab.Hub.Create(t, f.cinder)
	f.startCeph(t)
	must(t, os.Symlink("nfs.example.org", f.lab.Path("exports", nfsServer)))

	nfs, ceph := harness.Backend(f.cinder, modelNFS), harness.Backend(f.cinder, modelCeph)
	nfs.Spec.NFS.Server = nfsServer
	ceph.Spec.Type, ceph.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
	ceph.Spec.RBD = &v1alpha1.RBDBackendSpec{RBDPoolSpec: f.smallPool(t, "volumes")}
	backups := f.modelBackups(t, toCeph)
	backups.Spec.RBD.Monitors[0] = "[v2:[" + backups.Spec.RBD.Monitors[0] + "]:3300/0]"
	ceph.Spec.RBD.ClusterName = "volumes" // its list of monitors has another form
	f.lab.Hub.Create(t, backups)
	f.attach(t, nfs, ceph)
	f.lab.WaitFor(t, timeout, f.cinder, harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue})
	for name, pod := range f.pods(t) {
		if ips := pod.Status.PodIPs; len(ips) != 1 || net.ParseIP(ips[0].IP).To4() != nil {
			t.Errorf("pod %s has the addresses %v", name, ips)
		}
	}
	f.restoreAndDelete(t, f.startBackup(t, modelNFS), f.startBackup(t, modelCeph))
	t.Run("with TLS", f.servesTLSOnItsPod)
}

func (f *fixture) servesTLSOnItsPod(t *testing.T) {
	certificate := newCertificate(t, apiHost)
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("api-tls"), Data: certificate})
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.API.TLS = &v1alpha1.APITLSSpec{SecretRef: v1alpha1.SecretNameRefSpec{Name: "api-tls"}}
	})
	f.waitSetUp(t, v1alpha1.ConditionUpToDate)
	f.waitReady(t)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(certificate["ca.crt"])
	api := f.apiVersion("3.0")
	api.HTTPClient = http.Client{Transport: withAPIKey{&http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: apiHost}}, f.target, f.cinder}}
	root := "https://" + net.JoinHostPort(f.podsOf(t, render.ComponentAPI)[0].Status.PodIP, "8776") + "/v3/"
	var versions struct{ Versions []any }
	if _, err := api.Get(t.Context(), root, &versions, nil); err != nil || len(versions.Versions) == 0 { //nolint:bodyclose // Get closes it
		t.Errorf("GET %s: %v, %v", root, versions, err)
	}
}
