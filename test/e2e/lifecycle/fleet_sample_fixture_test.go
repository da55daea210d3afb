// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"encoding/base64"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// sampleNamespace is the namespace in config/samples/fleet.
const sampleNamespace = "openstack"

// fleetSample is the Cinder of config/samples/fleet with its backends. The sample has no backend
// with the name of fixture.backend, so that field is empty.
type fleetSample struct {
	fixture
	backends map[string]*v1alpha1.CinderBackend
	// credentials are all credentials that the test has put into Secrets, by name.
	credentials map[string]string
	// refusals are the texts that were readable while the operator refused credentials, by place.
	refusals map[string]string
}

// applySample applies the sample and waits until all of it is Ready.
func applySample(t *testing.T) *fleetSample {
	t.Helper()
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: sampleNamespace, Name: name} }
	f := &fleetSample{
		T: t, edge: lab.Targets[target],
		cinder: &v1alpha1.Cinder{ObjectMeta: named("cinder")}, backup: &v1alpha1.CinderBackupBackend{ObjectMeta: named("rbd-backups")},
		backends: map[string]*v1alpha1.CinderBackend{}, credentials: map[string]string{}, refusals: map[string]string{},
	}
	// The API servers of the lab do not publish their addresses, which a network policy needs.
	lab.Register(t, target, f.edge, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyAPIServerCIDRs] = []byte("192.0.2.200/32") })
	lab.Run(t, "crds", target, "rabbitmq")
	t.Cleanup(func() { lab.Run(t, "crds", target, "--remove", "rabbitmq") })
	createNamespace(t, sampleNamespace)
	// The sample creates the namespace on the target. An earlier run may still be deleting it.
	onTarget := &corev1.Namespace{Name: sampleNamespace}
	f.edge.WaitGone(t, harness.ReadyTimeout, onTarget)
	deleteAtEnd(t, f.edge, onTarget)
	f.operator = lab.StartOperator(t)
	f.edge.ApplySample(t, "fleet/prerequisites.yaml")
	for _, user := range []string{"cinder-a", "cinder-b", "cinder-backup"} {
		s := &corev1.Secret{}
		f.edge.Get(t, f.key("ceph-client-"+user), s)
		f.credentials["Ceph key of "+user] = string(s.Data["userKey"])
	}

	all := []client.Object{f.backup}
	for _, name := range []string{"nfs-a", "nfs-b", "rbd-a", "rbd-b"} {
		f.backends[name] = &v1alpha1.CinderBackend{ObjectMeta: named(name)}
		all = append(all, f.backends[name])
	}
	t.Cleanup(func() {
		// Without its Cinder, a backend is deleted at once.
		for _, obj := range append([]client.Object{f.cinder}, all...) {
			lab.Remove(t, obj)
		}
	})
	lab.Hub.ApplySample(t, "fleet/cinder.yaml")
	for _, obj := range append(all, f.cinder) {
		lab.WaitReady(t, harness.ReadyTimeout, obj)
	}
	return f
}

// cephKey returns a valid Ceph key.
func (f *fleetSample) cephKey(seed string) string {
	key := base64.StdEncoding.EncodeToString([]byte("a key of " + seed))
	f.credentials["Ceph key of "+seed] = key
	return key
}

// setSecret replaces a value in a Secret, as a rotation does.
func (f *fleetSample) setSecret(secret, key, value string) {
	f.Helper()
	s := &corev1.Secret{ObjectMeta: f.named(secret)}
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"stringData":{%q:%q}}`, key, value))
	if err := f.edge.Client.Patch(f.Context(), s, patch); err != nil {
		f.Fatal(err)
	}
}

// files returns the files that the pods of a Deployment mount from Secrets, by path. It omits the
// files from ConfigMaps.
func (f *fleetSample) files(ctx context.Context, deployment string) (map[string]string, error) {
	d := &appsv1.Deployment{}
	if err := f.edge.Client.Get(ctx, f.key(deployment), d); err != nil {
		return nil, err
	}
	pod := &d.Spec.Template.Spec
	files := map[string]string{}
	for _, mount := range pod.Containers[0].VolumeMounts {
		i := slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
		if i < 0 {
			return nil, fmt.Errorf("there is no volume %s", mount.Name)
		}
		for name, items := range mountedSecrets(&pod.Volumes[i]) {
			s := &corev1.Secret{}
			if err := f.edge.Client.Get(ctx, f.key(name), s); err != nil {
				return nil, err
			}
			for _, item := range items {
				file := path.Join(mount.MountPath, item.Path)
				if _, twice := files[file]; twice {
					return nil, fmt.Errorf("%s is mounted twice", file)
				}
				files[file] = string(s.Data[item.Key])
			}
		}
	}
	return files, nil
}

// mountedSecrets returns the Secrets of a volume and their mounted keys.
func mountedSecrets(v *corev1.Volume) map[string][]corev1.KeyToPath {
	secrets := map[string][]corev1.KeyToPath{}
	if v.Secret != nil {
		secrets[v.Secret.SecretName] = v.Secret.Items
	}
	if v.Projected != nil {
		for _, source := range v.Projected.Sources {
			if source.Secret != nil {
				secrets[source.Secret.Name] = append(secrets[source.Secret.Name], source.Secret.Items...)
			}
		}
	}
	return secrets
}

// podUIDs returns the UIDs of the running pods by component, without the pods of Jobs.
func (f *fleetSample) podUIDs() map[string]string {
	f.Helper()
	list := &corev1.PodList{}
	if err := f.edge.Client.List(f.Context(), list, client.InNamespace(sampleNamespace), client.MatchingLabels{"app.kubernetes.io/instance": "cinder"}); err != nil {
		f.Fatal(err)
	}
	uids := map[string][]string{}
	for i := range list.Items {
		pod := &list.Items[i]
		if component := pod.Labels["app.kubernetes.io/component"]; pod.DeletionTimestamp == nil && component != "job" {
			uids[component] = append(uids[component], string(pod.UID))
		}
	}
	out := map[string]string{}
	for component, of := range uids {
		slices.Sort(of)
		out[component] = strings.Join(of, " ")
	}
	return out
}

// expectReplacedPods waits until the pods of these components are replaced and the Cinder is Ready
// again. No other pods may be replaced.
func (f *fleetSample) expectReplacedPods(before map[string]string, want ...string) {
	f.Helper()
	var replaced []string
	harness.Eventually(f, harness.ReadyTimeout, fmt.Sprintf("new pods of %v", want), func(context.Context) error {
		replaced = nil
		now := f.podUIDs()
		for component := range before {
			if now[component] != "" && now[component] != before[component] {
				replaced = append(replaced, component)
			}
		}
		slices.Sort(replaced)
		for _, component := range want {
			if !slices.Contains(replaced, component) {
				return fmt.Errorf("only %v have new pods", replaced)
			}
		}
		return nil
	})
	lab.WaitReady(f, harness.ReadyTimeout, f.cinder)
	if !slices.Equal(replaced, want) {
		f.Errorf("%v have new pods, want %v", replaced, want)
	}
}

// expectDeletedService waits until a Deployment and the Secrets of its backend are gone.
func (f *fleetSample) expectDeletedService(deployment, secrets string) {
	f.Helper()
	f.edge.WaitGone(f, harness.ReadyTimeout, &appsv1.Deployment{ObjectMeta: f.named(deployment)})
	harness.Eventually(f, harness.ReadyTimeout, "no Secret "+secrets, func(ctx context.Context) error {
		names, err := f.renderedSecrets(ctx, secrets)
		if err == nil && len(names) > 0 {
			err = fmt.Errorf("there are %v", names)
		}
		return err
	})
}
