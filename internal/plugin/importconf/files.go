// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importconf

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/internal/importer"
)

const (
	manifestsFile, kustomizationFile = "cinder.yaml", "kustomization.yaml"
	kustomization                    = "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n- " + manifestsFile + "\n"
)

// destination is where the command writes.
type destination struct {
	dir, secrets string
	overwrite    bool
}

// resolved returns the absolute path without symbolic links, also if its end does not exist yet.
func resolved(name string) string {
	name, _ = filepath.Abs(name)
	if target, err := filepath.EvalSymlinks(name); err == nil || filepath.Dir(name) == name {
		return target
	}
	return filepath.Join(resolved(filepath.Dir(name)), filepath.Base(name))
}

func (d destination) check() error {
	if d.dir == "" || d.secrets == "" || d.secrets == "-" {
		return errors.New("name a folder for the manifests with --output-dir, and a file for the credentials with --secrets")
	}
	shared := resolved(d.dir)
	for dir := shared; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			shared = dir
			break
		}
	}
	if inside, err := filepath.Rel(shared, resolved(d.secrets)); err == nil && filepath.IsLocal(inside) {
		return fmt.Errorf("--secrets is inside %s, where a commit could publish the credentials; name a file outside it", shared)
	}
	for _, file := range []string{filepath.Join(d.dir, manifestsFile), filepath.Join(d.dir, kustomizationFile), d.secrets} {
		switch info, err := os.Lstat(file); {
		case err != nil:
		case !info.Mode().IsRegular():
			return fmt.Errorf("%s is not a regular file; name another one", file)
		case !d.overwrite:
			return fmt.Errorf("%s exists; add --overwrite to replace it", file)
		}
	}
	return nil
}

// manifests returns the objects for the hub. A Cinder whose pods run in another namespace has its own Namespace.
func manifests(r *importer.Result) ([]*unstructured.Unstructured, error) {
	var objects []any
	if cmp.Or(r.Cinder.Spec.TargetNamespace, r.Cinder.Namespace) != r.Cinder.Namespace {
		keep := map[string]string{"kustomize.toolkit.fluxcd.io/prune": "disabled", "argocd.argoproj.io/sync-options": "Prune=false,Delete=false"}
		objects = append(objects, &corev1.Namespace{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"}, ObjectMeta: metav1.ObjectMeta{Name: r.Cinder.Namespace, Annotations: keep}})
	}
	objects = append(objects, r.Cinder)
	for i := range r.Backends {
		objects = append(objects, &r.Backends[i])
	}
	for i := range r.BackupBackends {
		objects = append(objects, &r.BackupBackends[i])
	}
	return plain(objects)
}

func plain(objects []any) (out []*unstructured.Unstructured, err error) {
	for _, object := range objects {
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
		if err != nil {
			return nil, err
		}
		delete(content, "status")
		out = append(out, &unstructured.Unstructured{Object: content})
	}
	return out, nil
}

func (d destination) write(r *importer.Result, objects []*unstructured.Unstructured) error {
	var typed []any
	for _, name := range slices.Sorted(maps.Keys(r.Secrets)) {
		secret := &corev1.Secret{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}, StringData: map[string]string{}, Data: map[string][]byte{}}
		secret.Name, secret.Namespace = name, cmp.Or(r.Cinder.Spec.TargetNamespace, r.Cinder.Namespace)
		for key, value := range r.Secrets[name] {
			if utf8.ValidString(value) {
				secret.StringData[key] = value
			} else {
				secret.Data[key] = []byte(value)
			}
		}
		typed = append(typed, secret)
	}
	secrets, err := plain(typed)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(d.dir, 0o755); err != nil {
		return err
	}
	if err := writeYAML(d.secrets, secrets, 0o600); err != nil {
		return err
	}
	return errors.Join(writeYAML(filepath.Join(d.dir, manifestsFile), objects, 0o644), create(filepath.Join(d.dir, kustomizationFile), kustomization, 0o644))
}

func writeYAML(name string, objects []*unstructured.Unstructured, mode os.FileMode) error {
	var documents []string
	for _, object := range objects {
		text, err := yaml.Marshal(object.Object)
		if err != nil {
			return err
		}
		documents = append(documents, string(text))
	}
	return create(name, strings.Join(documents, "---\n"), mode)
}

// create makes a new file, because an existing one would keep its mode and its readers.
func create(name, content string, mode os.FileMode) error {
	if err := os.Remove(name); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode) //nolint:gosec // the user names the files
	if err != nil {
		return err
	}
	_, err = f.WriteString(content)
	return errors.Join(err, f.Close())
}
