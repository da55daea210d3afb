// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"regexp"
	"slices"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

var (
	// routePath matches the characters that the Gateway API allows in a path.
	routePath = regexp.MustCompile(`^/(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|%[0-9a-fA-F]{2})*$`)
	// versionEnding matches the ending that Cinder removes from the links of its version discovery.
	versionEnding = regexp.MustCompile(`v[1-9]+$`)
)

// route warns of values for which the API server refuses the HTTPRoute. Stored Cinders may have such
// values, so they are no errors.
func (c *check) route(path *field.Path, g *v1alpha1.GatewaySpec) {
	if g == nil {
		return
	}
	const refused = "%s: not valid in an HTTPRoute, so the API is not published; %s"
	if g.Hostname != "" && len(validation.IsDNS1123Subdomain(strings.TrimPrefix(g.EffectiveHostname(), "*."))) > 0 {
		c.warn(refused, path.Child("hostname"), "write the host name without scheme, port and path, such as volume.example.org")
	}
	if namespace := g.ParentRef.Namespace; namespace != "" && len(validation.IsDNS1123Label(namespace)) > 0 {
		c.warn(refused, path.Child("parentRef", "namespace"), "write the name of a namespace, in lower case")
	}
	if section := g.ParentRef.SectionName; section != "" && len(validation.IsDNS1123Subdomain(section)) > 0 {
		c.warn(refused, path.Child("parentRef", "sectionName"), "write the name of a listener of the Gateway, in lower case")
	}
	if at := path.Child("annotations"); len(apivalidation.ValidateAnnotations(g.Annotations, at)) > 0 {
		c.warn(refused, at, "write keys such as example.org/name, and at most 256 KiB in total")
	}
	// The operator corrects the slashes at both ends.
	switch prefix := "/" + strings.Trim(g.EffectivePath(), "/"); {
	case !validRoutePath(prefix):
		c.warn(refused, path.Child("path"), "write a path such as /volume, without host, white space, query, double slashes and the segments . and ..")
	case versionEnding.MatchString(prefix) && !strings.HasPrefix(prefix+"/", "/v3/"):
		c.warn("%s: the path ends like an API version, and Cinder removes that ending from the links of its version discovery; choose a path such as /volume", path.Child("path"))
	}
}

// validRoutePath repeats the rules of the Gateway API for a path prefix.
func validRoutePath(path string) bool {
	forbidden := func(part string) bool { return strings.Contains(path, part) }
	relative := func(segment string) bool { return segment == "." || segment == ".." }
	return len(path) <= 1024 && routePath.MatchString(path) &&
		!slices.ContainsFunc([]string{"//", "%2f", "%2F"}, forbidden) && !slices.ContainsFunc(strings.Split(path, "/"), relative)
}
