// @ts-check
// The answer of /api/meshspan/node: a node's state, its incidents, and what its charts show.
import {concernsClient} from './cluster-services.js';
import {localName} from './meshes.js';
import {GONE, isOpenAt} from './protocols.js';
import {affectedNodes} from './service-findings.js';
import {byName, figure, isStale, millis} from './sums.js';
import {duration} from './time.js';

/**
 * @typedef {import('./incidents.js').Finding} Finding
 * @typedef {{atUnixNano: string, value: number}} Point
 * @typedef {{atUnixNano: string, type: string, title: string, detail?: string, durationNano?: string, stack?: string,
 *   traceId: string}} ProcessEvent
 * @typedef {{ongoing: boolean, sinceUnixNano: string, lastUnixNano: string, traceId: string}} Period
 * @typedef {Period & {threadCount: number, wholePool: boolean, doing: string, owner?: string, thread: string,
 *   stack?: string, ownerStack?: string}} Stall
 * @typedef {Period & {title: string, figures: string, baseline?: string, detail?: string}} Anomaly
 * @typedef {{id: string, novelty: string, level: string, origin?: string, text: string, exceptionType: string,
 *   exceptionMessage: string, function: string, line?: number, thread: string, stack?: string, count: number,
 *   counts: number[], firstUnixNano: string, lastUnixNano: string, traceId: string, linkedTraceId?: string}} Message
 * @typedef {{name: string, title: string, used: number, limit: number, unit: string, series: Point[]}} Resource
 * @typedef {{name: string, role?: string, unit?: string, unusual: boolean, series: Point[]}} Trend
 * @typedef {object} Settings
 * @property {Array<{atUnixNano: string, scope: string, name: string, previous: string, value: string,
 *   atRestart: boolean, traceId: string}>} changes
 * @property {Array<{name: string, value: string, usual: string, peers: number, expected: boolean}>} differences
 * @property {Record<string, Record<string, string>>} values
 * @typedef {{name: string, names: string[], mesh: string, roles: string[], families: string[], stopped: boolean,
 *   service: string, version?: string, lastHeardUnixNano: string, staleAtUnixNano: string, reportsEvidence: boolean, events: ProcessEvent[],
 *   stalls: Stall[], resources: Resource[], shortages: Anomaly[], unwatched: string[], unusualCounters: Anomaly[],
 *   counters: Array<{title: string, figures: string}>, counterTrends: Trend[], settings: Settings,
 *   pauses: Point[], messages: Message[], readFromUnixNano?: string, partial: boolean, watched: boolean}} Node
 * @typedef {'Up' | 'Degraded' | 'Down' | 'Stopped' | 'No data'} State
 */

/** A limit this many times above the peak would flatten the curve, so it is only written. */
const FAR_LIMIT = 5;

/** The share of a limit from which the agent reports a shortage of memory. */
const NEARLY_FULL = 0.85;

/** What an operator checks first. These keep their place from node to node. */
const MAIN = ['processors', 'heap', 'volume', 'descriptors', 'threads'];

/** In epoch nanoseconds. A process that has not joined its cluster yet has only its reports. @param {Node} node */
export const lastSeen = ({events, resources, lastHeardUnixNano}) =>
  [...events, ...resources.flatMap(each => each.series.slice(-1))]
    .map(each => BigInt(each.atUnixNano))
    .reduce((a, b) => (b > a ? b : a), BigInt(lastHeardUnixNano));

/**
 * Without the count of partitions, which the key figures have. A "server" is one whose last claim to lead has lapsed.
 * @param {Node} node @param {State | undefined} state
 */
export function rolesText({roles}, state) {
  const text = roles.map(role => capitalized(role.replace(/, leads .*/, ''))).join(' · ');
  if (!text) return 'Node';
  return state === 'Down' || state === 'Stopped' ? `Last role: ${text.replace(/^(\S+) server\b/, '$1 leader')}` : text;
}

/** @param {Finding} finding @param {Node | undefined} node @param {string} name as it was asked for */
export const isAbout = (finding, node, name) =>
  affectedNodes(finding).some(each =>
    node ? node.mesh === finding.mesh && node.names.includes(each) : each === localName(name, finding.mesh),
  );

/**
 * The findings of a cluster that concern a node as its client: those of its consumer groups, and its slow sends.
 * @param {Finding[]} findings @param {Node} node @param {import('./producers.js').ClusterTopics[]} clusters
 * @param {import('./registry.js').Registry} registry
 */
export function findingsAsClient(findings, node, clusters, registry) {
  const isServer = clusters.some(({mesh, services}) => mesh === node.mesh && services.includes(node.service));
  const box = {name: node.service, mesh: node.mesh};
  return isServer ? [] : findings.filter(each => concernsClient(each, box, clusters, registry));
}

/**
 * The state at the end of the time range.
 * @param {Node} node @param {Finding[]} own @param {Finding[]} faults its own and those as a client, without hints
 * @param {number} end in epoch milliseconds
 * @returns {State}
 */
export function stateOf(node, own, faults, end) {
  if (own.some(each => isOpenAt(each, end) && [...GONE, 'failed-start'].includes(each.kind))) return 'Down';
  if (node.stopped) return 'Stopped';
  if (isStale(node, end)) return 'No data';
  return faults.some(each => isOpenAt(each, end)) ? 'Degraded' : 'Up';
}

/** A killed process reports nothing, so until its restart only a finding shows the crash. @param {Node} node @param {Finding[]} own */
export function crashesOf({events}, own) {
  const reported = events.filter(each => ['failure', 'start_after_crash'].includes(each.type));
  const last = Math.max(...reported.map(each => millis(each.atUnixNano)));
  return reported.length + Number(own.some(each => each.kind === 'kill' && Date.parse(each.since) > last + 5000));
}

/** @param {string} text */
export const capitalized = text => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * The unit in which values up to `top` read best. Ticks are round in that unit.
 * @param {string | undefined} unit of a resource or counter @param {number} top
 * @returns {{size: number, format: (scaled: number) => string}}
 */
export function scaleOf(unit, top) {
  /** @param {number} size @param {string} suffix */
  const scale = (size, suffix) => ({size, format: (/** @type {number} */ value) => figure(value) + suffix});
  if (unit === 'seconds') return {size: 1e-3, format: value => duration(value * 1e6)};
  if (unit === 'millicores') return scale(1000, '\u202fcores');
  const perSecond = unit?.endsWith('per_second') ? '/s' : '';
  if (!unit?.startsWith('bytes')) return scale(1, perSecond);
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, top)) / 10));
  return scale(1024 ** power, `\u202f${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}${perSecond}`);
}

/** @param {number} value @param {string | undefined} unit */
export function amount(value, unit) {
  const {size, format} = scaleOf(unit, value);
  return format(value / size);
}

/** @param {Resource} resource */
export const typeOf = ({name}) => name.split(' ')[0];

/** @param {Resource} resource */
export const isNearlyFull = ({used, limit}) => limit > 0 && used >= NEARLY_FULL * limit;

/** The main resources, with any other that is nearly full; and the rest. @param {Resource[]} resources */
export function byImportance(resources) {
  const rank = (/** @type {Resource} */ each) => [...MAIN, typeOf(each)].indexOf(typeOf(each));
  const isMain = (/** @type {Resource} */ each) => rank(each) < MAIN.length || isNearlyFull(each);
  const all = resources.toSorted((a, b) => rank(a) - rank(b) || byName(a.name, b.name));
  return {main: all.filter(isMain), others: all.filter(each => !isMain(each))};
}

/** The limit if a chart should reach it, else 0. @param {Resource} resource */
export const drawnLimit = ({limit, series}) => (series.some(point => point.value * FAR_LIMIT >= limit) ? limit : 0);

/** Queues and pools that were ever in use, and counters that stood out. @param {Trend[]} trends */
export const chartedTrends = trends =>
  trends
    .filter(({role, unusual, series}) => unusual || (role === 'backlog' && series.some(point => point.value > 0)))
    .sort((a, b) => Number(b.unusual) - Number(a.unusual));

/**
 * The relative rise of the peak since a time over the peak before it, from 0 to 1.
 * @param {Point[]} series @param {string} since @param {number} small a rise to less than this counts for less
 */
export function riseOf(series, since, small) {
  const [before, after] = [false, true].map(isAfter =>
    Math.max(
      ...series.filter(point => millis(point.atUnixNano) >= Date.parse(since) === isAfter).map(point => point.value),
    ),
  );
  return after > before && before >= 0 ? (after - before) / Math.max(after, small) : 0;
}
