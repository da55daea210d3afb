// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/common"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
)

// runbooks is where the pages of docs/runbooks are served. The chart puts the address there that its values name.
const runbooks = "docs/runbooks"

// page is what both dashboards have in common.
func page(uid, title, description string) *dashboard.DashboardBuilder {
	return dashboard.NewDashboardBuilder(title).Uid(uid).Description(description).Tags([]string{"cinder-operator"}).Editable().
		Refresh("30s").Time("now-6h", "now").Timezone(common.TimeZoneBrowser).Tooltip(dashboard.DashboardCursorSyncCrosshair).
		WithVariable(dashboard.NewDatasourceVariableBuilder("datasource").Label("Prometheus").Type("prometheus")).
		WithVariable(hidden{dashboard.NewConstantVariableBuilder("runbooks").Value(dashboard.StringOrMap{String: cog.ToPtr(runbooks)})})
}

// hidden is a variable that the reader does not see: the builder of a constant has no setting for it.
type hidden struct {
	*dashboard.ConstantVariableBuilder
}

func (h hidden) Build() (dashboard.VariableModel, error) {
	v, err := h.ConstantVariableBuilder.Build()
	v.Hide = cog.ToPtr(dashboard.VariableHideHideVariable)
	return v, err
}

// choice lets the reader pick some values of a label of a metric.
func choice(name, label, query string) *dashboard.QueryVariableBuilder {
	return dashboard.NewQueryVariableBuilder(name).Label(label).Datasource(dataSource).
		Query(dashboard.StringOrMap{Map: map[string]any{"query": query, "refId": name}}).Definition(query).
		Refresh(dashboard.VariableRefreshOnTimeRangeChanged).Sort(dashboard.VariableSortAlphabeticalAsc).
		Multi(true).IncludeAll(true)
}

// region picks target clusters. All of them are any value, as the hub has an empty one.
func region(query string) *dashboard.QueryVariableBuilder {
	return choice("cluster", "Region", query).AllValue(".*")
}

func goTo(title, uid string) visible {
	return visible{dashboard.NewDashboardLinkBuilder(title).Type(dashboard.DashboardLinkTypeLink).Url("/d/" + uid).IncludeVars(true).KeepTime(true)}
}

// visible is a link that Grafana shows above the panels: the builder can only put it into a closed menu.
type visible struct {
	*dashboard.DashboardLinkBuilder
}

func (v visible) Build() (dashboard.DashboardLink, error) {
	link, err := v.DashboardLinkBuilder.Build()
	link.Placement = nil
	return link, err
}
