// @ts-check
// The key figures and tables that a family's YAML declares. They cover the whole time range.
import {html} from 'lit';
import {clipped, table} from '../charts/tables.js';
import {cellsOf, combined, isState, labelOf} from '../model/declared-charts.js';
import {unitText} from '../model/registry.js';
import {byName, byteSize, figure, groups, last, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {keyFigures, violations} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/registry.js').Registry} Registry
 * @typedef {import('../model/declared-charts.js').Chart & {source: string}} Entry
 */

/** @type {Record<string, number>} */
const NANOS = {s: 1e9, ms: 1e6, us: 1e3, ns: 1};

/** So that the first chart is on the screen too. */
const MOST_ROWS = 8;

// Smaller changes, and those of fewer spans, are mostly noise.
const MIN_FACTOR = 2;
const MIN_SPANS = 20;

/** @param {Entry} entry @param {Registry} registry @returns {(value: number) => string} */
export function formatOf({value: key, per, statistic}, registry) {
  const unitOf = (name = '') => (name === 'duration' ? 'ns' : (registry.attributes.get(name)?.unit ?? ''));
  // Bytes per byte, or per second, are no bytes.
  const unit = unitText(unitOf(per)) ? '' : unitOf(key);
  if (key === 'errors' && statistic === 'mean') return value => `${figure(100 * value)} %`;
  return value =>
    value >= 0 && Object.hasOwn(NANOS, unit)
      ? duration(value * NANOS[unit])
      : unit === 'By'
        ? byteSize(value)
        : `${figure(value)} ${unitText(unit)}`.trim();
}

/** @param {Entry[]} entries @param {Record<string, Cell[]>} data @param {Registry} registry */
export function summaryPanels(entries, data, registry) {
  const figures = entries.filter(each => each.figure);
  const cellsIn = (/** @type {Entry} */ entry) => cellsOf(entry, data[entry.source]);
  const tables = [...groups(entries, each => each.table ?? '')].filter(([title]) => title);
  return [
    keyFigures(figures.length > 0 ? figures.map(each => each.source) : 'all', [], frame => [
      ...violations(frame),
      ...figures.map(each => {
        const {text, change} = summaryOf(each, cellsIn(each), frame, registry);
        const note = cellsIn(each).length > 0 ? change : `no ${each.span} spans`;
        return figures.some(one => cellsIn(one).length > 0) && {label: each.title, value: text, note};
      }),
    ]),
    ...tables.map(
      ([title, columns]) =>
        /** @type {import('./panel-page.js').Panel} */ ({
          title,
          source: columns[0].source,
          isSummary: true,
          draw: (frame, label) => tableOf(label, columns, columns.map(cellsIn), frame, registry),
        }),
    ),
  ];
}

/**
 * The rows with the newest spans are shown, in the order of their names.
 * @param {string} label @param {Entry[]} columns @param {Cell[][]} cells of each column
 * @param {import('../charts/frame.js').Frame} frame @param {Registry} registry
 */
function tableOf(label, columns, cells, frame, registry) {
  const [{by}] = columns;
  const keyOf = (/** @type {Cell} */ cell) => JSON.stringify(by.map(key => labelOf(cell, key)));
  const byRow = cells.map(own => groups(own, keyOf));
  const newestFirst = [
    ...groups(
      cells.flat().sort((a, b) => b.at - a.at),
      keyOf,
    ),
  ];
  const rows = [newestFirst.slice(0, MOST_ROWS), newestFirst.slice(MOST_ROWS)].flatMap(some =>
    some.sort(([a], [b]) => byName(a, b)),
  );
  return table(
    label,
    [...by.map(headOf), ...columns.map(each => (isState(each, registry) ? '' : '#') + each.title)],
    rows.map(([key, [newest]]) => [
      ...by.map((name, index) => clipped(labelOf(newest, name), index === 0 ? newest.href : undefined)),
      ...columns.map((each, index) => {
        const {text, change} = summaryOf(each, byRow[index].get(key) ?? [], frame, registry);
        return html`${text} ${change && html`<span class="muted small">${change}</span>`}`;
      }),
    ]),
    '',
    MOST_ROWS,
  );
}

/** For example "Model name" for ml.model.name. @param {string} key */
const headOf = key =>
  key
    .replace(/^\w+\./, '')
    .replace(/[._]/g, ' ')
    .replace(/^./, first => first.toUpperCase());

/**
 * The value, and that of the last quarter of the time if it differs much from the one before.
 * @param {Entry} entry @param {Cell[]} cells @param {import('../charts/frame.js').Frame} frame @param {Registry} registry
 */
function summaryOf(entry, cells, {from, to}, registry) {
  if (isState(entry, registry)) return {text: last(cells.flatMap(cell => cell.by[entry.value] ?? [])) ?? '–'};
  const format = formatOf(entry, registry);
  const split = to - (to - from) / 4;
  const parts = [cells.filter(cell => cell.from < split), cells.filter(cell => cell.from >= split)];
  const [whole, before, recent] = [cells, ...parts].map(some => combined(entry, some) ?? NaN);
  const hasChanged =
    (entry.per || !['sum', 'last', 'min', 'max'].includes(entry.statistic)) &&
    parts.every(some => sum(some, cell => cell.count) >= MIN_SPANS) &&
    Math.min(before, recent) >= 0 &&
    Math.max(before, recent) > MIN_FACTOR * Math.min(before, recent);
  return {
    text: Number.isFinite(whole) ? format(whole) : '–',
    change: hasChanged ? `${recent > before ? '↑' : '↓'} from ${format(before)} to ${format(recent)}` : '',
  };
}
