// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/common"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/table"
)

// storage makes the queries and panels about the reports of Cinders. Its value is the label matchers that select the Cinders.
//
// No query sums capacity, because backends can share their space. No query replaces a missing figure by 0.
type storage string

const (
	ofCinder  = "target_cluster, namespace, cinder"
	ofBackend = ofCinder + ", backend"

	// nearlyFull is the threshold of the alert CinderPoolNearlyFull.
	nearlyFull = 0.85
	unknown    = "unknown"
)

// metric selects a metric with these labels alone, so that a new leader continues the series of the old one.
func (s storage) metric(name, labels string) string {
	return fmt.Sprintf("max by (%s) (cinder_operator_%s{%s})", labels, name, s)
}

// where adds label matchers.
func (s storage) where(matchers string) storage { return s + storage(", "+matchers) }

// cinders has a series for each Cinder, with or without a report.
func (s storage) cinders() string {
	return s.where(`type="Ready"`).metric("cinder_condition", ofCinder)
}

func (s storage) bytes(name string) string { return s.metric("backend_"+name+"_bytes", ofBackend) }

func (s storage) services() string { return s.metric("service_state", ofBackend+", service, state") }

func (s storage) usedShare() string {
	return "1 - " + s.bytes("free") + " / (" + s.bytes("capacity") + " > 0)"
}

func (s storage) provisionedShare() string {
	return s.bytes("provisioned") + " / (" + s.bytes("provision_limit") + " > 0)"
}

// fullShare is the higher of the two shares, like fullPercent in the status.
func (s storage) fullShare() string { return either("max", s.usedShare(), s.provisionedShare()) }

// either aggregates two figures of each backend, of which one may be unknown. The extra label keeps "or" from dropping the second.
func either(aggregation, first, second string) string {
	return fmt.Sprintf("%s by (%s) (%s\nor %s)", aggregation, ofBackend, set(first, "figure", "first", "", ""), second)
}

// daysLeft extrapolates the growth of an amount to its limit. An amount that does not grow has no result.
func daysLeft(amount, limit string) string {
	return fmt.Sprintf("clamp_min(%[2]s - (%[1]s), 0)\n/ (deriv((%[1]s)[$__range:$__interval]) > 0) / 86400", amount, limit)
}

// total sums a metric over the label that splits it, for each Cinder.
func (s storage) total(name, split string) string {
	return "sum by (" + ofCinder + ") (" + s.metric(name, ofCinder+", "+split) + ")"
}

func (s storage) stuck() string    { return s.total("work_stuck", "kind") }
func (s storage) failures() string { return s.total("user_failures_last_hour", "cause") }
func (s storage) stranded() string { return s.metric("volumes_stranded", ofCinder) }

// withoutBackend selects the Cinders of the alert CinderNoBackendAvailable.
func (s storage) withoutBackend() string {
	volume := s.where(`service="volume"`)
	return volume.where(`state=~"Disabled|Frozen|Full"`).services() +
		" unless on (namespace, cinder) " + volume.where(`state=~"Up|Running|NotReady|Unknown"`).services()
}

// numbers are the figures of all selected Cinders.
func (s storage) numbers() []*stat.PanelBuilder {
	number := func(title, description, colour, expression string) *stat.PanelBuilder {
		return count(title, description, colour, expression).NoValue(unknown).Span(4)
	}
	// countOf is 0 only if there is something to count among.
	countOf := func(some, all string) string { return "count(" + some + ") or 0 * count(" + all + ")" }
	cinders := s.cinders()
	return []*stat.PanelBuilder{
		number("Services down", "Schedulers, volume services and backup services that cannot work, also during a rollout. Those on lost clusters are not counted.", vermilion,
			countOf(s.where(`state=~"Down|NotReady|UnknownToScheduler"`).services(), s.where(`state!="Unknown"`).services())),
		number("Pools nearly full", "Backends whose used or provisioned space is at 85 % of its limit or more.", orange,
			countOf(fmt.Sprintf("%s >= %g", s.fullShare(), nearlyFull), s.fullShare())),
		number("Stuck operations", "Volumes, snapshots and backups whose operation does not end.", orange, "sum("+s.stuck()+")"),
		number("Stranded volumes", "Volumes on a host without a volume service. Nobody can attach or delete them.", orange, "sum("+s.stranded()+")"),
		number("User failures (1 hour)", "Failed operations that Cinder reported to its users in the last hour.", orange, "sum("+s.failures()+")"),
		number("Cinders not reporting", "Cinders whose report is stale or incomplete, or whose reporter is switched off. The other numbers leave out what is unknown.", grey,
			countOf(cinders+" unless ("+s.stuck()+" and "+s.where(`type="ServicesUp"`).metric("cinder_condition", ofCinder)+" >= 0)", cinders)),
	}
}

var (
	backendColumn = column{"backend", "Backend", nil}
	stateColumn   = column{"state", "State", []dashboard.DynamicConfigValue{filled(), thresholds("transparent"), property("mappings", []dashboard.ValueMapping{
		means("Up", "Up", blue), means("Running", "Running", blue), means("Unknown", "Unknown", grey), means("Stopped", "Stopped", grey),
		means("Disabled", "Disabled", orange), means("Frozen", "Frozen", orange), means("Full", "Full", vermilion),
		means("Down", "Down", vermilion), means("NotReady", "NotReady", vermilion), means("UnknownToScheduler", "UnknownToScheduler", vermilion),
	})}}
)

// figure is the column of a number that can be unknown.
func figure(field, name, unit string, show ...dashboard.DynamicConfigValue) column {
	return column{field, name, append([]dashboard.DynamicConfigValue{property("unit", unit), property("noValue", unknown)}, show...)}
}

// problemCount is the column of a number that should be 0.
func problemCount(field, name string) column {
	return figure(field, name, "none", filled(), thresholds("transparent", step(1, orange)))
}

// byCinder is a table whose rows begin with the Cinder. It scrolls, and its first rows are the important ones.
func byCinder(title, description string, expressions []string, order *common.TableSortByFieldStateBuilder, columns ...column) *table.PanelBuilder {
	return list(title, description, expressions, append([]column{regionColumn, namespaceColumn, cinderColumn}, columns...)...).
		Height(8).MinWidth(70).SortBy([]cog.Builder[common.TableSortByFieldState]{order})
}

func (s storage) pools() *table.PanelBuilder {
	share := func(field, name string, show ...dashboard.DynamicConfigValue) column {
		return figure(field, name, "percentunit", append(show, property("decimals", 0))...)
	}
	return byCinder("Fullest pools", "One line for each backend. Full is the higher of two shares: used space of the size, and provisioned space of the limit "+
		"that over-subscription allows. Backends on the same storage show the same space, so do not add them up.",
		[]string{
			s.where(`service="volume"`).metric("service_state", ofBackend+", state"),
			s.fullShare(), s.usedShare(), s.provisionedShare(), s.bytes("capacity"), s.bytes("free"), s.metric("backend_volumes", ofBackend),
		},
		sorted("Full", true), backendColumn, stateColumn,
		share("Value #B", "Full", filled(), thresholds("transparent", step(nearlyFull, orange), step(0.95, vermilion))),
		share("Value #C", "Used"), share("Value #D", "Provisioned"),
		figure("Value #E", "Size", "bytes"), figure("Value #F", "Free", "bytes"), figure("Value #G", "Volumes", "none"),
	).NoValue("No backends")
}

// forecast has its own range of time: the last hours say little about the next weeks.
func (s storage) forecast() *table.PanelBuilder {
	days := either("min",
		daysLeft(s.bytes("capacity")+" - "+s.bytes("free"), s.bytes("capacity")), daysLeft(s.bytes("provisioned"), s.bytes("provision_limit")))
	return byCinder("Days until full", "When used or provisioned space reaches its limit, if it grows as in the last 7 days. "+
		"A pool has no line if it lasts for more than a year, or if its figures are unknown. With less than a day of data, the forecast is rough.",
		[]string{days + " < 365"}, sorted("Days", false), backendColumn,
		figure("Value", "Days", "none", property("decimals", 0), filled(), thresholds(vermilion, step(7, orange), step(30, "transparent"))),
	).TimeFrom("7d").Interval("1h").NoValue("No known pool fills up within a year")
}

func (s storage) serviceList(title, description string) *table.PanelBuilder {
	return byCinder(title, description, []string{s.services()}, sorted("State", false), column{"service", "Service", nil}, backendColumn, stateColumn)
}

// troubledWork lists only the Cinders with a figure above 0.
func (s storage) troubledWork() *table.PanelBuilder {
	some := fmt.Sprintf("\nand (%s > 0 or %s > 0 or %s > 0)", s.stuck(), s.stranded(), s.failures())
	return byCinder("Stuck work and user failures", "Cinders with stuck operations, with stranded volumes, or with failures that users saw in the last hour.",
		[]string{s.stuck() + some, s.stranded() + some, s.failures() + some}, sorted("Stuck", true),
		problemCount("Value #A", "Stuck"), problemCount("Value #B", "Stranded"), problemCount("Value #C", "Failures (1 hour)"),
	).NoValue("None in the reports")
}

func (s storage) releasesByRegion() *table.PanelBuilder {
	return list("Releases", "The installed OpenStack release of each region, the oldest first. A region with several releases has a line for each.",
		[]string{"count by (target_cluster, release) (" + s.metric("cinder_info", ofCinder+", release") + ")"},
		regionColumn, column{"release", "Release", nil}, column{"Value", "Cinders", nil},
	).MinWidth(70).NoValue("No Cinder is installed").SortBy([]cog.Builder[common.TableSortByFieldState]{sorted("Release", false)})
}

func (s storage) reports() *table.PanelBuilder {
	return byCinder("Releases and reports", "The installed release of each Cinder, and the age of the oldest part of its report. "+
		"Stale services are rows in Cinder's database that hold the next upgrade.",
		[]string{
			s.metric("cinder_info", ofCinder+", release"),
			"time() - min by (" + ofCinder + ") (" + s.metric("report_timestamp_seconds", ofCinder+", part") + ")",
			s.metric("stale_services", ofCinder),
		},
		sorted("Release", false), column{"release", "Release", nil},
		figure("Value #B", "Report age", "s", property("decimals", 0), filled(), thresholds("transparent", step(900, orange))),
		problemCount("Value #C", "Stale services"),
	).NoValue("No Cinder is installed")
}

// addToFleet adds the row that compares the Cinders of the fleet.
func (s storage) addToFleet(d *dashboard.DashboardBuilder) {
	d.WithRow(dashboard.NewRowBuilder("Storage")).
		WithPanel(s.pools()).
		WithPanel(s.forecast().Span(12)).
		WithPanel(s.where(`state!~"Up|Running|Unknown"`).serviceList("Services that take no work",
			"Services that are down, disabled, frozen or full. Those on lost clusters are not listed.").Span(12).NoValue("None is known")).
		WithPanel(s.troubledWork().Span(12)).
		WithPanel(lines("User failures", "Failed operations that Cinder reported to its users in the hour before, for the 10 regions with the most.", "short",
			series(hub("target_cluster", "topk(10, sum by (target_cluster) ("+s.failures()+") > 0)"), "{{target_cluster}}")).
			Decimals(0).Thresholds(scale(orange)).NoValue("None in the reports")).
		WithPanel(s.backups())
}

// addToCinder adds the row with the details of the selected Cinders.
func (s storage) addToCinder(d *dashboard.DashboardBuilder) {
	sum := func(name, by string) string { return "sum by (" + by + ") (" + s.metric(name, ofCinder+", "+by) + ")" }
	d.WithRow(dashboard.NewRowBuilder("Storage")).
		WithPanel(s.pools()).
		WithPanel(s.forecast().Span(12)).
		WithPanel(lines("Fullest pools over time", "How full the 10 fullest pools were. A gap means that the figure was unknown.", "percentunit",
			series("topk(10, "+s.fullShare()+")", "{{namespace}}/{{backend}}")).Thresholds(scale(blue, step(nearlyFull, orange), step(0.95, vermilion)))).
		WithPanel(s.serviceList("Services", "The state of each service. Running means that its pod is ready, and that no report says more.").Span(12).NoValue("No services")).
		WithPanel(s.reports().Span(12)).
		WithPanel(lines("Operations", "Operations that run or are stuck, and volumes that are stranded or in error. Users often leave volumes in error, so that number is no fault.", "short",
			series("sum("+s.total("work_in_flight", "kind")+")", "running"),
			series(sum("work_stuck", "kind")+" > 0", "stuck {{kind}}s"),
			series("sum("+s.stranded()+")", "stranded volumes"),
			series("sum("+s.metric("volumes_in_error", ofCinder)+")", "volumes in error")).Decimals(0).NoValue(unknown).
			OverrideByRegexp(colour("stuck .*", orange)).OverrideByName(colour("stranded volumes", purple)).OverrideByName(colour("volumes in error", grey))).
		WithPanel(lines("User failures", "Failed operations that Cinder reported to its users in the hour before. no_valid_backend means that the scheduler found no place for a volume.", "short",
			series(sum("user_failures_last_hour", "cause"), "{{cause}}")).Decimals(0).NoValue(unknown).
			OverrideByName(colour("no_valid_backend", orange)).OverrideByName(colour("other", purple)))
}
