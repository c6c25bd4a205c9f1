// @ts-check
// Sums and spans as the charts read them. Times are epoch milliseconds, durations nanoseconds.
import {tracePath} from './route.js';

/**
 * @typedef {{count: number, min: number, max: number, sum: number, last: number}} Value
 * @typedef {object} Cell spans of a node that are alike, in one step of time
 * @property {string} node @property {string} mesh @property {string} service @property {string} name @property {string} kind
 * @property {Record<string, string>} by @property {Record<string, Value | undefined>} values
 * @property {number} from @property {number} to @property {number} at the start of the newest span
 * @property {number} count @property {number} errors @property {number} mean @property {number} max
 * @property {Record<string, number>} [durations] spans by bucket
 * @property {string} href of a failed trace, else of the slowest
 * @typedef {object} Span
 * @property {string} node
 * @property {string} mesh
 * @property {string} name
 * @property {string} kind
 * @property {string} trace @property {string[]} linkedTraces
 * @property {string} href
 * @property {number} at @property {number} nanos @property {string} error
 * @property {Record<string, any>} attributes @property {Array<{name: string, attributes: Record<string, any>}>} events
 * @typedef {{node: string, mesh: string, at: number, until?: number, href: string} & Record<string, any>} State
 *   an item of the route `state`; see docs/reference/api.md
 */

/** @param {string | bigint} nanos */
export const millis = nanos => Number(nanos) / 1e6;

/** @param {number} time in epoch milliseconds */
export const epochNanos = time => BigInt(Math.round(time)) * 1_000_000n;

/**
 * Whether the last report of a cluster, group or node is too old to describe a time. The server sets the limit.
 * @param {{staleAtUnixNano: string}} reported @param {number} time in epoch milliseconds
 */
export const isStale = ({staleAtUnixNano}, time) => Math.min(time, Date.now()) > millis(staleAtUnixNano);

/** Compares names with their numbers: node-2 before node-10. */
export const byName = new Intl.Collator('en', {numeric: true}).compare;

/** @param {any} answer of /api/meshspan/sums @returns {Cell[]} oldest first */
export function readSums(answer) {
  const [start, step] = [millis(answer.startUnixNano), millis(answer.stepNano)];
  return /** @type {any[]} */ (answer.series)
    .flatMap(({cells, ...series}) =>
      cells.map((/** @type {any} */ cell) => ({
        ...series,
        values: cell.values,
        durations: cell.durations,
        from: start + cell.step * step,
        to: start + (cell.step + 1) * step,
        at: millis(cell.lastUnixNano),
        count: cell.spanCount,
        errors: cell.errorCount,
        mean: Number(cell.meanNano),
        max: Number(cell.maxNano),
        href: tracePath(cell.traceId),
      })),
    )
    .sort((a, b) => a.at - b.at);
}

/** @param {any} answer of /api/meshspan/state @returns {State[]} */
export const readStates = answer =>
  answer.items.map((/** @type {any} */ item) => ({
    ...item,
    at: millis(item.startUnixNano),
    until: item.untilUnixNano && millis(item.untilUnixNano),
    href: tracePath(item.traceId),
  }));

/** @param {{type: string, value: any}} typed @returns {any} */
function plain({type, value}) {
  if (type === 'array') return value.map(plain);
  return type === 'long' ? Number(value) : value;
}

/** @param {any[]} attributes */
const byKey = attributes => Object.fromEntries(attributes.map(each => [each.key, plain(each)]));

/** @param {any} answer of /api/meshspan/spans @returns {Span[]} oldest first */
export const readSpans = answer =>
  /** @type {any[]} */ (answer.spans)
    .map(span => ({
      node: span.node,
      mesh: span.mesh,
      name: span.name,
      kind: span.kind,
      trace: span.traceId,
      linkedTraces: span.linkedTraces,
      href: tracePath(span.traceId, {span: span.spanId}),
      at: millis(span.startUnixNano),
      nanos: Number(span.durationNano),
      error: span.error ?? '',
      attributes: byKey(span.attributes),
      events: span.events.map((/** @type {any} */ event) => ({name: event.name, attributes: byKey(event.attributes)})),
    }))
    .reverse();

/**
 * In the order of the first item of each.
 * @template T, K
 * @param {T[]} items
 * @param {(item: T) => K} keyOf
 * @returns {Map<K, T[]>}
 */
export function groups(items, keyOf) {
  const found = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (found.has(key)) found.get(key).push(item);
    else found.set(key, [item]);
  }
  return found;
}

/** @template T @param {T[]} items @param {(item: T) => number | undefined} numberOf */
export const sum = (items, numberOf) => items.reduce((total, item) => total + (numberOf(item) ?? 0), 0);

/** @template T @param {T[]} items not empty @returns {T} */
export const last = items => items[items.length - 1];

/** @template {{name: string, kind: string}} T @param {T[]} items @param {string} name @param {string} [kind] */
export const named = (items, name, kind) => items.filter(item => item.name === name && (!kind || item.kind === kind));

/**
 * Divides the cells that lack an outcome, so that a cell's spans have all failed or none has. Values stay with the latter.
 * @param {Cell[]} cells @param {string} outcome an attribute @returns {Cell[]}
 */
export const splitByStatus = (cells, outcome) =>
  cells.flatMap(cell =>
    outcome in cell.by || [0, cell.count].includes(cell.errors)
      ? cell
      : [
          {...cell, count: cell.count - cell.errors, errors: 0},
          {...cell, count: cell.errors, values: {}},
        ],
  );

/** @param {Value | undefined} value */
export const mean = value => value && value.sum / value.count;

/** A number with few digits, in groups of three; a dash for none. @param {unknown} value */
export function figure(value) {
  const number = Number(value ?? NaN);
  if (!Number.isFinite(number)) return '–';
  return number
    .toLocaleString('en', Math.abs(number) >= 100 ? {maximumFractionDigits: 0} : {maximumSignificantDigits: 3})
    .replaceAll(',', '\u202f');
}

/** For example "1 span" or "3 spans". @param {number} number @param {string} noun */
export const counted = (number, noun) => `${figure(number)} ${noun}${number === 1 ? '' : 's'}`;

/** @param {number} bytes */
export function byteSize(bytes) {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${figure(bytes / 1000 ** power)} ${['bytes', 'kB', 'MB', 'GB', 'TB'][power]}`;
}
