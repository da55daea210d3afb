// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// volumeType is a type that the script tests. Host is the service of its backend, which decides the zone; it may be empty.
type volumeType struct {
	Name string `json:"name"`
	Host string `json:"host"`
}

// chooseTypes takes the types of the status, because a change of the spec may still wait.
func (r *run) chooseTypes() error {
	c := r.s.Cinder
	hosts := map[string]string{}
	for _, spec := range c.Spec.VolumeTypes {
		if i := slices.IndexFunc(r.backends, func(b *v1alpha1.CinderBackend) bool { return b.Name == spec.Backend }); i >= 0 {
			hosts[string(spec.Name)] = r.backends[i].ServiceHost()
		}
	}
	for _, status := range c.Status.VolumeTypes {
		r.types = append(r.types, volumeType{status.Name, hosts[status.Name]})
	}
	if len(r.types) == 0 {
		return fmt.Errorf("Cinder %s has no applied spec.volumeTypes; leave out --volume-types", client.ObjectKeyFromObject(c))
	}
	return nil
}

// subjects returns what the run tests, and their names.
func (r *run) subjects() (kind string, names []string) {
	for _, t := range r.types {
		names = append(names, t.Name)
	}
	if len(names) > 0 {
		return "type", names
	}
	for _, b := range r.backends {
		names = append(names, b.Name)
	}
	return "backend", names
}

// volumes returns the number of volumes that the run creates.
func (r *run) volumes() int {
	_, names := r.subjects()
	return len(names)
}
