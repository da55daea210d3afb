// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission_test

import (
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestNextWindow(t *testing.T) {
	type windows = []v1alpha1.MaintenanceWindow
	window := func(schedule, duration, zone string) v1alpha1.MaintenanceWindow {
		return v1alpha1.MaintenanceWindow{Schedule: schedule, Duration: v1alpha1.Duration(duration), TimeZone: zone}
	}
	saturday := time.Date(2026, 7, 4, 3, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		windows windows
		// want is the time at which a window opens, or the invalid field.
		want string
	}{
		"open":                  {windows{window("0 2 * * 6", "4h", "")}, "07-04 02:00"},
		"opens now":             {windows{window("0 3 * * SAT", "1m", "UTC")}, "07-04 03:00"},
		"closes now":            {windows{window("0 2 * * 6", "1h", "")}, "07-11 02:00"},
		"open since yesterday":  {windows{window(" 0 22 * * 5 ", "8h", "")}, "07-03 22:00"},
		"summer time":           {windows{window("0 6 * * *", "1h", "Europe/Berlin")}, "07-04 04:00"},
		"the earlier of two":    {windows{window("@monthly", "1h", ""), window("@daily", "1h", "")}, "07-05 00:00"},
		"one of two is invalid": {windows{window("@daily", "24h", ""), window("0 2 * *", "1h", "")}, "windows[1].schedule"},
		"no such day":           {windows{window("0 2 30 2 *", "1h", "")}, "windows[0].schedule"},
		"an interval":           {windows{window("@every 1h", "1h", "")}, "windows[0].schedule"},
		"zone in the schedule":  {windows{window("TZ=UTC", "1h", "")}, "windows[0].schedule"},
		"unknown zone":          {windows{window("@daily", "1h", "Berlin")}, "windows[0].timeZone"},
		"zone of the pod":       {windows{window("@daily", "1h", "Local")}, "windows[0].timeZone"},
		"7 is Sunday":           {windows{window("0 2 * * 7", "1h", "")}, "07-05 02:00"},
		"no eighth day":         {windows{window("0 2 * * 5-8", "1h", "")}, "windows[0].schedule"},
		"a step of zero":        {windows{window("0 2 * * 5-7/0", "1h", "")}, "windows[0].schedule"},
		"a day has ended":       {windows{window("0 2 * * 5", "1d", "")}, "07-10 02:00"},
		"a day and a half":      {windows{window("0 2 * * 5", "1d12h", "")}, "07-03 02:00"},
		"hours before days":     {windows{window("0 2 * * 5", "12h1d", "")}, "windows[0].duration"},
		"too short":             {windows{window("@daily", "0s", "")}, "windows[0].duration"},
	} {
		t.Run(name, func(t *testing.T) {
			opens, errs := admission.NextWindow(&v1alpha1.MaintenanceSpec{Windows: c.windows}, saturday)
			got := opens.UTC().Format("01-02 15:04")
			if len(errs) > 0 {
				got = strings.TrimPrefix(errs[0].Field, "spec.maintenance.")
			}
			if got != c.want {
				t.Errorf("got %s (%v), want %s", got, errs, c.want)
			}
		})
	}
}

func TestNextWindow_DaysOfTheWeek(t *testing.T) {
	for days, want := range map[string]string{
		"0": "Sun", "7": "Sun", "7-7": "Sun", "7/2": "Sun", "sun-sun": "Sun", "3,7": "Wed Sun",
		"5-7": "Fri Sat Sun", "fri-7": "Fri Sat Sun", "FRI-SUN": "Fri Sat Sun",
		"1-7": "Mon Tue Wed Thu Fri Sat Sun", "0-7": "Mon Tue Wed Thu Fri Sat Sun",
		"1-7/2": "Mon Wed Fri Sun", "2-7/2": "Tue Thu Sat", "1/2": "Mon Wed Fri", "*/7": "Sun",
	} {
		m := &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: "0 2 * * " + days, Duration: "1h"}}}
		var open []string
		for day := range 7 {
			now := time.Date(2026, 7, 6+day, 2, 30, 0, 0, time.UTC)
			if opens, errs := admission.NextWindow(m, now); len(errs) == 0 && !opens.After(now) {
				open = append(open, now.Format("Mon"))
			}
		}
		if got := strings.Join(open, " "); got != want {
			t.Errorf("%s opens on %q, want %q", days, got, want)
		}
	}
}

func TestFormatTime_UsesTheZoneOfTheWindow(t *testing.T) {
	for zone, want := range map[string]string{"": "Sun 2026-07-05 02:00 UTC", "Asia/Tokyo": "Sun 2026-07-05 02:00 Asia/Tokyo"} {
		m := &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: "0 2 * * 7", Duration: "1h", TimeZone: zone}}}
		opens, _ := admission.NextWindow(m, time.Date(2026, 7, 4, 3, 0, 0, 0, time.UTC))
		if got := admission.FormatTime(opens); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestMaintenance_Warns(t *testing.T) {
	for want, m := range map[string]v1alpha1.MaintenanceSpec{
		"also on these days of the week": {Windows: []v1alpha1.MaintenanceWindow{{Schedule: "0 2 1-7 * 6", Duration: "1h"}}},
		"no window is longer than 2h":    {Windows: []v1alpha1.MaintenanceWindow{{Schedule: "@daily", Duration: "2h"}}, WaitForIdle: "2h"},
		"without the reporter":           {WaitForIdle: "2h"},
	} {
		cinder := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{Maintenance: &m, Reporter: &v1alpha1.ReporterSpec{Enabled: new(false)}}}
		if warnings, _ := admission.ValidateCinder(cinder, nil, admission.CinderFacts{}); !strings.Contains(strings.Join(warnings, "\n"), want) {
			t.Errorf("no warning says %q: %q", want, warnings)
		}
	}
}
