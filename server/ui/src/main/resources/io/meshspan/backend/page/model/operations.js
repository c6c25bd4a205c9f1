// @ts-check
// The spans of a trace that do the same thing: repeated siblings, and sums by operation.
import {groups, sum} from './sums.js';

/**
 * @typedef {import('./trace.js').Trace} Trace
 * @typedef {object} Repeat siblings of one operation, which need not follow each other
 * @property {number[]} rows ascending
 * @property {number} nanos the sum of their durations
 * @property {number} to the latest end
 * @property {number} errors theirs and their descendants'
 */

/** Fewer rows can be read at a glance, and are often one message to each peer. */
const MIN_REPEATS = 8;

/** @param {Trace} trace @param {number} row */
const operationOf = ({spans, place, callee}, row) =>
  [spans[row].name, spans[row].kind, spans[row].follower, place[row], callee[row]].join('\n');

/** @param {Trace} trace @param {number} row */
const lengthOf = ({from, to}, row) => to[row] - from[row];

/** Maps each row to its group of repeated siblings. Failed spans are grouped separately. @param {Trace} trace */
export function repeatsOf(trace) {
  const {parent, failed, failedBelow, to} = trace;
  /** @type {Map<number, Repeat>} */
  const byRow = new Map();
  const families = [...groups([...parent.keys()], row => parent[row]).values()];
  for (const siblings of families.filter(rows => rows.length >= MIN_REPEATS)) {
    for (const rows of groups(siblings, row => failed[row] + operationOf(trace, row)).values()) {
      if (rows.length < MIN_REPEATS) continue;
      const repeat = {
        rows,
        nanos: sum(rows, row => lengthOf(trace, row)),
        to: rows.reduce((most, row) => Math.max(most, to[row]), 0),
        errors: sum(rows, row => failed[row] + failedBelow[row]),
      };
      for (const row of rows) byRow.set(row, repeat);
    }
  }
  return byRow;
}

/** @param {Trace} trace @param {number} row */
const criticalTime = ({critical}, row) => sum(critical.get(row) ?? [], ([start, end]) => end - start);

/** The time in which none of a span's children ran. @param {Trace} trace @param {number} row */
function selfTime({from, to, subtreeEnd}, row) {
  let [nanos, at] = [0, from[row]];
  for (let child = row + 1; child < subtreeEnd[row]; child = subtreeEnd[child]) {
    nanos += Math.max(0, Math.min(from[child], to[row]) - at);
    at = Math.max(at, to[child]);
  }
  return nanos + Math.max(0, to[row] - at);
}

/**
 * The operations of some rows, those with the most time first. `row` is the one of their spans with the most.
 * @param {Trace} trace @param {number[]} rows @param {(trace: Trace, row: number) => number} timeOf
 */
const ranked = (trace, rows, timeOf) =>
  [...groups(rows, row => operationOf(trace, row)).values()]
    .map(same => {
      const times = same.map(row => timeOf(trace, row));
      const most = times.reduce((a, b) => Math.max(a, b));
      return {row: same[times.indexOf(most)], rows: same, nanos: sum(times, time => time)};
    })
    .sort((a, b) => b.nanos - a.nanos);

/** With their time on the critical path. @param {Trace} trace */
export const criticalOperations = trace => ranked(trace, [...trace.critical.keys()], criticalTime);

/** Self time, total, time on the critical path and errors of each operation. @param {Trace} trace @param {number[]} rows */
export const operationSums = (trace, rows) =>
  ranked(trace, rows, selfTime).map(operation => ({
    ...operation,
    total: sum(operation.rows, row => lengthOf(trace, row)),
    critical: sum(operation.rows, row => criticalTime(trace, row)),
    errors: sum(operation.rows, row => trace.failed[row]),
  }));
