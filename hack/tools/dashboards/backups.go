// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/table"
)

// restoreOverdue is the threshold of the alert CinderRestoreOverdue, in seconds.
const restoreOverdue = 3 * 24 * 60 * 60

// backups has a line for each tested backup target, and one for each Cinder without any. -1 stands for a missing figure, so
// that each line has a text in each column.
func (s storage) backups() *table.PanelBuilder {
	const ofTarget = ofCinder + ", backup_backend"
	failed := s.metric("backup_test_failed", ofTarget)
	restored := "time() - " + s.metric("backup_test_last_restore_timestamp_seconds", ofTarget)
	// 2 is a failure, 1 a target without a proof, and 0 a proven one. So the worst comes first.
	state := "2 * (" + failed + " > 0) or 0 * (" + restored + ") or " + failed + " + 1"
	orMissing := func(expression string) string {
		return "(" + expression + ")\nor on (namespace, cinder) 0 * " + s.cinders() + " - 1"
	}
	age := func(field, name string, limit float64) column {
		return figure(field, name, "s", property("decimals", 0), filled(), thresholds("transparent", step(limit, orange)),
			property("mappings", []dashboard.ValueMapping{means("-1", "none", "transparent")}))
	}
	return byCinder("Backups", "One line for each backup target that spec.volumeTest covers. Last restore is the age of the last test that restored "+
		"the right bytes. Last dump is the age of the last backup of the database. kubectl cinder backups says why a test has failed.",
		[]string{
			orMissing(state),
			orMissing(restored + " or 0 * " + failed + " - 1"),
			orMissing("time() - " + s.metric("db_backup_timestamp_seconds", ofCinder)),
			orMissing(s.metric("cinder_image_info", ofCinder+", digest")),
		},
		sorted("Test", true), column{"backup_backend", "Target", nil},
		column{"Value #A", "Test", []dashboard.DynamicConfigValue{filled(), thresholds("transparent"), property("mappings", []dashboard.ValueMapping{
			means("2", "failed", orange), means("1", "no proof", grey), means("0", "restored", blue), means("-1", "not tested", "transparent"),
		})}},
		age("Value #B", "Last restore", restoreOverdue), age("Value #C", "Last dump", 26*60*60), column{"digest", "Digest of the API", nil},
	).NoValue("No Cinder is installed")
}
