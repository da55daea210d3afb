// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"maps"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// object returns an object of a kind of this API.
func object(kind, name string, spec map[string]any) *unstructured.Unstructured {
	out := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	out.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	out.SetName(name)
	return out
}

// created creates an object in a new namespace without webhooks. It returns the stored object.
func created(t *testing.T, object *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	object.SetNamespace(newNamespace(t, schemaOnly))
	if err := hub.Client.Create(t.Context(), object, client.FieldValidation("Strict")); err != nil {
		t.Fatalf("create %s %s: %v", object.GetKind(), object.GetName(), err)
	}
	return object
}

func minimalCinder() map[string]any {
	return map[string]any{
		"openStackRelease": "2026.1",
		"image":            map[string]any{"repository": "registry.example.org/openstack/cinder", "tag": "2026.1"},
		"database":         map[string]any{"host": "mariadb", "database": "cinder", "secretRef": map[string]any{"name": "cinder-db"}},
		"cache":            map[string]any{"servers": []any{"memcached:11211"}},
		"messaging":        map[string]any{"secretRef": map[string]any{"name": "cinder-bus"}},
	}
}

func TestDefaultsOfTheSchemaAreStored(t *testing.T) {
	withBlocks := minimalCinder()
	withBlocks["api"] = map[string]any{"uwsgi": map[string]any{}}
	withBlocks["secretStoreRef"] = map[string]any{"name": "vault"}
	nfs := map[string]any{"cinderRef": map[string]any{"name": "cinder"}, "type": "NFS", "nfs": map[string]any{"server": "nfs", "path": "/a"}}
	rbd := map[string]any{"cinderRef": map[string]any{"name": "cinder"}, "type": "RBD", "rbd": map[string]any{
		"pool": "volumes", "user": "cinder", "monitors": []any{"mon"}, "networks": []any{"10.0.0.0/8"}, "keySecretRef": map[string]any{"name": "key"},
	}}

	for _, test := range []struct {
		name string
		kind string
		spec map[string]any
		want map[string]any // the defaults by path, such as database.replicas
	}{
		{"a Cinder's database and cache", v1alpha1.KindCinder, minimalCinder(), map[string]any{
			"database.replicas": int64(3), "database.storageSize": "100Gi", "cache.replicas": int64(3), "cache.backend": v1alpha1.DefaultCacheBackend,
			"extraConfig": map[string]any{}, "secretConfig": map[string]any{},
		}},
		{"an empty uwsgi block and a store without a kind", v1alpha1.KindCinder, withBlocks, map[string]any{
			"api.uwsgi.processes": int64(v1alpha1.DefaultUWSGIProcesses), "api.uwsgi.threads": int64(v1alpha1.DefaultUWSGIThreads),
			"api.uwsgi.httpKeepAlive": true, "secretStoreRef.kind": string(v1alpha1.SecretStoreKindCluster),
			"database.replicas": int64(3), "database.storageSize": "100Gi", "cache.replicas": int64(3), "cache.backend": v1alpha1.DefaultCacheBackend,
			"extraConfig": map[string]any{}, "secretConfig": map[string]any{},
		}},
		{"an NFS backend", v1alpha1.KindCinderBackend, nfs, map[string]any{"nfs.mountOptions": v1alpha1.DefaultNFSMountOptions}},
		{"an RBD backend", v1alpha1.KindCinderBackend, rbd, map[string]any{"rbd.clusterName": v1alpha1.DefaultCephClusterName}},
		{"an NFS backup backend", v1alpha1.KindCinderBackupBackend, nfs, map[string]any{
			"nfs.mountOptions": v1alpha1.DefaultNFSMountOptions, "fileSize": v1alpha1.DefaultBackupFileSize, "compression": string(v1alpha1.DefaultBackupCompression),
		}},
		{"an RBD backup backend", v1alpha1.KindCinderBackupBackend, rbd, map[string]any{
			"rbd.clusterName": v1alpha1.DefaultCephClusterName, "fileSize": v1alpha1.DefaultBackupFileSize, "compression": string(v1alpha1.DefaultBackupCompression),
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			in := object(test.kind, "defaults", test.spec)
			given := flatten(in.DeepCopy().Object["spec"].(map[string]any), "")
			got := flatten(created(t, in).Object["spec"].(map[string]any), "")
			for path := range given {
				delete(got, path)
			}
			if !reflect.DeepEqual(got, test.want) {
				t.Errorf("the API server added\n%v\nwant\n%v", got, test.want)
			}
		})
	}
}

// flatten returns the values of an object by their path. A list or an empty object is one value.
func flatten(in map[string]any, prefix string) map[string]any {
	out := map[string]any{}
	for name, value := range in {
		if nested, ok := value.(map[string]any); ok && len(nested) > 0 {
			maps.Copy(out, flatten(nested, join(prefix, name)))
			continue
		}
		out[join(prefix, name)] = value
	}
	return out
}

func TestUnsetReplicasStayUnset(t *testing.T) {
	spec := minimalCinder()
	for _, service := range []string{"api", "scheduler", "volume", "backup"} {
		spec[service] = map[string]any{"deployment": map[string]any{}}
	}
	stored := created(t, object(v1alpha1.KindCinder, "replicas", spec))
	for _, service := range []string{"api", "scheduler", "volume", "backup"} {
		deployment, found, err := unstructured.NestedMap(stored.Object, "spec", service, "deployment")
		if err != nil || !found || len(deployment) != 0 {
			t.Errorf("spec.%s.deployment is stored as %v (%v), want an empty block", service, deployment, err)
		}
	}
}

func TestDefaults_AnEmptySchedulingFieldSurvivesAWrite(t *testing.T) {
	spec := minimalCinder()
	spec["jobs"] = map[string]any{"priorityClassName": "", "nodeSelector": map[string]any{}, "tolerations": []any{}, "affinity": map[string]any{}}
	stored := created(t, object(v1alpha1.KindCinder, "opt-out", spec))

	cinder := &v1alpha1.Cinder{}
	hub.Get(t, client.ObjectKeyFromObject(stored), cinder)
	cinder.Labels = map[string]string{"example.org/touched": "true"}
	if err := hub.Client.Update(t.Context(), cinder); err != nil {
		t.Fatalf("update the Cinder: %v", err)
	}
	after := object(v1alpha1.KindCinder, stored.GetName(), nil)
	hub.Get(t, client.ObjectKeyFromObject(stored), after)
	got, _, err := unstructured.NestedMap(after.Object, "spec", "jobs")
	if err != nil || !reflect.DeepEqual(got, spec["jobs"]) {
		t.Errorf("after an update by a typed client, spec.jobs is %v (%v), want %v", got, err, spec["jobs"])
	}
}

func TestSamplesAreAccepted(t *testing.T) {
	files, err := filepath.Glob(config("samples", "*.yaml"))
	if err != nil || len(files) < 3 {
		t.Fatalf("list the samples in config/samples: %v, %d found", err, len(files))
	}
	drivers, err := filepath.Glob(config("samples", "drivers", "*.yaml"))
	if err != nil || len(drivers) == 0 {
		t.Fatalf("list the samples of drivers: %v", err)
	}
	for _, file := range append(files, drivers...) {
		// The samples for production have several objects. test/e2e/lifecycle applies them.
		if name := filepath.Base(file); name == "kustomization.yaml" || strings.HasPrefix(name, "production") {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			obj := &unstructured.Unstructured{}
			if err := read(file, obj); err != nil {
				t.Fatal(err)
			}
			created(t, obj)
		})
	}
}
