// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"errors"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // the image of the operator has no time zone database

	"github.com/robfig/cron/v3"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The limits of the schema.
const (
	maxWindows  = 8
	maxSchedule = 128
	maxDuration = 20
	maxTimeZone = 64
)

var patternDuration = newPattern(`^([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$`, "must be a duration in hours, minutes and seconds, such as 4h, 90m or 1h30m")

// NextWindow returns the time at which the current maintenance window has opened, or at which the next one
// opens. So a window is open unless the result is after now. Without windows, it returns the zero time.
func NextWindow(m *v1alpha1.MaintenanceSpec, now time.Time) (opens time.Time, errs field.ErrorList) {
	if m == nil {
		return opens, nil
	}
	c, path := &check{}, field.NewPath("spec", "maintenance")
	c.count(path.Child("windows"), len(m.Windows), 0, maxWindows)
	c.optional(path.Child("waitForIdle"), string(m.WaitForIdle), maxDuration, patternDuration)
	for i, w := range m.Windows {
		at := c.window(path.Child("windows").Index(i), w, now)
		if i == 0 || at.Before(opens) {
			opens = at
		}
	}
	return opens, c.errs
}

// window returns the first start of the window whose end is after now.
func (c *check) window(path *field.Path, w v1alpha1.MaintenanceWindow, now time.Time) time.Time {
	known := len(c.errs)
	c.required(path.Child("schedule"), w.Schedule, maxSchedule, nil)
	c.required(path.Child("duration"), string(w.Duration), maxDuration, patternDuration)
	if c.optional(path.Child("timeZone"), w.TimeZone, maxTimeZone, nil); len(c.errs) > known {
		return time.Time{}
	}
	if w.Duration.Or(0) < time.Minute {
		c.invalid(path.Child("duration"), w.Duration, "must be at least 1m, such as 4h or 90m")
	}
	zone, err := time.LoadLocation(w.TimeZone)
	if err != nil || zone == time.Local { //nolint:gosmopolitan // the zone of the operator's pod is refused
		c.invalid(path.Child("timeZone"), w.TimeZone, "unknown time zone; use a name such as Europe/Berlin or UTC")
		zone = time.UTC
	}
	schedule, err := parseSchedule(w.Schedule)
	if err != nil {
		c.invalid(path.Child("schedule"), w.Schedule, `invalid cron expression: %v; "0 2 * * 6,0" means 02:00 on Saturdays and Sundays`, err)
		return time.Time{}
	}
	schedule.Location = zone
	opens := schedule.Next(now.Add(-w.Duration.Or(0)))
	if opens.IsZero() {
		c.invalid(path.Child("schedule"), w.Schedule, "this day does not exist, so the window would never open")
	}
	return opens
}

func parseSchedule(text string) (*cron.SpecSchedule, error) {
	if strings.Contains(text, "TZ") {
		return nil, errors.New("the time zone belongs in the field timeZone")
	}
	parsed, err := cron.ParseStandard(strings.TrimSpace(text))
	if err != nil {
		return nil, err
	}
	schedule, ok := parsed.(*cron.SpecSchedule)
	if !ok {
		return nil, errors.New("@every names no time of day")
	}
	return schedule, nil
}

func (c *check) maintenance(spec *v1alpha1.CinderSpec) {
	_, errs := NextWindow(spec.Maintenance, time.Now())
	c.errs = append(c.errs, errs...)
	m := spec.Maintenance
	if m == nil {
		return
	}
	for i, w := range m.Windows {
		if days := strings.Fields(w.Schedule); len(days) == 5 && strings.Trim(days[2], "*?") != "" && strings.Trim(days[4], "*?") != "" {
			c.warn("spec.maintenance.windows[%d].schedule: the window opens on these days of the month and also on these days of the week; set one of them to *", i)
		}
	}
	if m.WaitForIdle.Or(0) == 0 {
		return
	}
	if !spec.ReporterEnabled() {
		c.warn("spec.maintenance.waitForIdle: without the reporter, running work is unknown, so each change waits for the whole %s", m.WaitForIdle)
	}
	if len(m.Windows) > 0 && !slices.ContainsFunc(m.Windows, func(w v1alpha1.MaintenanceWindow) bool { return w.Duration.Or(0) > m.WaitForIdle.Or(0) }) {
		c.warn("spec.maintenance.waitForIdle: no window is longer than %s, so a change never begins while Cinder is busy; shorten this wait", m.WaitForIdle)
	}
}
