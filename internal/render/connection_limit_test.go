// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render_test

import (
	"math"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

func TestMaxUserConnections_AddsRoomForBursts(t *testing.T) {
	type sections = map[string]map[string]string
	for name, c := range map[string]struct {
		burst *int32
		extra sections
		want  int32
	}{
		"by default, three services fill their pools": {want: 49},
		"no room":                          {burst: new(int32(0)), want: 25},
		"the room of the spec":             {burst: new(int32(7)), want: 32},
		"the largest room":                 {burst: new(int32(math.MaxInt32)), want: math.MaxInt32},
		"another option is no pool":        {extra: sections{"database": {"pool_timeout": "5"}}, want: 49},
		"a user's pool counts at rest":     {burst: new(int32(0)), extra: sections{"database": {"max_overflow": "50"}}, want: 184},
		"the room adds to a user's pool":   {burst: new(int32(7)), extra: sections{"database": {"max_overflow": "50"}}, want: 191},
		"the overflow of oslo.db stays":    {extra: sections{"database": {"max_pool_size": "10"}}, want: 199},
		"another spelling":                 {extra: sections{"Database": {"max_overflow": ` "20" `}}, want: 94},
		"a second spelling lowers nothing": {extra: sections{"Database": {"max_overflow": "1"}, "database": {"max_pool_size": "5"}}, want: 184},
		"a variable counts as the default": {extra: sections{"database": {"max_overflow": "$size"}}, want: 184},
	} {
		cr := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{ExtraConfig: c.extra, Database: v1alpha1.DatabaseSpec{BurstConnections: c.burst}}}
		if got := render.MaxUserConnections(cr, 1); got != c.want {
			t.Errorf("%s: the limit is %d, want %d", name, got, c.want)
		}
	}
}

func TestMaxUserConnections_TwoDefaultCindersFitADefaultServer(t *testing.T) {
	if got := render.MaxUserConnections(&v1alpha1.Cinder{}, 3); 2*got > 151 {
		t.Errorf("a Cinder with three backends may open %d connections", got)
	}
}
