// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/common"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/table"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
)

const (
	// chosen are the Cinders that the reader picked.
	chosen = `namespace=~"$namespace", cinder=~"$cinder"`
	// chosenThere are those of them on the clusters that the reader picked.
	chosenThere = `target_cluster=~"$cluster", ` + chosen

	unmetMetric = "cinder_operator_cinder_unmet_condition_timestamp_seconds"
	// unmetSince has the time since when each condition is unmet. A missing report makes three conditions Unknown. They are left out
	// for a Cinder that is not Ready, where that is a consequence. A pending change is no fault, unless its window is invalid.
	unmetSince = `(` + unmetMetric + `{` + chosenThere + `, type!="Ready"}
unless ` + unmetMetric + `{type="UpToDate", reason!="InvalidWindow"}
unless (` + unmetMetric + `{type=~"ServicesUp|VolumesHealthy|Upgradeable", reason=~"ReportUnavailable|TargetClusterUnavailable|Pending"}
  and on (namespace, cinder) ` + unmetMetric + `{type="Ready"}))`
)

func cinder() *dashboard.DashboardBuilder {
	condition := "cinder_operator_cinder_condition"
	d := page("cinder-operator", "Cinder", "Conditions, storage and Jobs of Cinders, and the load of the operator.").
		WithVariable(region("label_values(" + condition + ", target_cluster)")).
		WithVariable(choice("namespace", "Namespace", "label_values("+condition+`{target_cluster=~"$cluster"}, namespace)`)).
		WithVariable(choice("cinder", "Cinder", "label_values("+condition+`{target_cluster=~"$cluster", namespace=~"$namespace"}, cinder)`)).
		Link(goTo("Fleet", "cinder-fleet")).
		WithPanel(ready()).
		WithPanel(unmet()).
		WithPanel(states("Unmet conditions over time", "Each line is a condition of a Cinder, coloured while it was not met for more than 20 seconds. A Cinder that was well all the time has no line.",
			series(`min by (namespace, cinder, type) (`+condition+`{`+chosenThere+`, type!="Ready"}) < 1
and on (namespace, cinder, type)
time() - max by (namespace, cinder, type) `+unmetSince+` > 20`, "{{namespace}}/{{cinder}} {{type}}"),
			means("0", "not met", vermilion), means("-1", "unknown", grey)).Height(9).Span(14)).
		WithPanel(deletions()).
		WithPanel(storage(chosenThere).changes().Height(5))
	storage(chosenThere).addResults(d)
	storage(chosenThere).addToCinder(d)
	return d.WithRow(dashboard.NewRowBuilder("Jobs")).
		WithPanel(jobs("Schema migrations", "db_sync", "Jobs that brought the database to the schema of a release: one after the installation, three in an upgrade.")).
		WithPanel(jobs("Database purges", "db_purge", "Jobs that removed deleted rows for good. While they fail, the database grows.")).
		WithPanel(jobs("Backend removals", "service_remove", "Jobs that took a detached backend out of Cinder's list of services.")).
		WithPanel(storage(chosenThere).backups()).
		WithRow(dashboard.NewRowBuilder("Operator (all Cinders)")).
		WithPanel(lines("Reconcile duration", "How long the operator took to reconcile one Cinder, with all steps.", "s",
			quantile(0.5, "", `controller_runtime_reconcile_time_seconds_bucket{controller="cinder"}`, "p50"),
			quantile(0.99, "", `controller_runtime_reconcile_time_seconds_bucket{controller="cinder"}`, "p99")).
			OverrideByName(colour("p50", skyBlue)).OverrideByName(colour("p99", orange)).Span(9)).
		WithPanel(lines("Reconcile queue", "Cinders that wait to be reconciled. A number that grows without end means that the operator does not keep up: see the slowest steps.", "short",
			series(`sum(workqueue_depth{name="cinder"})`, "waiting")).Decimals(0).Span(9)).
		WithPanel(list("Operator versions", "Two versions are here while the operator is updated.",
			[]string{"count by (version) (cinder_operator_build_info)"},
			column{"version", "Version", nil}, column{"Value", "Replicas", nil}).Height(8).Span(6).NoValue("No operator runs")).
		WithPanel(lines("Kubernetes API latency (p90)", "9 of 10 probes of a region's API server took less than this.", "s",
			series(`histogram_quantile(0.9, sum by (cluster, le) (rate(cinder_operator_target_cluster_probe_duration_seconds_bucket{cluster=~"$cluster"}[$__rate_interval])))`, "{{cluster}}")).
			Thresholds(scale(blue, step(1, orange), step(3, vermilion)))).
		WithPanel(lines("Failed requests to Kubernetes", "The operator's requests per second that got no answer, were refused, or met an error of the API server.", "reqps",
			series(`sum by (cluster, code) (rate(cinder_operator_target_cluster_requests_total{cluster=~"$cluster", code=~"error|401|403|429|5.."}[$__rate_interval])) > 0`, "{{cluster}}: {{code}}")).Thresholds(scale(orange))).
		WithPanel(steps()).
		WithPanel(events("Reconcile errors", "Errors by step, and by the condition that reports them. The condition of the Cinder has the message.",
			series(growth("sub_reconciler, condition_type", "cinder_operator_reconcile_errors_total", "$__interval"), "{{sub_reconciler}} ({{condition_type}})")).Height(9).Thresholds(scale(orange)))
}

func ready() *stat.PanelBuilder {
	return stat.NewPanelBuilder().Title("Ready").Description("Whether each Cinder is Ready. Click it to see that one alone.").Datasource(dataSource).Height(9).Span(6).
		WithTarget(now(`min by (namespace, cinder) (cinder_operator_cinder_condition{type="Ready", ` + chosenThere + `})`).LegendFormat("{{namespace}}/{{cinder}}")).
		Mappings([]dashboard.ValueMapping{means("1", "Ready", blue), means("0", "not Ready", vermilion), means("-1", "unknown", grey)}).
		NoValue("No data: does the operator run?").
		DataLinks([]cog.Builder[dashboard.DashboardLink]{visible{dashboard.NewDashboardLinkBuilder("Show only this Cinder").
			Url("/d/cinder-operator?var-datasource=${datasource}&var-namespace=${__field.labels.namespace}&var-cinder=${__field.labels.cinder}")}}).
		ReduceOptions(latest()).Orientation(common.VizOrientationAuto).
		ColorMode(common.BigValueColorModeBackgroundSolid).GraphMode(common.BigValueGraphModeNone).TextMode(common.BigValueTextModeValueAndName)
}

// unmet lists what a Cinder is waiting for.
func unmet() *table.PanelBuilder {
	return list("Unmet conditions", "Conditions that are not met now, the oldest first: later ones often follow from it. kubectl describe cinder has the message of each.",
		[]string{"time() - max by (target_cluster, namespace, cinder, type, reason) " + unmetSince},
		regionColumn,
		column{"namespace", "Namespace", nil},
		column{"cinder", "Cinder", nil},
		column{"type", "Condition", nil},
		column{"reason", "Reason", nil},
		column{"Value", "Duration", since},
	).Height(9).Span(18).NoValue("No unmet condition is known").SortBy([]cog.Builder[common.TableSortByFieldState]{sorted("Duration", true)})
}

func deletions() *table.PanelBuilder {
	return list("Pending deletions", "Objects that are deleted but still held. A CinderBackend waits until Cinder has no volume on it; its condition Ready says how many there are.",
		[]string{"time() - max by (kind, namespace, name) (cinder_operator_deletion_timestamp_seconds{" + chosenThere + "})"},
		column{"kind", "Kind", nil},
		column{"namespace", "Namespace", nil},
		column{"name", "Name", nil},
		column{"Value", "Duration", since},
	).Height(9).Span(10).NoValue("No deletion is pending").SortBy([]cog.Builder[common.TableSortByFieldState]{sorted("Duration", true)})
}

// jobs counts the Jobs of a kind that ended, and says how long they take.
func jobs(title, metric, description string) *timeseries.PanelBuilder {
	name := "cinder_operator_" + metric
	return events(title, description+" The line is how long they take on average.",
		series(growth("result", name+"_total{"+chosen+"}", "$__interval"), "{{result}}"),
		series(fmt.Sprintf("sum(%[1]s_duration_seconds_sum{%[2]s}) / sum(%[1]s_duration_seconds_count{%[2]s})", name, chosen), "duration")).
		Span(8).OverrideByName(colour("succeeded", blue)).OverrideByName(colour("failed", vermilion)).
		OverrideByName("duration", []dashboard.DynamicConfigValue{
			property("unit", "s"), property("custom.drawStyle", "line"), property("custom.lineWidth", 2), property("custom.fillOpacity", 0),
			property("custom.axisPlacement", "right"), property("custom.stacking", map[string]string{"mode": "none"}),
			property("color", map[string]string{"mode": "fixed", "fixedColor": orange}),
		}).
		Legend(common.NewVizLegendOptionsBuilder().DisplayMode(common.LegendDisplayModeList).Placement(common.LegendPlacementBottom).ShowLegend(true))
}

func quantile(q float64, by, buckets, legend string) *prometheus.DataqueryBuilder {
	return series(fmt.Sprintf("histogram_quantile(%g, sum by (%sle) (rate(%s[$__rate_interval])))", q, by, buckets), legend)
}

// steps lists how long each step of a pass takes.
func steps() *table.PanelBuilder {
	of := func(q float64) string {
		return fmt.Sprintf("histogram_quantile(%g, sum by (sub_reconciler, le) (rate(cinder_operator_reconcile_duration_seconds_bucket[$__range]))) >= 0", q)
	}
	slow := []dashboard.DynamicConfigValue{property("unit", "s"), filled(), thresholds("transparent", step(1, orange), step(5, vermilion))}
	return list("Slowest steps", "How long each step of a reconcile took in the time that is shown. A step that waits for a slow API server or database is the slowest.",
		[]string{of(0.5), of(0.9), of(0.99)},
		column{"sub_reconciler", "Step", nil},
		column{"Value #A", "p50", slow},
		column{"Value #B", "p90", slow},
		column{"Value #C", "p99", slow},
	).Height(9).Span(12).SortBy([]cog.Builder[common.TableSortByFieldState]{sorted("p99", true)})
}
