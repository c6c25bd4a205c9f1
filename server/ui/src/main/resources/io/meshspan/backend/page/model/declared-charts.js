// @ts-check
// The charts that a family's YAML declares: which sums they need, and their points.
import {counted, groups, last, sum} from './sums.js';

/**
 * @typedef {import('./sums.js').Cell} Cell
 * @typedef {import('./registry.js').Registry} Registry
 * @typedef {object} Chart see docs/reference/family-format.md
 * @property {string} title @property {string} span @property {string} value @property {string} statistic
 * @property {string[]} by @property {string} [per] @property {string[]} [findings]
 * @property {boolean} [figure] @property {string} [table]
 * @property {{attribute: string, is: string}} [where]
 */

/** The route `sums` takes no more attributes to group by, or to add up. */
export const MOST_ATTRIBUTES = 8;

const OF_EVERY_SPAN = ['duration', 'count', 'errors'];

/** @type {Record<string, number>} */
const PERCENTILES = {p50: 0.5, p95: 0.95, p99: 0.99};
const BUCKETS_PER_DOUBLING = 8;

/** Enough to tell the last quarter of the time from the rest. */
const SUMMARY_STEPS = 8;

/** A state or a last value holds until the next one, so it may be older than the time range. */
const STATE_LOOKBACK = '24h';

/** Whether its value is an attribute that is no number. @param {Chart} chart @param {Registry} registry */
export const isState = ({value}, {attributes}) => !['int', 'double'].includes(attributes.get(value)?.type ?? 'int');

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
 * @param {Chart[]} charts @param {Registry} registry
 */
export function sourcesOf(charts, registry) {
  /** @type {Record<string, {name: string[], by: string[], value: string[], steps?: number, lookback?: string}>} */
  const sources = {};
  const names = charts.map((chart, index) => {
    const state = isState(chart, registry) ? chart.value : '';
    const by = [...new Set([...chart.by, chart.where?.attribute ?? '', state])].filter(key => key && key !== 'node');
    const needed = [chart.value, chart.per ?? ''].filter(key => key && key !== state && !OF_EVERY_SPAN.includes(key));
    if (chart.statistic in PERCENTILES) needed.push('duration');
    const steps = chart.figure || chart.table ? {steps: SUMMARY_STEPS} : {};
    const earlier = state || chart.statistic === 'last' ? {lookback: STATE_LOOKBACK} : {};
    const shared = [chart.span, steps.steps, ...Object.keys(earlier), ...by].join();
    const name = sources[shared]?.value.length + needed.length > MOST_ATTRIBUTES ? `${shared},${index}` : shared;
    (sources[name] ??= {name: [chart.span], by, value: [], ...steps, ...earlier}).value.push(...needed);
    return name;
  });
  return {sources, names};
}

/** @param {Cell} cell @param {string} key @returns {import('./sums.js').Value[]} empty if it has none */
function valueOf({count, errors, mean, max, values}, key) {
  if (key === 'duration') return [{count, sum: mean * count, max, min: NaN, last: NaN}];
  if (!OF_EVERY_SPAN.includes(key)) return values[key] ? [values[key]] : [];
  return [{count, sum: key === 'count' ? count : errors, max: NaN, min: NaN, last: NaN}];
}

/** The middle of the bucket with the nearest rank. @param {number} share @param {Cell[]} cells */
function percentile(share, cells) {
  const buckets = cells.flatMap(cell => Object.entries(cell.durations ?? {})).sort(([a], [b]) => Number(a) - Number(b));
  let rank = share * sum(buckets, ([, count]) => count);
  const found = buckets.find(([, count]) => (rank -= count) <= 0);
  return (
    found && Math.min(2 ** ((Number(found[0]) + 0.5) / BUCKETS_PER_DOUBLING), Math.max(...cells.map(it => it.max)))
  );
}

/** @param {Chart} chart @param {Cell[]} cells oldest first */
export function combined({value, statistic, per}, cells) {
  if (statistic in PERCENTILES) return percentile(PERCENTILES[statistic], cells);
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

/** @param {Chart} chart @param {Cell[]} all */
export const cellsOf = ({where}, all) => all.filter(cell => !where || cell.by[where.attribute] === where.is);

/** @param {Cell} cell @param {string} key */
export const labelOf = (cell, key) => (key === 'node' ? cell.node : (cell.by[key] ?? 'none'));

/** A point for each series and time step. @param {Chart} chart @param {Cell[]} all */
export function pointsOf(chart, all) {
  const cells = cellsOf(chart, all);
  const isSparse = chart.value === 'errors' && chart.statistic === 'sum';
  // A finding highlights the series that has exactly its node's name.
  const keys = chart.by.filter(
    key => key === 'node' || !chart.by.includes('node') || groups(cells, cell => labelOf(cell, key)).size > 1,
  );
  const seriesOf = (/** @type {Cell} */ cell) => keys.map(key => labelOf(cell, key)).join(' · ') || chart.title;
  return [...groups(cells, cell => `${cell.from} ${seriesOf(cell)}`).values()].map(same => ({
    ...last(same),
    href: (same.findLast(cell => cell.errors > 0) ?? last(same)).href,
    series: seriesOf(same[0]),
    value: isSparse ? combined(chart, same) || undefined : combined(chart, same),
    detail: counted(
      sum(same, cell => cell.count),
      'span',
    ),
  }));
}
