// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/preview"
)

const stdin = "-"

// manifests collects the objects of one side.
type manifests struct {
	// namespace is for the objects without one.
	namespace string
	objects   []*unstructured.Unstructured
	byName    map[string]manifest
	disk      *recorder
}

type manifest struct {
	object *unstructured.Unstructured
	source string
}

func nameOf(u *unstructured.Unstructured) string {
	return fmt.Sprintf("%s %s/%s", u.GetKind(), u.GetNamespace(), u.GetName())
}

func readManifests(env *cli.Env, paths []string, namespace string) ([]*unstructured.Unstructured, error) {
	m := &manifests{namespace: namespace, byName: map[string]manifest{}, disk: &recorder{FileSystem: filesys.MakeFsOnDisk()}}
	for _, path := range paths {
		var err error
		if path == stdin {
			err = m.decode(env.In, "the standard input")
		} else {
			err = m.read(path)
		}
		if err != nil {
			env.Filter.ExpectLogs() // a parser may quote the manifest
			env.Filter.Hide(m.disk.credentials(), nil)
			return nil, err
		}
	}
	return m.objects, nil
}

func isKustomization(name string) bool {
	return slices.Contains(konfig.RecognizedKustomizationFileNames(), name)
}

// read reads a file or a folder. As in Flux, a kustomization stands for its folder with all subfolders.
func (m *manifests) read(path string) error {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return fmt.Errorf("read the manifests: %w", err)
	case info.IsDir():
	case isKustomization(info.Name()):
		return m.build(filepath.Dir(path))
	default:
		file, err := os.Open(filepath.Clean(path))
		if err != nil {
			return fmt.Errorf("read the manifests: %w", err)
		}
		defer file.Close()
		return m.decode(file, path)
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		return fmt.Errorf("read the manifests: %w", err)
	}
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return isKustomization(e.Name()) }) {
		return m.build(path)
	}
	for _, e := range entries {
		isManifest := slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(e.Name())))
		if wanted := e.IsDir() || isManifest; !wanted || strings.HasPrefix(e.Name(), ".") {
			continue
		}
		if err := m.read(filepath.Join(path, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// build has the settings of kubectl kustomize, so it runs no plugin.
func (m *manifests) build(folder string) (err error) {
	m.disk.files = nil // an error quotes only the files of its own build
	// Kustomize panics on some invalid files, such as one with an empty target of a replacement.
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("build the kustomization %s: Kustomize has crashed (%v); look for an empty item in its lists", folder, cause)
		}
	}()
	resources, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(m.disk, folder)
	if err != nil {
		return fmt.Errorf("build the kustomization %s: %w", folder, err)
	}
	text, err := resources.AsYaml()
	if err != nil {
		return fmt.Errorf("build the kustomization %s: %w", folder, err)
	}
	return m.decode(bytes.NewReader(text), folder)
}

func (m *manifests) decode(r io.Reader, source string) error {
	documents := yaml.NewYAMLOrJSONDecoder(transform.NewReader(r, unicode.BOMOverride(unicode.UTF8.NewDecoder())), 4096)
	for i := 1; ; i++ {
		var raw runtime.RawExtension
		var document any
		err := documents.Decode(&raw)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil && len(raw.Raw) > 0 {
			err = json.Unmarshal(raw.Raw, &document)
		}
		if err == nil {
			err = m.add(document, source)
		}
		if err != nil {
			return fmt.Errorf("read document %d of %s: %w", i, source, err)
		}
	}
}

// add takes an object or a list, and ignores all that the plan does not read, such as the values of a chart.
func (m *manifests) add(document any, source string) error {
	fields, _ := document.(map[string]any)
	u := &unstructured.Unstructured{Object: fields}
	items, isList := document.([]any)
	if strings.HasSuffix(u.GetKind(), "List") {
		items, _ = fields["items"].([]any)
		isList = true
	}
	for _, item := range items {
		if err := m.add(item, source); err != nil {
			return err
		}
	}
	// Without this error, the object would count as deleted.
	lacksGroup := strings.HasPrefix(u.GetKind(), v1alpha1.KindCinder) && u.GroupVersionKind().Group == ""
	switch {
	case isList:
		return nil
	case lacksGroup:
		return fmt.Errorf("the %s has the apiVersion %q; write %s", u.GetKind(), u.GetAPIVersion(), v1alpha1.GroupVersion)
	case !preview.Reads(u):
		return nil
	case u.GetKind() == "", u.GetName() == "":
		return errors.New("the object needs a kind and a metadata.name; write a name that is a number in quotes")
	}
	if namespace, _, _ := unstructured.NestedFieldNoCopy(fields, "metadata", "namespace"); namespace == nil || namespace == "" {
		u.SetNamespace(m.namespace)
	}
	switch first, exists := m.byName[nameOf(u)]; {
	case !exists:
		m.objects, m.byName[nameOf(u)] = append(m.objects, u), manifest{u, source}
	case !reflect.DeepEqual(first.object, u) && !preview.IsNamespace(u):
		return fmt.Errorf("%s is also in %s, with other values; name only the folders that your tool applies, or rename one of the two", nameOf(u), first.source)
	}
	return nil
}
