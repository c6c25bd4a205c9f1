// @ts-check
// The charts that a family's YAML declares: which sums they need, and their points.
import {counted, groups, last, sum} from './sums.js';

/**
 * @typedef {import('./sums.js').Cell} Cell
 * @typedef {import('./registry.js').Registry} Registry
 * @typedef {object} Chart see docs/reference/family-format.md
 * @property {string} title @property {string} span @property {string} value @property {string} statistic
 * @property {string[]} by @property {string} [per] @property {string[]} [findings]
 * @property {{attribute: string, is: string}} [where]
 */

/** The route `sums` takes no more attributes to group by, or to add up. */
export const MOST_ATTRIBUTES = 8;

const OF_EVERY_SPAN = ['duration', 'count', 'errors'];

/** @param {string} span @param {Registry} registry */
const attributesOf = (span, {spans, attributes}) =>
  (spans.get(span)?.attributes ?? []).map(({name}) => ({name, ...attributes.get(name)}));

/** The attribute that says how a span ended. @param {string} span @param {Registry} registry */
export const outcomeOf = (span, registry) => attributesOf(span, registry).find(each => each.outcome)?.name ?? '';

/**
 * The declared charts, or else one for the duration and each number of every span.
 * @param {import('./registry.js').Described} family @param {Registry} registry @returns {Chart[]}
 */
export const chartsOf = ({charts, spans = []}, registry) =>
  charts ??
  spans.flatMap(span => {
    const numbers = attributesOf(span, registry).filter(({type}) => type === 'int' || type === 'double');
    return ['duration', ...numbers.map(each => each.name)].map(value => ({
      title: `${span}: mean ${value}`,
      span,
      value,
      statistic: 'mean',
      by: ['node'],
    }));
  });

/**
 * The requests for some charts, and the name of each chart's request. Charts that group the same span alike share one.
 * @param {Chart[]} charts
 */
export function sourcesOf(charts) {
  /** @type {Record<string, {name: string[], by: string[], value: string[]}>} */
  const sources = {};
  const names = charts.map((chart, index) => {
    const by = [...chart.by, chart.where?.attribute ?? ''].filter(key => key && key !== 'node');
    const needed = [chart.value, chart.per ?? ''].filter(key => key && !OF_EVERY_SPAN.includes(key));
    const shared = [chart.span, ...by].join();
    const name = sources[shared]?.value.length + needed.length > MOST_ATTRIBUTES ? `${shared},${index}` : shared;
    (sources[name] ??= {name: [chart.span], by, value: []}).value.push(...needed);
    return name;
  });
  return {sources, names};
}

/** @param {Cell} cell @param {string} key @returns {import('./sums.js').Value[]} empty if it has none */
function valueOf({count, errors, mean, max, values}, key) {
  if (key === 'duration') return [{count, sum: mean * count, max, min: NaN, last: NaN}];
  if (!OF_EVERY_SPAN.includes(key)) return values[key] ? [values[key]] : [];
  const spans = key === 'count' ? count : errors;
  return spans > 0 ? [{count, sum: spans, max: NaN, min: NaN, last: NaN}] : [];
}

/** @param {Chart} chart @param {Cell[]} cells of one series and time step, oldest first */
function combined({value, statistic, per}, cells) {
  const values = cells.flatMap(cell => valueOf(cell, value));
  if (values.length === 0) return undefined;
  const total = sum(values, each => each.sum);
  if (per) return total / sum(cells, cell => cell.values[per]?.sum);
  return {
    sum: total,
    mean: total / sum(values, each => each.count),
    max: Math.max(...values.map(each => each.max)),
    min: Math.min(...values.map(each => each.min)),
    last: last(values).last,
  }[statistic];
}

/** A point for each series and time step. @param {Chart} chart @param {Cell[]} all */
export function pointsOf(chart, all) {
  const cells = all.filter(cell => !chart.where || cell.by[chart.where.attribute] === chart.where.is);
  /** @param {Cell} cell @param {string} key */
  const labelOf = (cell, key) => (key === 'node' ? cell.node : (cell.by[key] ?? 'none'));
  // A finding highlights the series that has exactly its node's name.
  const keys = chart.by.filter(
    key => key === 'node' || !chart.by.includes('node') || groups(cells, cell => labelOf(cell, key)).size > 1,
  );
  const seriesOf = (/** @type {Cell} */ cell) => keys.map(key => labelOf(cell, key)).join(' · ') || chart.title;
  return [...groups(cells, cell => `${cell.from} ${seriesOf(cell)}`).values()].map(same => ({
    ...last(same),
    href: (same.findLast(cell => cell.errors > 0) ?? last(same)).href,
    series: seriesOf(same[0]),
    value: combined(chart, same),
    detail: counted(
      sum(same, cell => cell.count),
      'span',
    ),
  }));
}
