// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"fmt"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// MissingGuards is a group of services whose image lacks what the same guards need.
type MissingGuards struct {
	// Message says what is wrong and what to do. It does not name the Cinder.
	Message string
	// Next is the command that shows what the image lacks. It is for the cluster of the Cinder.
	Next string
}

// MissingGuardsOf returns the missing guards in the status of a Cinder.
func MissingGuardsOf(c *v1alpha1.Cinder) []MissingGuards {
	var all []MissingGuards
	for _, entry := range c.Status.Corrections {
		if len(entry.MissingGuards) == 0 || len(entry.Services) == 0 {
			continue
		}
		guards := "the guard "
		if len(entry.MissingGuards) > 1 {
			guards = "the guards "
		}
		deployment := c.Name
		if service := entry.Services[0]; service != render.ComponentAPI {
			deployment = render.FitName(render.MaxName, c.Name, service)
		}
		all = append(all, MissingGuards{
			Message: fmt.Sprintf("%s cannot run %s with this image, so some operations are refused. "+
				"Change spec.image, or update the operator. The page docs/reference/corrections.md lists these operations",
				strings.Join(entry.Services, ", "), guards+strings.Join(entry.MissingGuards, ", ")),
			Next: fmt.Sprintf("kubectl logs -n %s deployment/%s", c.TargetNamespace(), deployment),
		})
	}
	return all
}
