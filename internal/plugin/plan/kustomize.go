// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/kustomize/kyaml/resid"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Kustomize compares each object with all others, so its time grows with the square of the regions. The plan
// therefore builds a long list of resources in batches, unless that could change the result.

// batchSize is the number of resources in one build.
const batchSize = 8

// batch has the kustomization files that a build reads with fewer resources, by their paths.
type batch map[string][]byte

// disk is the file system of Kustomize.
type disk struct {
	filesys.FileSystem
	rules ignoreRules
	batch batch
	// files are those of the running build, because its errors quote the values of a secretGenerator.
	files [][]byte
	// refused is the error of a file that Kustomize must not read. Kustomize hides it among others.
	refused error
	// known has each file that was read, because the sites share most of them.
	known map[string][]byte
}

// ReadFile implements filesys.FileSystem.
func (d *disk) ReadFile(path string) (content []byte, err error) {
	content, known := d.known[path]
	if !known {
		if content, err = d.FileSystem.ReadFile(path); err != nil {
			return nil, err
		}
		if err := d.check(path, content); err != nil {
			d.refused = cmp.Or(d.refused, fmt.Errorf("read %s: %w", path, err))
			return nil, d.refused
		}
		d.known[path] = content
	}
	d.files = append(d.files, content)
	if shorter, ok := d.batch[path]; ok {
		return shorter, nil
	}
	return content, nil
}

func (d *disk) check(path string, content []byte) error {
	switch ignored, err := d.rules.ignores(path); {
	case err != nil:
		return err
	case ignored:
		return errors.New("a .sourceignore hides it from Flux, so Flux cannot build the kustomization")
	}
	return checkAliases(content)
}

// build has the settings of kubectl kustomize, so it runs no plugin.
func (d *disk) build(folder string, b batch) (resources resmap.ResMap, err error) {
	d.batch, d.files = b, nil
	// Kustomize panics on some invalid files, such as one with an empty target of a replacement.
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("the build has crashed (%v); look for an empty item in the lists of the kustomization", cause)
		}
	}()
	resources, err = krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(d, folder)
	return resources, cmp.Or(d.refused, err)
}

// objectsOf returns the JSON of each object of a kustomization.
func (d *disk) objectsOf(folder string) ([][]byte, error) {
	d.known = map[string][]byte{}
	objects, separate, err := d.buildAll(folder, d.batchesOf(folder, nil))
	if !separate {
		objects, _, err = d.buildAll(folder, nil)
	}
	return objects, err
}

// buildAll builds each batch, or the whole folder if there is none. separate is false if one batch may need another.
func (d *disk) buildAll(folder string, batches []batch) (objects [][]byte, separate bool, err error) {
	if len(batches) == 0 {
		batches = []batch{nil}
	}
	seen, lacksCinder := map[string]bool{}, false
	for _, b := range batches {
		resources, err := d.build(folder, b)
		if err != nil {
			return nil, len(batches) == 1 || !d.linksResources(false), err
		}
		for _, r := range resources.Resources() {
			id := r.CurId()
			name := resid.NewResIdWithNamespace(id.Gvk, id.Name, id.EffectiveNamespace()).String()
			if seen[name] {
				return nil, true, fmt.Errorf("%s is in it twice; rename one of the two", id)
			}
			text, err := r.MarshalJSON()
			if err != nil {
				return nil, true, fmt.Errorf("%s: %w", id, err)
			}
			seen[name], objects = true, append(objects, text)
		}
		lacksCinder = lacksCinder || hasBackendWithoutCinder(resources)
	}
	return objects, len(batches) == 1 || !d.linksResources(lacksCinder), nil
}

func hasBackendWithoutCinder(resources resmap.ResMap) bool {
	cinders := map[string]bool{}
	var wanted []string
	for _, r := range resources.Resources() {
		if r.GetKind() == v1alpha1.KindCinder {
			cinders[r.GetNamespace()+"/"+r.GetName()] = true
		} else if name, err := r.GetString("spec.cinderRef.name"); err == nil {
			wanted = append(wanted, r.GetNamespace()+"/"+name)
		}
	}
	return slices.ContainsFunc(wanted, func(name string) bool { return !cinders[name] })
}

// These find the settings with which Kustomize carries a value from one resource to another. A false match costs only time.
var (
	sharedSettings = regexp.MustCompile(`\b(vars|openapi|crds)["']?\s*:`)
	references     = regexp.MustCompile(`\bnameReference\b`)
	otherKinds     = regexp.MustCompile(`\b(Secret|ConfigMap|ServiceAccount|Service|PriorityClass)\b`)
)

func (d *disk) linksResources(lacksCinder bool) bool {
	for path, content := range d.known {
		if isKustomization(filepath.Base(path)) && sharedSettings.Match(content) {
			return true
		}
		if mayCross := lacksCinder || otherKinds.Match(content); mayCross && references.Match(content) {
			return true
		}
	}
	return false
}

// batchesOf returns nil if a folder needs only one build. parents are the kustomizations that include it.
func (d *disk) batchesOf(folder string, parents []string) (batches []batch) {
	path, fields := d.splittable(folder)
	if path == "" || slices.Contains(parents, path) {
		return nil
	}
	with := func(resources []any) batch {
		fields["resources"] = resources
		text, _ := yaml.Marshal(fields) // it was decoded from YAML
		return batch{path: text}
	}
	resources, _ := fields["resources"].([]any)
	var small []any
	for _, resource := range resources {
		name, _ := resource.(string)
		inner := d.batchesOf(filepath.Join(filepath.Dir(path), name), append(slices.Clip(parents), path))
		if inner == nil {
			small = append(small, resource)
		}
		for _, b := range inner {
			maps.Copy(b, with([]any{resource}))
			batches = append(batches, b)
		}
	}
	if batches == nil && len(small) <= batchSize {
		return nil
	}
	for some := range slices.Chunk(small, batchSize) {
		batches = append(batches, with(some))
	}
	return batches
}

// perObject are the fields of a kustomization that change each object without a look at the others.
var perObject = []string{
	"apiVersion", "kind", "metadata", "resources", "configurations", "sortOptions", "buildMetadata",
	"namespace", "namePrefix", "nameSuffix", "labels", "commonLabels", "commonAnnotations", "images", "patches",
}

// splittable returns the kustomization of a folder if it has only such fields. The build reports any error in it.
func (d *disk) splittable(folder string) (path string, fields map[string]any) {
	dir, file, err := d.CleanedAbs(folder)
	if err != nil || file != "" {
		return "", nil
	}
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		content, err := d.FileSystem.ReadFile(dir.Join(name))
		if err != nil || checkAliases(content) != nil || yaml.UnmarshalStrict(content, &fields) != nil {
			continue
		}
		for field := range fields {
			if !slices.Contains(perObject, field) {
				return "", nil
			}
		}
		// A patch without a target must find its object.
		patches, _ := fields["patches"].([]any)
		if slices.ContainsFunc(patches, func(patch any) bool { p, _ := patch.(map[string]any); return p["target"] == nil }) {
			return "", nil
		}
		return dir.Join(name), fields
	}
	return "", nil
}
