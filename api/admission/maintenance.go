// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // the image of the operator has no time zone database

	"github.com/robfig/cron/v3"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// NextWindow returns the time at which the current maintenance window has opened, or at which the next one
// opens. So a window is open unless the result is after now. The time is in the zone of that window.
// Without windows, it returns the zero time.
func NextWindow(m *v1alpha1.MaintenanceSpec, now time.Time) (opens time.Time, errs field.ErrorList) {
	if m == nil {
		return opens, nil
	}
	c, path := &check{}, field.NewPath("spec", "maintenance")
	if m.WaitForIdle != "" && m.WaitForIdle.Or(-1) < 0 {
		c.invalid(path.Child("waitForIdle"), m.WaitForIdle, "must be a duration, such as 4h or 90m")
	}
	for i, w := range m.Windows {
		at := c.window(path.Child("windows").Index(i), w, now)
		if i == 0 || at.Before(opens) {
			opens = at
		}
	}
	return opens, c.errs
}

// FormatTime formats a time for a message, in the time's own zone: "Sun 2026-07-05 02:00 Europe/Berlin".
func FormatTime(t time.Time) string {
	zone := t.Location().String()
	if zone == "Local" || zone == "" {
		// The zone of this process means nothing to the reader.
		t, zone = t.UTC(), "UTC"
	}
	return t.Format("Mon 2006-01-02 15:04 ") + zone
}

// window returns the first start of the window whose end is after now.
func (c *check) window(path *field.Path, w v1alpha1.MaintenanceWindow, now time.Time) time.Time {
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
	return opens.In(zone)
}

func parseSchedule(text string) (*cron.SpecSchedule, error) {
	if strings.Contains(text, "TZ") {
		return nil, errors.New("the time zone belongs in the field timeZone")
	}
	text = strings.TrimSpace(text)
	if fields := strings.Fields(text); len(fields) == 5 && !strings.HasPrefix(text, "@") {
		days := strings.Split(fields[4], ",")
		for i := range days {
			var err error
			if days[i], err = sundayAsZero(days[i]); err != nil {
				return nil, err
			}
		}
		fields[4] = strings.Join(days, ",")
		text = strings.Join(fields, " ")
	}
	parsed, err := cron.ParseStandard(text)
	if err != nil {
		return nil, err
	}
	schedule, ok := parsed.(*cron.SpecSchedule)
	if !ok {
		return nil, errors.New("@every names no time of day")
	}
	return schedule, nil
}

// sundayAsZero rewrites one item of the days of the week for the parser, which knows Sunday only as 0:
// 5-7 and FRI-SUN become 5,6,0. It leaves all other items to the parser, also malformed ones.
func sundayAsZero(item string) (string, error) {
	const sunday = 7
	span, stepText, hasStep := strings.Cut(item, "/")
	from, to, isRange := strings.Cut(span, "-")
	if !isRange {
		to = from
	}
	first, last := weekday(from), weekday(to)
	if first > 0 && strings.EqualFold(to, "sun") {
		last = sunday
	}
	if max(first, last) > sunday {
		return "", fmt.Errorf("a day of the week is 0 to 7, and both 0 and 7 are Sunday: %s", item)
	}
	if first < 0 || last != sunday {
		return item, nil
	}
	step := 1
	if hasStep {
		var err error
		if step, err = strconv.Atoi(stepText); err != nil || step < 1 {
			return "", fmt.Errorf("step of range should be a positive number: %s", item)
		}
	}
	var days []string
	for day := first; day <= sunday; day++ {
		if (day-first)%step == 0 {
			days = append(days, strconv.Itoa(day%sunday))
		}
	}
	return strings.Join(days, ","), nil
}

// weekday returns the number of a day that is given as a number or a name, or -1.
func weekday(text string) int {
	if day, err := strconv.Atoi(text); err == nil {
		return day
	}
	return slices.Index([]string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}, strings.ToLower(text))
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
