// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package scripts brings the code of the folder pods into the pods of a Cinder, at render.ScriptsDir. So an
// image needs none of it.
//
// One ConfigMap has all files, under keys with a digest of their content. A pod mounts only the files that it
// runs; pods.go has the table. So a changed file restarts only those pods, and running pods keep their version.
// Only the file detaching changes in place.
//
// The Python modules that the same pods run share a compressed archive, and so a key; pack.go has the format.
package scripts

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
	"c5c3.io/cinder-operator/pods"
)

// fileDetaching has a line with the host name of each backend that is being detached. cinder_health
// does not enable the volume service of such a backend again. Its key has no digest.
const fileDetaching = "detaching"

// annotationDetaching has the digest of fileDetaching. So the metadata of the ConfigMap tells all of its content.
const annotationDetaching = "cinder.c5c3.io/detaching-hash"

// fileProbes has the probe of each driver, by Python class.
const fileProbes = "probes.json"

// maxSize is the number of bytes up to which the ConfigMap takes files of earlier operators. The API
// server refuses more than 1 MiB.
const maxSize = 1000 << 10

// Key returns the key of the ConfigMap for one version of a file.
func Key(path, content string) string {
	return strings.ReplaceAll(path, "/", ".") + "." + render.Digest(content)[:10]
}

var keyPattern = regexp.MustCompile(`\.[0-9a-f]{10}$`)

// IsCode reports whether a key of the ConfigMap has code of some version of the operator.
func IsCode(key string) bool { return keyPattern.MatchString(key) }

// Keys returns the key of each file of this operator, by its path below render.ScriptsDir. All callers
// share the map, and must not change it.
var Keys = sync.OnceValue(func() map[string]string {
	keys := map[string]string{fileDetaching: fileDetaching}
	for _, paths := range groups() {
		key := Key(paths[0], textOf(paths))
		for _, path := range paths {
			keys[path] = key
		}
	}
	return keys
})

// ConfigMap renders the ConfigMap with the files of this operator. detaching are the hosts of the volume
// backends that are being deleted.
func ConfigMap(c *v1alpha1.Cinder, detaching ...string) *corev1.ConfigMap {
	configMap := Revision(c, render.ScriptFilesName(c.Name), current(), detaching...)
	if len(detaching) == 0 {
		configMap.Data[fileDetaching] = "" // a pod cannot start without one of its keys
	}
	configMap.Annotations = map[string]string{annotationDetaching: render.Digest(configMap.Data[fileDetaching])[:10]}
	return configMap
}

// Revision renders a ConfigMap in which an earlier operator has stored one version of all scripts.
func Revision(c *v1alpha1.Cinder, name string, scripts map[string]string, detaching ...string) *corev1.ConfigMap {
	data := make(map[string]string, len(scripts)+1)
	maps.Copy(data, scripts)
	delete(data, fileDetaching)
	for _, host := range detaching {
		data[fileDetaching] += host + "\n"
	}
	return &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap",
		Name: name, Namespace: c.TargetNamespace(), Labels: render.CommonLabels(c.Name),
		Data: data,
	}
}

// OldKeys returns the sorted keys under which other versions of the operator have stored their files.
func OldKeys(data map[string]string) []string {
	var keys []string
	for key := range data {
		if _, ours := current()[key]; !ours && IsCode(key) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// AddOld copies keys from old to data, in the given order. It leaves out a key that would make the
// ConfigMap too large.
func AddOld(data, old map[string]string, keys []string) {
	size := 0
	for key, content := range data {
		size += len(key) + len(content)
	}
	for _, key := range keys {
		if more := len(key) + len(old[key]); size+more <= maxSize {
			data[key], size = old[key], size+more
		}
	}
}

// current returns the content of the files by key.
var current = sync.OnceValue(func() map[string]string {
	data := map[string]string{}
	for _, paths := range groups() {
		content := textOf(paths)
		if isPacked(paths[0]) {
			content = pack(content)
		}
		data[Keys()[paths[0]]] = content
	}
	return data
})

// groups returns the sorted paths of the files of each key.
func groups() map[string][]string {
	byName := map[string][]string{}
	for _, file := range rules() {
		switch {
		case isPacked(file.path):
			byName[file.pods] = append(byName[file.pods], file.path)
		case file.path != fileDetaching:
			byName[file.path] = []string{file.path}
		}
	}
	return byName
}

// textOf returns the content of a key before compression. The digest is that of this text, so that another
// version of Go, which may compress differently, restarts no pod.
func textOf(paths []string) string {
	if !isPacked(paths[0]) {
		return shipped(paths[0], files()[paths[0]])
	}
	var text strings.Builder
	for _, path := range paths {
		text.WriteString(path + "\x00" + shipped(path, files()[path]) + "\x00")
	}
	return text.String()
}

// files returns the files that are the same for every Cinder, by path.
var files = sync.OnceValue(func() map[string]string {
	probes := map[string]storage.Probe{}
	for _, plan := range storage.Plans() {
		if plan.Class != "" {
			probes[plan.Class] = plan.Probe
		}
	}
	data := map[string]string{fileProbes: string(must(json.Marshal(probes)))}
	for _, pattern := range []string{"src/*", "src/*/*"} {
		for _, path := range must(fs.Glob(pods.Files, pattern)) {
			if !must(fs.Stat(pods.Files, path)).IsDir() {
				data[strings.TrimPrefix(path, "src/")] = string(must(pods.Files.ReadFile(path)))
			}
		}
	}
	return data
})

func must[T any](value T, err error) T {
	if err != nil {
		panic(fmt.Sprintf("build the ConfigMap with the scripts: %v", err))
	}
	return value
}
