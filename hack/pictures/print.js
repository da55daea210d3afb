// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Prints the cells of the tables and the numbers of a dashboard as JSON, for test/e2e/dashboards.
// The standard input has the dashboard and the answers of Prometheus.

const { readFileSync } = require('node:fs');
const { JSDOM } = require('jsdom');

// Grafana's library needs a browser when it is loaded.
const { window } = new JSDOM('', { url: 'http://localhost' });
Object.assign(globalThis, { window, document: window.document });
const { series, show, table } = require('./fields.js');

async function cells(data, panel) {
  if (panel.type === 'stat') return { rows: series(data, panel).map(({ field }) => [show(field, field.values[0])]) };
  return table(data, panel);
}

async function main() {
  const { dashboard, data } = JSON.parse(readFileSync(0, 'utf8'));
  const panels = [];
  for (const panel of dashboard.panels.filter(({ type }) => type === 'table' || type === 'stat')) {
    panels.push({ title: panel.title, noValue: panel.fieldConfig.defaults.noValue, ...(await cells(data, panel)) });
  }
  console.log(JSON.stringify(panels));
}

main();
