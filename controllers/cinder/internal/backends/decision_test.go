// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"testing"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

func TestDecide(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		state backendState
		want  pass.Action
	}{
		"a rendered backend":                         {backendState{config: configRendered}, pass.Serve},
		"invalid, with a usable configuration":       {backendState{config: configInvalid, mounted: mountedUsable}, pass.KeepConfig},
		"invalid, and its Secret is gone":            {backendState{config: configInvalid, mounted: mountedSecretMissing}, pass.Freeze},
		"invalid, with a refused configuration":      {backendState{config: configInvalid, mounted: mountedRefused}, pass.Stop},
		"invalid, and never served":                  {backendState{config: configInvalid}, pass.Stop},
		"unknown, with a usable configuration":       {backendState{config: configUnknown, mounted: mountedUsable}, pass.Freeze},
		"unknown, and its Secret is gone":            {backendState{config: configUnknown, mounted: mountedSecretMissing}, pass.Freeze},
		"unknown, with a refused configuration":      {backendState{config: configUnknown, mounted: mountedRefused}, pass.Stop},
		"unknown, and never served":                  {backendState{config: configUnknown}, pass.Wait},
		"the annotation without a deletion":          {backendState{detachWithVolumes: true, count: jobSucceeded, config: configRendered}, pass.Serve},
		"deleted, not counted yet":                   {backendState{deleted: true, config: configRendered}, pass.Serve},
		"deleted, the count has no result":           {backendState{deleted: true, count: jobUnfinished, config: configRendered}, pass.Serve},
		"deleted, with volumes":                      {backendState{deleted: true, count: jobFoundVolumes, config: configRendered}, pass.Serve},
		"deleted, with volumes and without a key":    {backendState{deleted: true, count: jobFoundVolumes, config: configInvalid, mounted: mountedUsable}, pass.KeepConfig},
		"deleted, invalid and never served":          {backendState{deleted: true, config: configInvalid}, pass.Wait},
		"deleted, with volumes and the annotation":   {backendState{deleted: true, detachWithVolumes: true, count: jobFoundVolumes, config: configRendered}, pass.Detach},
		"deleted and empty":                          {backendState{deleted: true, count: jobSucceeded, config: configRendered}, pass.Detach},
		"deleted, the removal runs or has failed":    {backendState{deleted: true, removal: jobUnfinished, config: configRendered}, pass.Detach},
		"deleted, the removal has succeeded":         {backendState{deleted: true, removal: jobSucceeded, config: configRendered}, pass.Detach},
		"deleted, the removal has found new volumes": {backendState{deleted: true, count: jobSucceeded, removal: jobFoundVolumes, config: configRendered}, pass.Serve},
	} {
		if got := decide(c.state); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
