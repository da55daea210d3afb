// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestEveryCommandOfTheDocumentationWorks(t *testing.T) {
	root, dir := lab.Root(), clone(t)
	lab.StartOperator(t, harness.QuickProbes()...)
	for _, page := range pages(t, root) {
		if page == lostHubPage || page == recipesPage || page == setUpPage {
			continue // these pages have tests of their own
		}
		commands := pageCommands(t, root, page)
		if len(commands) == 0 {
			continue
		}
		t.Run(page, func(t *testing.T) {
			resetClusters(t)
			if page == fleetPage {
				prepareSites(t)
				defer runPage(t, dir, []command{removeCanary}) // also after a failure, or all later pages fail
			}
			defer renewTokens(t, commands)
			runPage(t, dir, commands)
		})
	}
}

const fleetPage = "docs/change/upgrade-a-fleet.md"

// removeCanary deletes the Cinder that the sample has put in place of the one that each page expects. Its
// backend could not detach without the Secrets of prepareSites.
var removeCanary = command{at: "the end of " + fleetPage, text: `
	kubectl patch cinder cinder -n openstack --type merge -p '{"spec":{"deletionProtection":false}}' &&
	kubectl delete cinders,cinderbackends,cinderbackupbackends --all -n openstack`}

// prepareSites creates on each target what config/samples/gitops needs. The CronJob is a stand-in, because the lab
// has no storage for the claim of the real one.
func prepareSites(t *testing.T) {
	t.Helper()
	for name, target := range lab.Targets {
		target.ProductionSecrets(t, namespace)
		kubectl := func(args ...string) {
			lab.Run(t, append([]string{"kubectl", name, "--", "-n", namespace}, args...)...)
		}
		kubectl("create", "cronjob", "cinder-db-backup", "--image=registry.example.org/mariadb", "--schedule=@yearly")
		t.Cleanup(func() { kubectl("delete", "cronjob", "cinder-db-backup") })
		kubectl("label", "cronjob", "cinder-db-backup", "cinder.openstack.c5c3.io/db-backup-for=cinder")
	}
}

// pageCommands returns the commands that the tests run for a page.
func pageCommands(t *testing.T, root, page string) []command {
	t.Helper()
	return commandsOf(t, blocks(t, root, page))
}

func commandsOf(t *testing.T, all []block) []command {
	t.Helper()
	var commands []command
	for _, b := range all {
		if b.language != "console" || b.notRun != "" {
			continue
		}
		if b.before != "" {
			commands = append(commands, command{at: b.String() + ", needs", text: b.before})
		}
		commands = append(commands, b.commands(t)...)
	}
	return commands
}

// resetClusters restores the registrations and the custom resources that each page expects. The
// previous page may have changed them.
func resetClusters(t *testing.T) {
	t.Helper()
	for name, target := range lab.Targets {
		target.ApplySample(t, "demo/prerequisites.yaml")
		restoreRegistration(t, name, target)
	}
	lab.Hub.Ensure(t, &corev1.Namespace{Name: namespace})

	cinder, backend := &v1alpha1.Cinder{}, &v1alpha1.CinderBackend{}
	sample(t, "cinder.yaml", cinder)
	sample(t, "cinderbackend.yaml", backend)
	removeOthers(t, cinder, backend)
	restore(t, cinder, func(there *v1alpha1.Cinder) bool {
		return there.Status.InstalledRelease == cinder.Spec.OpenStackRelease
	}, func(there *v1alpha1.Cinder) { there.Spec, there.Annotations = cinder.Spec, nil })
	restore(t, backend, func(*v1alpha1.CinderBackend) bool { return true },
		func(there *v1alpha1.CinderBackend) { there.Spec, there.Annotations = backend.Spec, nil })
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, backend)
}

// renewTokens creates new tokens for the targets if the commands have revoked the old ones.
func renewTokens(t *testing.T, commands []command) {
	t.Helper()
	if !slices.ContainsFunc(commands, func(c command) bool { return strings.Contains(c.text, "delete secret cinder-operator-token") }) {
		return
	}
	for name, target := range lab.Targets {
		lab.Run(t, "account", name, "--namespace", harness.SystemNamespace, "--service-account", "cinder-operator", "--out", target.AccountKubeconfig())
	}
}

// restoreRegistration creates the registration of a target, or resets its data.
func restoreRegistration(t *testing.T, name string, target *harness.Cluster) {
	t.Helper()
	kubeconfig, err := os.ReadFile(target.AccountKubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	want := map[string][]byte{v1alpha1.RegistrationKeyKubeconfig: kubeconfig, v1alpha1.RegistrationKeyAllowedNamespaces: []byte(v1alpha1.AdmitsAll)}
	s := &corev1.Secret{
		Name: name, Namespace: harness.ClustersNamespace, Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"},
		Data: want,
	}
	lab.Hub.Ensure(t, s)
	if !reflect.DeepEqual(s.Data, want) {
		harness.Change(t, lab.Hub, s, func(s *corev1.Secret) { s.Data = want })
	}
}

// sample reads the object in a file of config/samples.
func sample(t *testing.T, file string, into client.Object) {
	t.Helper()
	text, err := os.ReadFile(lab.Root("config", "samples", file))
	if err == nil {
		err = yaml.UnmarshalStrict(text, into)
	}
	if err != nil {
		t.Fatalf("read the sample %s: %v", file, err)
	}
}

// removeOthers deletes the other custom resources, which a page has created.
func removeOthers(t *testing.T, cinder *v1alpha1.Cinder, backend *v1alpha1.CinderBackend) {
	t.Helper()
	cinders, backends, backups := &v1alpha1.CinderList{}, &v1alpha1.CinderBackendList{}, &v1alpha1.CinderBackupBackendList{}
	var gone []client.Object
	for _, list := range []client.ObjectList{cinders, backends, backups} {
		if err := lab.Hub.Client.List(t.Context(), list); err != nil {
			t.Fatal(err)
		}
	}
	rollouts := &v1alpha1.CinderRolloutList{}
	if err := lab.Hub.Client.List(t.Context(), rollouts); err != nil {
		t.Fatal(err)
	}
	for i := range rollouts.Items {
		if rollouts.Items[i].Name != v1alpha1.OperatorUpdateRollout {
			gone = append(gone, &rollouts.Items[i])
		}
	}
	for i := range backups.Items {
		gone = append(gone, &backups.Items[i])
	}
	for i := range backends.Items {
		if client.ObjectKeyFromObject(&backends.Items[i]) != client.ObjectKeyFromObject(backend) {
			gone = append(gone, &backends.Items[i])
		}
	}
	for i := range cinders.Items {
		if client.ObjectKeyFromObject(&cinders.Items[i]) != client.ObjectKeyFromObject(cinder) {
			harness.Change(t, lab.Hub, &cinders.Items[i], func(c *v1alpha1.Cinder) { c.Spec.DeletionProtection = nil })
			gone = append(gone, &cinders.Items[i])
		}
	}
	for _, obj := range gone {
		lab.Hub.Delete(t, obj)
	}
	for _, obj := range gone {
		lab.Hub.WaitGone(t, harness.ReadyTimeout, obj)
	}
}

// restore resets the existing object if usable returns true for it. Otherwise it deletes the
// existing object and creates obj.
func restore[T client.Object](t *testing.T, obj T, usable func(T) bool, reset func(T)) {
	t.Helper()
	there := reflect.New(reflect.TypeOf(obj).Elem()).Interface().(T)
	switch err := lab.Hub.Client.Get(t.Context(), client.ObjectKeyFromObject(obj), there); {
	case apierrors.IsNotFound(err):
	case err != nil:
		t.Fatal(err)
	case there.GetDeletionTimestamp() == nil && usable(there):
		harness.Change(t, lab.Hub, there, reset)
		return
	default:
		lab.Hub.Delete(t, there)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, there)
	}
	lab.Hub.Create(t, obj)
}
