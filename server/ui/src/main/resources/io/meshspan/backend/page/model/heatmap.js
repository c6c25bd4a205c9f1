// @ts-check
// The heatmap of durations: its grid, and the areas that can be selected in it.
import {apiDuration, parseDuration} from './time.js';

/**
 * @typedef {{step: number, bucket: number, spanCount: number, errorCount: number}} Cell bucket b has the durations above
 *   2^(b-1) and up to 2^b nanoseconds, and bucket 0 those up to 1
 * @typedef {{step: number, row: number}} Position row 0 is the lowest
 * @typedef {{first: Position, last: Position}} Block two opposite corners
 * @typedef {{start: bigint, end: bigint, shortest: number, longest: number}} Area all limits are inclusive
 * @typedef {ReturnType<typeof readHeatmap>} Heatmap
 */

/** The parameters of the URL without a selection. */
export const NO_SELECTION = Object.freeze({since: '', until: '', shortest: '', longest: '', failed: ''});

/** A factor of 1,000, so that the axis has labels even if all durations are alike. */
const MIN_ROWS = 10;
const LAST_BUCKET = 63;

/** The API rejects a duration that a long cannot hold. */
const MAX_NANOS = 9e18;

/** @param {any} answer of /api/meshspan/heatmap */
export function readHeatmap(answer) {
  /** @type {Cell[]} */
  const cells = answer.cells;
  const [start, stepNanos] = [BigInt(answer.startUnixNano), BigInt(answer.stepNano)];
  return {
    areRequests: answer.spans === 'requests',
    start,
    end: start + stepNanos * BigInt(answer.steps) - 1n,
    stepNanos,
    steps: Number(answer.steps),
    buckets: bucketsOf(cells),
    cells,
    spanCount: Number(answer.spanCount),
    errorCount: Number(answer.errorCount),
    estimatedUpTo: Number(answer.estimatedUpToNano ?? 0),
  };
}

/** The bucket of each row. Spans without a duration have the lowest, however far below the others. @param {Cell[]} cells */
function bucketsOf(cells) {
  const used = [...new Set(cells.map(cell => cell.bucket))];
  const timed = used.filter(bucket => bucket > 0);
  if (timed.length === 0) return [0];
  const [least, most] = [Math.min(...timed), Math.max(...timed)];
  const margin = Math.max(1, Math.ceil((MIN_ROWS - (most - least + 1)) / 2));
  const [low, high] = [Math.max(1, least - margin + 1), Math.min(LAST_BUCKET, most + margin)];
  return [...(used.includes(0) ? [0] : []), ...Array.from({length: high - low + 1}, (_, row) => low + row)];
}

/** @param {number} bucket */
const shortestOf = bucket => (bucket === 0 ? 0 : 2 ** (bucket - 1) + 1);
/** @param {number} bucket */
const longestOf = bucket => Math.min(2 ** bucket, MAX_NANOS);

/** With the earlier and lower corner first. @param {Block} block @returns {Block} */
export const ordered = ({first, last}) => ({
  first: {step: Math.min(first.step, last.step), row: Math.min(first.row, last.row)},
  last: {step: Math.max(first.step, last.step), row: Math.max(first.row, last.row)},
});

/** @param {Heatmap} heatmap @param {Block} block @returns {Area} */
export function areaOf({start, stepNanos, buckets}, block) {
  const {first, last} = ordered(block);
  return {
    start: start + stepNanos * BigInt(first.step),
    end: start + stepNanos * BigInt(last.step + 1) - 1n,
    shortest: shortestOf(buckets[first.row]),
    longest: longestOf(buckets[last.row]),
  };
}

/** The cells that an area touches; null if none. @param {Heatmap} heatmap @param {Area} area @returns {Block | null} */
export function blockOf({start, end, stepNanos, buckets}, area) {
  const touches = (/** @type {number} */ bucket) =>
    longestOf(bucket) >= area.shortest && shortestOf(bucket) <= area.longest;
  if (area.end < start || area.start > end || !buckets.some(touches)) return null;
  const stepOf = (/** @type {bigint} */ time) =>
    Number(((time < start ? start : time > end ? end : time) - start) / stepNanos);
  return {
    first: {step: stepOf(area.start), row: buckets.findIndex(touches)},
    last: {step: stepOf(area.end), row: buckets.findLastIndex(touches)},
  };
}

/** @param {Heatmap} heatmap @param {Block} block */
export function countsIn({cells, buckets}, block) {
  const {first, last} = ordered(block);
  const inside = cells.filter(
    ({step, bucket}) =>
      step >= first.step && step <= last.step && bucket >= buckets[first.row] && bucket <= buckets[last.row],
  );
  return {
    spanCount: inside.reduce((sum, cell) => sum + cell.spanCount, 0),
    errorCount: inside.reduce((sum, cell) => sum + cell.errorCount, 0),
  };
}

/** The area that a valid URL selects; without times, that of all times. @param {Record<string, string>} state @returns {Area | null} */
export function selectionOf({since, until, shortest, longest}) {
  if (!shortest || !longest) return null;
  return {
    start: BigInt(since || 0),
    end: until ? BigInt(until) : 2n ** 63n - 1n,
    shortest: parseDuration(shortest) ?? 0,
    longest: parseDuration(longest) ?? 0,
  };
}

/** The parameters of the URL that select an area. @param {Area} area */
export const selecting = ({start, end, shortest, longest}) => ({
  since: String(start),
  until: String(end),
  shortest: apiDuration(shortest),
  longest: apiDuration(longest),
});

/** What a heatmap counts, with its number's plural. @param {number} number @param {boolean} areRequests */
export const unitOf = (number, areRequests) => `${areRequests ? 'request' : 'span'}${number === 1 ? '' : 's'}`;
