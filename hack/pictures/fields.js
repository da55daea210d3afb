// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// How Grafana names, formats and colours the values of a panel, as far as config/grafana uses it.

// options are the settings of a field: those of the panel, and on top of them those for the name of the field.
function options(panel, name) {
  const defaults = panel.fieldConfig.defaults;
  const out = { ...defaults, custom: { ...defaults.custom } };
  for (const { matcher, properties } of panel.fieldConfig.overrides) {
    const matches = { byName: () => matcher.options === name, byRegexp: () => new RegExp(`^(${matcher.options})$`).test(name) };
    if (!matches[matcher.id]()) continue;
    for (const { id, value } of properties) {
      if (id.startsWith('custom.')) out.custom[id.slice(7)] = value;
      else out[id] = value;
    }
  }
  return out;
}

const trim = (n, decimals) => String(Number(n.toFixed(decimals ?? (Math.abs(n) < 10 ? 2 : 1))));

function duration(s, decimals) {
  for (const [unit, size] of [['day', 86400], ['hour', 3600], ['min', 60]]) {
    if (s >= size) return `${trim(s / size, decimals)} ${unit}${trim(s / size, decimals) === '1' ? '' : 's'}`;
  }
  if (s >= 1 || s === 0) return `${trim(s, decimals)} s`;
  return s >= 0.001 ? `${trim(s * 1000, decimals)} ms` : `${trim(s * 1e6, decimals)} µs`;
}

function bytes(n, decimals) {
  const power = n < 1 ? 0 : Math.min(5, Math.floor(Math.log2(n) / 10));
  return `${trim(n / 1024 ** power, decimals)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'][power]}`;
}

// show is the text and the colour of a value.
function show(value, o) {
  for (const { type, options: map } of o.mappings ?? []) {
    if (type === 'value' && map[value]) return map[value];
  }
  if ((value ?? '') === '') return { text: o.noValue ?? '' };
  if (typeof value === 'string') return { text: value };
  const units = { s: duration, bytes, percentunit: (n, d) => `${trim(n * 100, d)}%`, reqps: (n, d) => `${trim(n, d)} req/s` };
  const step = (o.thresholds?.steps ?? []).filter((s) => s.value === null || value >= s.value).at(-1);
  return { text: Number.isNaN(value) ? 'NaN' : (units[o.unit] ?? trim)(value, o.decimals), color: step?.color };
}

// legend fills in the labels of a series.
const legend = (target, labels) =>
  (target.legendFormat ?? '').replace(/{{ *(\w+) *}}/g, (_, label) => labels[label] ?? '') || JSON.stringify(labels);

// table is the columns and rows that the transformations of a panel leave.
function table(panel, answers) {
  const rows = new Map();
  // Rows are merged by the labels that all answers have. A label that a row lacks is empty.
  const labels = panel.targets.map((target) => answers(target).flatMap(({ metric }) => Object.keys(metric))).filter((l) => l.length);
  const common = [...new Set(labels[0])].filter((name) => labels.every((l) => l.includes(name)));
  const empty = Object.fromEntries(common.map((name) => [name, '']));
  for (const target of panel.targets) {
    const column = panel.targets.length > 1 ? `Value #${target.refId}` : 'Value';
    for (const { metric, value } of answers(target)) {
      const key = JSON.stringify(common.map((name) => metric[name]));
      rows.set(key, { ...empty, ...rows.get(key), ...metric, [column]: Number(value[1]) });
    }
  }
  let names = {}, order = {};
  for (const { id, options: o } of panel.transformations) {
    if (id === 'organize') [names, order] = [o.renameByName, o.indexByName];
    else if (id !== 'merge' && id !== 'filterFieldsByName') throw new Error(`transformation ${id}`);
  }
  const columns = Object.keys(order).sort((a, b) => order[a] - order[b]);
  const by = (panel.options.sortBy ?? []).map(({ displayName, desc }) => [columns.find((c) => names[c] === displayName), desc ? -1 : 1]);
  const compare = (a, b) => (a === b ? 0 : a === undefined ? -1 : b === undefined ? 1 : a < b ? -1 : 1);
  const sorted = [...rows.values()].sort((a, b) => by.reduce((r, [c, sign]) => r || sign * compare(a[c], b[c]), 0));
  return { columns: columns.map((field) => ({ field, name: names[field], options: options(panel, names[field]) })), rows: sorted };
}
