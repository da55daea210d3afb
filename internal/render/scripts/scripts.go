// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package scripts contains the scripts that the pods of a Cinder run from render.ScriptsDir. So an
// image needs only Cinder itself.
//
// The name of their ConfigMap has a digest of the scripts. So running pods keep their version, and a new
// one restarts them. The ConfigMap is not immutable, because the file detaching changes in place.
package scripts

import (
	"embed"
	"encoding/json"
	"fmt"
	"maps"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

//go:embed backend-usage check-heartbeats cinder_driver.py cinder_heartbeat.py cinder_nfs.py cinder_objects.py
//go:embed health host-access.conf keystone on-host sitecustomize.py start sudo
var files embed.FS

// keyDetaching is a file next to the scripts. Each line is the host name of a backend that is being
// detached. The script health does not enable the volume service of such a backend again.
const keyDetaching = "detaching"

// keyProbes is a file next to the scripts. It has the probe of each driver, by Python class.
const keyProbes = "probes.json"

// ConfigMap renders the ConfigMap with all scripts of this directory. detaching are the hosts of
// the volume backends that are being deleted.
func ConfigMap(c *v1alpha1.Cinder, detaching ...string) *corev1.ConfigMap {
	return Version(c, render.ScriptsName(c.Name)+"-"+digest(), fixed(), detaching...)
}

// Version is ConfigMap for any version of the scripts.
func Version(c *v1alpha1.Cinder, name string, scripts map[string]string, detaching ...string) *corev1.ConfigMap {
	data := map[string]string{}
	maps.Copy(data, scripts)
	delete(data, keyDetaching)
	for _, host := range detaching {
		data[keyDetaching] += host + "\n"
	}
	return &corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: c.Namespace, Labels: render.CommonLabels(c.Name)},
		Data:       data,
	}
}

var digest = sync.OnceValue(func() string { return render.Digest(string(must(json.Marshal(fixed()))))[:10] })

// fixed returns the files that are the same for every Cinder.
var fixed = sync.OnceValue(func() map[string]string {
	probes := map[string]storage.Probe{}
	for _, plan := range storage.Plans() {
		if plan.Class != "" {
			probes[plan.Class] = plan.Probe
		}
	}
	data := map[string]string{keyProbes: string(must(json.Marshal(probes)))}
	for _, entry := range must(files.ReadDir(".")) {
		data[entry.Name()] = string(must(files.ReadFile(entry.Name())))
	}
	return data
})

func must[T any](value T, err error) T {
	if err != nil {
		panic(fmt.Sprintf("build the ConfigMap with the scripts: %v", err))
	}
	return value
}
