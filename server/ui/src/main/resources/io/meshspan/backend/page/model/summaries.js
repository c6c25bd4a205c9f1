// @ts-check
// The traces that a search found, as the list shows them.
import {inOrder} from './families.js';
import {meshesOf, namingAmong} from './meshes.js';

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
 * @property {Match} match the slowest span that the heatmap counts
 * @property {bigint} start of the match; epoch nanoseconds
 * @property {number} duration of the match; nanoseconds
 * @property {number} traceDuration
 * @property {number} spanCount
 * @property {number} errorCount
 * @property {Array<{name: string, spanCount: number, errorCount: number}>} nodes the processes in the trace
 * @property {string[]} families that occur, in fixed order
 */

/** @typedef {{spanId: string, name: string, service: string, first: boolean}} Match first: whether it names the trace */

/** @param {any} answer of /api/meshspan/search @returns {Summary[]} */
export function summaries(answer) {
  /** @type {any[]} */
  const traces = answer.traces;
  const among = namingAmong(meshesOf(traces.flatMap(trace => trace.nodes))); // the backend names nodes trace by trace
  const nameOf = (/** @type {import('./meshes.js').Located} */ {node, mesh}) => among(node, mesh);
  return traces.map(trace => ({
    id: trace.traceId,
    service: trace.firstService,
    name: trace.firstName,
    called: trace.called ? nameOf(trace.called) : '',
    isRootMissing: trace.rootName === undefined,
    group: trace.group,
    by: trace.by ?? '',
    outcome: trace.rootOutcome ?? '',
    match: trace.match,
    start: BigInt(trace.match.startUnixNano),
    duration: Number(trace.match.durationNano),
    traceDuration: Number(trace.durationNano),
    spanCount: trace.spanCount,
    errorCount: trace.errorCount,
    nodes: trace.nodes.map((/** @type {any} */ node) => ({name: nameOf(node), spanCount: node.spanCount, errorCount: node.errorCount})),
    families: inOrder(Object.keys(trace.families)),
  }));
}

/** @typedef {(a: Summary, b: Summary) => number} Order */

/** @type {Order} */
const newestFirst = (a, b) => (a.start < b.start ? 1 : a.start > b.start ? -1 : 0);
/** @type {Order} */
const slowestFirst = (a, b) => b.duration - a.duration || newestFirst(a, b);
/** @type {Record<string, Order>} */
const ORDERS = {
  newest: newestFirst,
  oldest: (a, b) => newestFirst(b, a),
  duration: slowestFirst,
  shortest: (a, b) => a.duration - b.duration || newestFirst(a, b),
  spans: (a, b) => b.spanCount - a.spanCount || newestFirst(a, b),
  errors: (a, b) => b.errorCount - a.errorCount || newestFirst(a, b),
};

/** @param {Summary[]} list @param {string} order of the URL @returns {Summary[]} a new list */
export const sorted = (list, order) => [...list].sort(ORDERS[order] ?? newestFirst);

/** @param {Summary[]} list @param {string} family '' for all */
export const ofFamily = (list, family) =>
  family ? list.filter(trace => trace.families.includes(family)) : list;
