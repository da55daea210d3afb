// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"bytes"
	"errors"
	"fmt"
	"io"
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
	disk      *disk
	// isNew is false for the old side, which may have a mistake that the commit repairs.
	isNew bool
	// ignored are the files in the folders that a .sourceignore excludes.
	ignored []string
	// seen has the file of each object of the current path. warnings name what Flux cannot build.
	seen     map[string]string
	warnings []string
}

type manifest struct {
	object *unstructured.Unstructured
	source string
	origin origin
}

func nameOf(u *unstructured.Unstructured) string {
	return fmt.Sprintf("%s %s/%s", u.GetKind(), u.GetNamespace(), u.GetName())
}

func readManifests(env *cli.Env, paths []string, namespace string, isNew bool) (*manifests, error) {
	m := &manifests{namespace: namespace, isNew: isNew, byName: map[string]manifest{}, disk: &disk{FileSystem: filesys.MakeFsOnDisk(), rules: ignoreRules{}}}
	for _, path := range paths {
		m.seen = map[string]string{}
		if err := m.read(env.In, path); err != nil {
			env.Filter.ExpectLogs() // a parser may quote the manifest
			env.Filter.Hide(m.disk.credentials(), nil)
			return nil, err
		}
	}
	return m, nil
}

func isKustomization(name string) bool {
	return slices.Contains(konfig.RecognizedKustomizationFileNames(), name)
}

func (m *manifests) read(input io.Reader, path string) error {
	if path == stdin {
		return m.readFile(input, "the standard input", origin{})
	}
	switch info, err := os.Stat(path); {
	case err != nil:
		return fmt.Errorf("read the manifests: %w", err)
	case info.IsDir():
		return m.readFolder(path, 0)
	case isKustomization(info.Name()):
		return m.build(filepath.Dir(path), origin{})
	}
	return m.open(path, origin{})
}

// readFolder reads a folder with its subfolders. As in Flux, a kustomization stands for all of them.
func (m *manifests) readFolder(folder string, depth int) error {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return fmt.Errorf("read the manifests: %w", err)
	}
	var files, subfolders []string
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		ignored, err := m.disk.rules.ignores(path)
		isManifest := isKustomization(e.Name()) || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(path))
		switch {
		case err != nil:
			return err
		case strings.HasPrefix(e.Name(), "."):
		case e.IsDir():
			subfolders = append(subfolders, path)
		case !isManifest:
		case ignored:
			m.ignored = append(m.ignored, path)
		case isKustomization(e.Name()):
			return m.build(folder, origin{inFolder: true, depth: depth})
		default:
			files = append(files, path)
		}
	}
	for _, path := range files {
		if err := m.open(path, origin{inFolder: true, depth: depth, json: filepath.Ext(path) == ".json"}); err != nil {
			return err
		}
	}
	for _, path := range subfolders {
		if err := m.readFolder(path, depth+1); err != nil {
			return err
		}
	}
	return nil
}

func (m *manifests) build(folder string, from origin) error {
	objects, err := m.disk.objectsOf(folder)
	if err != nil {
		return fmt.Errorf("build the kustomization %s: %w", folder, err)
	}
	return m.decode(bytes.Join(objects, []byte("\n")), folder, from)
}

func (m *manifests) open(path string, from origin) error {
	file, err := os.Open(filepath.Clean(path))
	if err != nil {
		return fmt.Errorf("read the manifests: %w", err)
	}
	defer file.Close()
	return m.readFile(file, path, from)
}

func (m *manifests) readFile(r io.Reader, source string, from origin) error {
	content, err := io.ReadAll(transform.NewReader(r, unicode.BOMOverride(unicode.UTF8.NewDecoder())))
	if err == nil {
		err = checkAliases(content)
	}
	if err == nil && m.isNew {
		err = checkKeys(content)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", source, err)
	}
	from.marked = from.inFolder && bytes.Contains(content, []byte(argoMarker))
	return m.decode(content, source, from)
}

func (m *manifests) decode(content []byte, source string, from origin) error {
	documents := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(content), 4096)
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
			err = m.add(document, source, from)
		}
		if err != nil {
			return fmt.Errorf("read document %d of %s: %w", i, source, err)
		}
	}
}

// add takes an object or a list, and ignores all that the plan does not read, such as the values of a chart.
func (m *manifests) add(document any, source string, from origin) error {
	fields, _ := document.(map[string]any)
	u := &unstructured.Unstructured{Object: fields}
	items, isList := document.([]any)
	if strings.HasSuffix(u.GetKind(), "List") {
		items, _ = fields["items"].([]any)
		isList = true
	}
	for _, item := range items {
		if err := m.add(item, source, from); err != nil {
			return err
		}
	}
	if !isList && from.inFolder && !from.json {
		m.checkForFlux(document, u, source)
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
		m.objects, m.byName[nameOf(u)] = append(m.objects, u), manifest{u, source, from}
	case !reflect.DeepEqual(first.object, u) && !preview.IsNamespace(u):
		return fmt.Errorf("%s is also in %s, with other values; name only the folders that your tool applies, or rename one of the two", nameOf(u), first.source)
	}
	return nil
}
