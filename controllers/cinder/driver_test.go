// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const vendorRepository = "registry.example.org/vendor/cinder"

func vendorImage(tag string) *v1alpha1.ImageSpec {
	return &v1alpha1.ImageSpec{Repository: vendorRepository, Tag: tag}
}

// driverBackend creates a backend of type Driver, and a Secret of the same name.
func (f *fixture) driverBackend(name string) *v1alpha1.CinderBackend {
	f.Helper()
	f.secret(name, map[string]string{"san_password": "the first password", "next": "the second password", "ca.crt": "a certificate", "keyring": "a keyring"})
	ref := v1alpha1.KeyRefSpec{Name: name}
	return f.backend(name, func(b *v1alpha1.CinderBackend) {
		b.Spec.Type, b.Spec.NFS, b.Spec.Driver = v1alpha1.CinderBackendTypeDriver, nil, &v1alpha1.DriverBackendSpec{
			Class:         "vendor.Driver",
			SecretOptions: []v1alpha1.DriverSecretOption{{Name: "san_password", SecretRef: ref}},
			Files:         []v1alpha1.DriverFile{{Name: "ca.crt", SecretRef: ref, Option: "driver_ssl_cert_path"}},
			Egress:        []v1alpha1.DriverEgress{{CIDR: "192.0.2.10/32", Ports: []int32{8443}}},
		}
	})
}

// awaitNetworks waits until the egress rules of a NetworkPolicy name exactly these networks.
func (f *fixture) awaitNetworks(name, want string) {
	f.Helper()
	testenv.Eventually(f, "the networks of NetworkPolicy "+name, func(context.Context) error {
		var policy networkingv1.NetworkPolicy
		f.awaitChild(&policy, name)
		var networks []string
		for _, rule := range policy.Spec.Egress {
			for _, to := range rule.To {
				if to.IPBlock != nil {
					networks = append(networks, to.IPBlock.CIDR)
				}
			}
		}
		if got := fmt.Sprint(networks); got != want {
			return fmt.Errorf("they are %s, want %s", got, want)
		}
		return nil
	})
}

func TestDriver_HasANetworkPolicyOfItsOwn(t *testing.T) {
	t.Parallel()
	const volume, backup = "cinder-volume-array", "cinder-backup"
	f := onHub(t)
	f.install()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.NetworkPolicy = allow("clients") })
	b := f.driverBackend("array")
	f.awaitNetworks(volume, "[192.0.2.10/32]")
	f.awaitNetworks(cinderName, "[]")

	// The new pod is not available yet, so the old one may still need its array.
	f.awaitChild(&appsv1.Deployment{}, volume)
	f.edit(b, func() { b.Spec.Driver.Egress = []v1alpha1.DriverEgress{{CIDR: "198.51.100.0/24", Shared: true}} })
	f.awaitNetworks(volume, "[198.51.100.0/24 192.0.2.10/32]")
	f.awaitReady()
	f.awaitNetworks(volume, "[198.51.100.0/24]")
	f.awaitNetworks(backup, "[198.51.100.0/24]")

	f.edit(b, func() {
		b.Spec.Driver.Egress = []v1alpha1.DriverEgress{{CIDR: "198.51.100.0/24", Ports: []int32{3306}}}
	})
	f.awaitGone(&networkingv1.NetworkPolicy{}, backup)
	f.awaitSays(v1alpha1.ConditionNetworkPolicyReady, metav1.ConditionTrue, v1alpha1.ReasonNetworkPolicyReady,
		"all pods can reach the storage of CinderBackend array", "port 3306")

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.NetworkPolicy = nil })
	f.awaitGone(&networkingv1.NetworkPolicy{}, volume)
}

func TestDriver_KeepsItsLastConfigurationWithAnUnusableSecret(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.driverBackend("array")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-array")
	f.awaitReady()
	before := f.generations()
	secret := &corev1.Secret{Namespace: f.ns, Name: "array"}
	f.edit(secret, func() { secret.Data["san_password"] = []byte("from echo\n") })
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends,
		`the key "san_password" of Secret "array" is not one line`, "keeps its last configuration")
	if after := f.generations(); fmt.Sprint(after) != fmt.Sprint(before) {
		t.Errorf("the generations of the Deployments have changed from %v to %v", before, after)
	}
}

func TestBackendImage_FollowsAnUpgrade(t *testing.T) {
	t.Parallel()
	const volume = "cinder-volume-nfs-a"
	install := func(t *testing.T) (*fixture, func(tag string)) {
		t.Helper()
		t.Parallel()
		f := onHub(t)
		f.install()
		b := &v1alpha1.CinderBackend{Namespace: f.ns, Name: "nfs-a"}
		set := func(tag string) { f.edit(b, func() { b.Spec.Image = vendorImage(tag) }) }
		set("2026.1")
		f.awaitImage(volume, vendorRepository+":2026.1")
		f.awaitReady()
		return f, set
	}
	t.Run("the Cinder changes first", func(t *testing.T) {
		f, set := install(t)
		f.bump()
		f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonImageReleaseMismatch,
			"the upgrade to 2026.2 waits", `"2026.1" of CinderBackend nfs-a`)
		if phase := f.get().Status.UpgradePhase; phase != "" {
			t.Errorf("the upgrade is in phase %s", phase)
		}
		set("2026.2")
		f.toPhase(v1alpha1.UpgradePhaseRollingUpdate)
		if got := f.imageOf(volume); got != vendorRepository+":2026.1" {
			t.Errorf("the volume service has the image %s before its turn", got)
		}
		// The user takes the image back in the midst of the upgrade.
		set("2026.1")
		f.setRollout("cinder-scheduler", 0)
		f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices,
			"the upgrade waits until CinderBackend nfs-a has an image of release 2026.2")
		set("2026.2")
		f.awaitImage(volume, vendorRepository+":2026.2")
		f.rollUntil(func(cr *v1alpha1.Cinder) error { return contains(string(cr.Status.UpgradePhase), "Contracting") })
	})
	t.Run("the backend changes first", func(t *testing.T) {
		f, set := install(t)
		before := f.generations()
		set("2026.2")
		f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionTrue, v1alpha1.ReasonAllVolumeServicesReady,
			"keeps the image "+vendorRepository+":2026.1")
		if after := f.generations(); fmt.Sprint(after) != fmt.Sprint(before) {
			t.Errorf("the generations of the Deployments have changed from %v to %v", before, after)
		}
		f.backend("new", func(b *v1alpha1.CinderBackend) { b.Spec.Image = vendorImage("2026.2") })
		f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices,
			"CinderBackend new does not belong to release 2026.1, so its volume service does not start")
		f.bump()
		f.awaitPhase(v1alpha1.UpgradePhaseExpanding)
	})
}
