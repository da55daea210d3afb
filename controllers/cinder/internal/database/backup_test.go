// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestBackup_NeverTakesTheJobOfAnEarlierBackup(t *testing.T) {
	t.Parallel()
	now := time.Now()
	p := &pass.Pass{Cinder: rendertest.Cinder(), Env: &pass.Env{Now: func() time.Time { return now }}}
	names := sets.New[string]()
	for range maxBackups + 1 {
		requestBackup(p)
		names.Insert(pendingBackup(p.Cinder).Job)
	}
	if len(names) != maxBackups+1 {
		t.Errorf("%d backups in one second have the Jobs %v", maxBackups+1, sets.List(names))
	}
}
