// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// apiService has the rules that the schema cannot check.
func (c *check) apiService(path *field.Path, spec *v1alpha1.CinderSpec) {
	service := spec.APIService()
	c.errs = append(c.errs, apivalidation.ValidateAnnotations(service.Annotations, path.Child("annotations"))...)
	for i, network := range service.LoadBalancerSourceRanges {
		c.network(path.Child("loadBalancerSourceRanges").Index(i), network)
	}
	if spec.HasLoadBalancer() && spec.APITLS() == nil {
		c.warn("%s: tokens reach the API without encryption, unless the load balancer ends TLS; set spec.api.tls", path.Child("type"))
	}
}
