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
		state serviceState
		want  pass.Action
	}{
		"a rendered backend":                         {serviceState{config: configRendered}, pass.Serve},
		"invalid, with a usable configuration":       {serviceState{config: configInvalid, mounted: mountedUsable}, pass.KeepConfig},
		"invalid, and its Secret is gone":            {serviceState{config: configInvalid, mounted: mountedIncomplete}, pass.Freeze},
		"invalid, with a refused configuration":      {serviceState{config: configInvalid, mounted: mountedRefused}, pass.Stop},
		"invalid, and never served":                  {serviceState{config: configInvalid}, pass.Stop},
		"unknown, with a usable configuration":       {serviceState{config: configUnknown, mounted: mountedUsable}, pass.Freeze},
		"unknown, and its Secret is gone":            {serviceState{config: configUnknown, mounted: mountedIncomplete}, pass.Freeze},
		"unknown, with a refused configuration":      {serviceState{config: configUnknown, mounted: mountedRefused}, pass.Stop},
		"unknown, and never served":                  {serviceState{config: configUnknown}, pass.Wait},
		"held for its data":                          {serviceState{config: configHeld, allowed: pass.KeepConfig, mounted: mountedUsable}, pass.KeepConfig},
		"held for its data after a stop":             {serviceState{config: configHeld, allowed: pass.KeepConfig, mounted: mountedUsable, awaitsMove: true}, pass.Freeze},
		"held for its image":                         {serviceState{config: configHeld, allowed: pass.Freeze, mounted: mountedUsable}, pass.Freeze},
		"not checked":                                {serviceState{config: configHeld, mounted: mountedUsable}, pass.Freeze},
		"held, and never served":                     {serviceState{config: configHeld, allowed: pass.KeepConfig}, pass.Wait},
		"a backup target without its key":            {serviceState{backup: true, config: configInvalid, mounted: mountedUsable}, pass.Stop},
		"an unknown backup target":                   {serviceState{backup: true, config: configUnknown, mounted: mountedUsable}, pass.Freeze},
		"the annotation without a deletion":          {serviceState{detachWithVolumes: true, count: jobSucceeded, config: configRendered}, pass.Serve},
		"deleted, not counted yet":                   {serviceState{deleted: true, config: configRendered}, pass.Serve},
		"deleted, the count has no result":           {serviceState{deleted: true, count: jobUnfinished, config: configRendered}, pass.Serve},
		"deleted, with volumes":                      {serviceState{deleted: true, count: jobFoundVolumes, config: configRendered}, pass.Serve},
		"deleted, with volumes and without a key":    {serviceState{deleted: true, count: jobFoundVolumes, config: configInvalid, mounted: mountedUsable}, pass.KeepConfig},
		"deleted, invalid and never served":          {serviceState{deleted: true, config: configInvalid}, pass.Wait},
		"deleted, with volumes and the annotation":   {serviceState{deleted: true, detachWithVolumes: true, count: jobFoundVolumes, config: configRendered}, pass.Detach},
		"deleted and empty":                          {serviceState{deleted: true, count: jobSucceeded, config: configRendered}, pass.Detach},
		"deleted, the removal runs or has failed":    {serviceState{deleted: true, removal: jobUnfinished, config: configRendered}, pass.Detach},
		"deleted, the removal has succeeded":         {serviceState{deleted: true, removal: jobSucceeded, config: configRendered}, pass.Detach},
		"deleted, the removal has found new volumes": {serviceState{deleted: true, count: jobSucceeded, removal: jobFoundVolumes, config: configRendered}, pass.Serve},
	} {
		if got := decide(c.state); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
