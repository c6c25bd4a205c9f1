// @ts-check
// A trace in columns: row i of every column is the same span, in the order in which spans are shown.
import {valueText} from './attributes.js';
import {calleeOf} from './callee.js';
import {colourOf} from './families.js';
import {NO_REGISTRY, memberTitle} from './registry.js';
import {stylesOf} from './series-colors.js';
import {labelsOf} from './span-label.js';
import {arrange, subtreeEnds, sumBelow} from './span-tree.js';

/**
 * @typedef {object} Trace
 * @property {string} id
 * @property {string} title
 * @property {number} titleRow of the span that names the trace
 * @property {any[]} spans as the API gave them, in row order
 * @property {bigint} start epoch nanoseconds of the earliest span
 * @property {number} length nanoseconds from the earliest start to the latest end
 * @property {Float64Array} from start of each span, in nanoseconds from the start of the trace
 * @property {Float64Array} to its end
 * @property {Int32Array} depth
 * @property {Int32Array} parent row, or -1
 * @property {Int32Array} subtreeEnd the first row after the span's descendants
 * @property {Uint8Array} failed 1 where the span has an error
 * @property {Int32Array} failedBelow errors among the descendants
 * @property {string[]} colour that of its built-in family, else of its process, by its name in tokens.css
 * @property {string[]} label the value of its key attribute, or ''
 * @property {string[]} place the process that a span ran in
 * @property {string[]} part what the process did in it: sends, receives, calls, serves, waits for a follower, or ''
 * @property {string[]} callee what a span called, where that sent no spans; else ''
 * @property {Map<string, string>} nodeColor of each process, in the order of their names
 * @property {Map<string, number>} rowOf span id to row
 * @property {Array<{parentId: string, rows: number[]}>} waiting rows whose parent has not been received
 * @property {number[]} errors rows with an error, ascending
 * @property {any[]} resources
 * @property {Map<number, number[][]>} critical the start and end of the sections of each row on the critical path
 * @property {number[]} beyondQuorum rows of replications that were not waited for
 * @property {number[]} outOfSync rows of fetches that were not waited for
 * @property {number[]} unfinished rows of placeholders for spans that have not ended
 * @property {Map<number | undefined, import('./activities.js').SelfTime>} selfTimes by row
 * @property {{spanId: string, exception?: string} | null} rootError
 * @property {Array<{id: number, rootCause: string}>} incidents during the trace
 * @property {Array<{node: string, sentence: string, traceId: string}>} stalls
 * @property {import('../traces/pauses.js').Pauses} [pauses] added by the view
 */

/**
 * Reads the answer of /api/meshspan/traces/{id}.
 * @param {any} answer @param {import('./registry.js').Registry} [registry] names databases and brokers
 * @returns {Trace}
 */
export function readTrace(answer, registry = NO_REGISTRY) {
  /** @type {any[]} */
  const given = answer.spans;
  const starts = given.map(span => BigInt(span.startUnixNano ?? 0));
  const start = starts.reduce((least, time) => (time < least ? time : least), starts[0] ?? 0n);
  const offsets = Float64Array.from(starts, time => Number(time - start));
  const {rows, parent, depth, waiting} = arrange(given, offsets);
  const spans = rows.map(index => given[index]);
  const from = Float64Array.from(rows, index => offsets[index]);
  const to = from.map((at, row) => at + Number(spans[row].durationNano ?? 0));
  const failed = Uint8Array.from(spans, span => (isError(span) ? 1 : 0));
  const place = spans.map(span => span.node);
  const nodeColor = new Map([...stylesOf(place, false)].map(([name, {colour}]) => [name, colour]));
  const rowOf = new Map(spans.map((span, row) => /** @type {[string, number]} */ ([span.spanId, row])).reverse());
  const rowsOf = (/** @type {string[]} */ ids = []) => ids.map(id => rowOf.get(id) ?? 0);
  return {
    id: answer.traceId, spans, start, from, to, depth, parent, failed, place, waiting, rowOf,
    colour: spans.map((span, row) => colourOf(span.family) ?? nodeColor.get(place[row]) ?? ''),
    callee: callees({spans, parent, place}, registry),
    part: spans.map(span => PARTS[span.kind] ?? (span.follower ? `waits for ${span.follower}` : '')),
    length: to.reduce((most, at) => Math.max(most, at), 0),
    subtreeEnd: subtreeEnds(depth),
    failedBelow: sumBelow(failed, parent),
    label: labelsOf(spans, registry),
    nodeColor,
    errors: [...failed.keys()].filter(row => failed[row]),
    resources: answer.resources,
    critical: sections(answer.criticalPath ?? [], rowOf, from),
    beyondQuorum: rowsOf(answer.beyondQuorum),
    outOfSync: rowsOf(answer.outOfSync),
    unfinished: rowsOf(answer.unfinished),
    selfTimes: new Map(answer.selfTimes?.map((/** @type {any} */ time) => [rowOf.get(time.spanId), time])),
    rootError: answer.rootError, incidents: answer.incidents, stalls: answer.stalls,
    title: answer.firstName,
    titleRow: rowOf.get(answer.firstSpanId) ?? 0,
  };
}

/** @param {any[]} path @param {Map<string, number>} rowOf @param {Float64Array} from */
function sections(path, rowOf, from) {
  /** @type {Map<number, number[][]>} */
  const byRow = new Map();
  for (const {spanId, offsetNano, durationNano} of path) {
    const row = rowOf.get(spanId) ?? 0;
    const start = from[row] + Number(offsetNano);
    if (!byRow.has(row)) byRow.set(row, []);
    byRow.get(row)?.push([start, start + Number(durationNano)]);
  }
  return byRow;
}

/** What a node does in a span. @type {Readonly<Record<string, string>>} */
const PARTS = Object.freeze({PRODUCER: 'sends', CONSUMER: 'receives', CLIENT: 'calls', SERVER: 'serves'});

/**
 * What each span called, '' where that is in the trace or unknown.
 * @param {Pick<Trace, 'spans' | 'parent' | 'place'>} trace @param {import('./registry.js').Registry} registry
 */
function callees({spans, parent, place}, registry) {
  const isAnswer = (/** @type {number} */ row) => place[parent[row]] !== place[row] || ANSWERS.has(spans[row].kind);
  const answered = new Set(parent.filter((_, row) => isAnswer(row)));
  /** @param {string} key @param {string} value */
  const title = (key, value) => memberTitle(registry.openTelemetry.get(key), value);
  return spans.map((span, row) => (answered.has(row) ? '' : calleeOf(span, title)));
}

const ANSWERS = new Set(['SERVER', 'CONSUMER']);

/** @param {any} span */
export const isError = span => span.status?.code === 'ERROR' || Boolean(span.status?.failedByCode);

/** @param {string} level of a log, or the name of an event */
export const isSevere = level => /^(error|fatal|severe|exception)/i.test(level);

/** Its name and key attribute: "contract.call vote(uint256)". @param {Trace} trace @param {number} row */
export const titleOf = ({spans, label}, row) => (label[row] ? `${spans[row].name} ${label[row]}` : spans[row].name);

/** The process of a span and what it did: "node-2 receives", "shop → PostgreSQL orders". @param {Trace} trace @param {number} row */
export const whoOf = ({place, part, callee}, row) =>
  callee[row] ? `${place[row]} → ${callee[row]}` : [place[row], part[row]].filter(Boolean).join(' ');

/** Whether a span ran on another node than its parent. @param {Trace} trace @param {number} row */
export const crosses = ({parent, place}, row) => parent[row] >= 0 && place[parent[row]] !== place[row];

/** The spans that ran on another node than their parent. @param {Trace} trace @returns {number[]} ascending */
export const crossings = trace => trace.spans.map((_, row) => row).filter(row => crosses(trace, row));

/** The processes with their spans and errors, by name. @param {Trace} trace */
export function places(trace) {
  const counts = new Map();
  trace.place.forEach((place, row) => {
    const count = counts.get(place) ?? {name: place, spans: 0, errors: 0};
    count.spans += 1;
    count.errors += trace.failed[row];
    counts.set(place, count);
  });
  return [...counts.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Whether no span has a duration, so that a waterfall would have no bars. @param {Trace} trace */
export const isInstant = ({from, to}) => from.every((start, row) => start === to[row]);

/** The spans whose name, process, id, attributes, events or logs contain a text. @param {Trace} trace @param {string} text */
export function find(trace, text) {
  const wanted = text.trim().toLowerCase();
  if (!wanted) return [];
  return [...trace.spans.keys()].filter(row => {
    const span = trace.spans[row];
    const within = [span.name, trace.place[row], trace.callee[row], span.spanId,
      span.status?.message ?? '', ...span.events.map((/** @type {any} */ event) => event.name ?? ''),
      ...[span, ...span.events].flatMap(each => each.attributes ?? []).flatMap(each => [each.key, valueText(each)])];
    return within.some(part => String(part).toLowerCase().includes(wanted));
  });
}

/** @param {{attributes: Array<{key: string, value: unknown}>}} owner a span or an event @param {string} key */
export const attributeOf = ({attributes}, key) => attributes.find(each => each.key === key)?.value;
