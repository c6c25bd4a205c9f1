// @ts-check
// The traces that a search found, as the list and the scatter plot show them.
import {FAMILIES, colourOf, placesOf, shownFamily} from './families.js';
import {meshesOf, namingAmong} from './meshes.js';
import {isFixed} from './time-range.js';
import {parseDuration} from './time.js';

/**
 * @typedef {object} Summary
 * @property {string} id
 * @property {string} service of the span that names the trace
 * @property {string} name of that span: the root, the request below it, or the earliest span where the root is missing
 * @property {string} called the process that a trace of one span called, '' where unknown
 * @property {boolean} isRootMissing
 * @property {string} group request, single or stream
 * @property {string} by the value of the attribute that the search groups by; '' for none
 * @property {string} outcome of the root span, or ''
 * @property {bigint} start epoch nanoseconds
 * @property {number} duration nanoseconds
 * @property {number} spanCount
 * @property {number} errorCount
 * @property {Array<{name: string, spanCount: number, errorCount: number}>} nodes the processes in the trace
 * @property {string[]} families that occur, in fixed order
 * @property {string} colour by its name in tokens.css
 */

/** @param {any} answer of /api/meshspan/search @returns {Summary[]} */
export function summaries(answer) {
  /** @type {any[]} */
  const traces = answer.traces;
  const among = namingAmong(meshesOf(traces.flatMap(trace => trace.nodes))); // the backend names nodes trace by trace
  const nameOf = (/** @type {import('./meshes.js').Located} */ {node, mesh}) => among(node, mesh);
  const services = placesOf(traces.flatMap(trace => trace.nodes.map((/** @type {any} */ node) => node.service)));
  return traces.map(trace => ({
    id: trace.traceId,
    service: trace.firstService,
    name: trace.firstName,
    called: trace.called ? nameOf(trace.called) : '',
    isRootMissing: trace.rootName === undefined,
    group: trace.group,
    by: trace.by ?? '',
    outcome: trace.rootOutcome ?? '',
    start: BigInt(trace.startUnixNano),
    duration: Number(trace.durationNano),
    spanCount: trace.spanCount,
    errorCount: trace.errorCount,
    nodes: trace.nodes.map((/** @type {any} */ node) => ({name: nameOf(node), spanCount: node.spanCount, errorCount: node.errorCount})),
    families: familiesIn(trace),
    colour: colourOf(shownFamily(trace.family), services.get(trace.firstService) ?? 0),
  }));
}

/** @param {any} trace */
function familiesIn(trace) {
  const present = new Set(Object.keys(trace.families).map(shownFamily));
  return [...FAMILIES, 'other'].filter(family => present.has(family));
}

/** @typedef {(a: Summary, b: Summary) => number} Order */

/** @type {Order} */
const newestFirst = (a, b) => (a.start < b.start ? 1 : a.start > b.start ? -1 : 0);
/** @type {Record<string, Order>} */
const ORDERS = {
  newest: newestFirst,
  oldest: (a, b) => newestFirst(b, a),
  longest: (a, b) => b.duration - a.duration || newestFirst(a, b),
  shortest: (a, b) => a.duration - b.duration || newestFirst(a, b),
  spans: (a, b) => b.spanCount - a.spanCount || newestFirst(a, b),
  errors: (a, b) => b.errorCount - a.errorCount || newestFirst(a, b),
};

/** @param {Summary[]} list @param {string} order of the URL @returns {Summary[]} a new list */
export const sorted = (list, order) => [...list].sort(ORDERS[order] ?? newestFirst);

/**
 * The interval that an answer covers. One that has only the newest traces covers the time since the oldest of these.
 * @param {Summary[]} list @param {import('../api.js').Interval} range @param {boolean} isFull
 */
export function covered(list, range, isFull) {
  const oldest = list.reduce((least, {start}) => (start < least ? start : least), range.end);
  return isFull && list.length && oldest > range.start ? {...range, start: oldest} : range;
}

/** From the earliest start to the latest, and a little more. @param {Summary[]} list @returns {import('../api.js').Interval} */
export function extent(list) {
  const starts = sorted(list, 'oldest').map(trace => trace.start);
  const [first, last] = [starts[0] ?? 0n, starts.at(-1) ?? 0n];
  const margin = (last - first) / 50n + 1_000_000_000n;
  return {start: first - margin, end: last + margin};
}

/**
 * The traces in the rectangle that was selected in the scatter plot, by their own start and duration. The backend
 * compares those of single spans.
 * @param {Summary[]} list @param {any} state of the URL
 */
export function selected(list, state) {
  const [shortest, longest] = [parseDuration(state.shortest), parseDuration(state.longest)];
  if (!isFixed(state) || shortest === null || longest === null) return list;
  const [from, to] = [BigInt(state.from), BigInt(state.to)];
  return list.filter(({start, duration}) => start >= from && start <= to && duration >= shortest && duration <= longest);
}

/** @param {Summary[]} list @param {string} family '' for all */
export const ofFamily = (list, family) =>
  family ? list.filter(trace => trace.families.includes(family)) : list;
