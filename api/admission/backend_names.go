// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// backendNames has the rules for spec.names and spec.availabilityZone that need more than the object.
// The schema has the others. old is nil on create.
func (c *check) backendNames(path *field.Path, obj, old *v1alpha1.CinderBackend, facts CinderBackendFacts) {
	names, at := obj.EffectiveNames(), path.Child("names")
	newSection := old == nil || old.EffectiveNames().Section != names.Section
	if newSection && names.Section != obj.Name && catalog.IsSection(names.Section) {
		c.invalid(at.Child("section"), names.Section, "must not be a section of Cinder's own configuration")
	}
	if old == nil && facts.Siblings != nil {
		for i := range facts.Siblings.Items {
			if other := &facts.Siblings.Items[i]; other.Name != obj.Name && other.Spec.CinderRef == obj.Spec.CinderRef && strings.EqualFold(other.ServiceHost(), obj.ServiceHost()) {
				c.invalid(at, obj.ServiceHost(), "CinderBackend %s has the same host and section; choose other names", other.Name)
			}
		}
	}
	if old == nil || old.Status.NamesMutable || facts.Parent == nil {
		return
	}
	cinder := &facts.Parent.Spec
	if cluster := defaultOption(cinder, "cluster"); names.Cluster != old.EffectiveNames().Cluster && old.EffectiveNames().Cluster == "" && names.Cluster != cluster {
		c.invalid(at.Child("cluster"), names.Cluster, "can be added only with the value of cluster in spec.extraConfig of the Cinder, which is %q", cluster)
	}
	zone := old.EffectiveZone(cinder)
	if is := string(obj.Spec.AvailabilityZone); old.Spec.AvailabilityZone == "" && is != "" && is != zone {
		c.invalid(path.Child("availabilityZone"), is, "can be added only with the value that is in effect, which is %q, because the volumes keep their zone", zone)
	}
}

func defaultOption(spec *v1alpha1.CinderSpec, name string) string {
	return v1alpha1.Unquote(spec.ExtraConfig[catalog.DefaultSection][name])
}
