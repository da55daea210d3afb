// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"fmt"
	"maps"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Shared returns the data of the immutable ConfigMap that every process mounts. It contains
// cinder.conf and scheduler.conf. With JSON logging it also contains logging.ini, with policy
// overrides policy.yaml, and with a CA bundle ca-bundle.crt. See Policy for policyBase, and Extra for extra.
func Shared(c *v1alpha1.Cinder, f render.Facts, policyBase string) (data map[string]string, extra Extra, err error) {
	data = map[string]string{render.KeyCABundle: f.CABundle}
	if data[render.KeyCinderConf], extra, err = Cinder(c, f); err != nil {
		return nil, Extra{}, fmt.Errorf("render %s: %w", render.KeyCinderConf, err)
	}
	if data[render.KeySchedulerConf], err = Scheduler(c); err != nil {
		return nil, Extra{}, fmt.Errorf("render %s: %w", render.KeySchedulerConf, err)
	}
	if data[render.KeyLogging], err = Logging(c); err != nil {
		return nil, Extra{}, fmt.Errorf("render %s: %w", render.KeyLogging, err)
	}
	if data[render.KeyPolicy], err = Policy(c, policyBase); err != nil {
		return nil, Extra{}, fmt.Errorf("render %s: %w", render.KeyPolicy, err)
	}
	maps.DeleteFunc(data, func(_, text string) bool { return text == "" })
	return data, extra, nil
}
