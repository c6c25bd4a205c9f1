// @ts-check
// Wrong clocks, as a trace proves them: no span starts before its parent.
import {crosses} from './trace.js';

/** Clocks that are synchronised differ by less, in nanoseconds. */
const TOLERANCE = 1e6;
const MOST_ROUNDS = 50;

/**
 * The least time to add to the spans of some nodes, so that none starts before its parent. It is a lower bound: the
 * time that messages took is unknown.
 * @param {import('./trace.js').Trace} trace @returns {Map<string, number>} nanoseconds by node
 */
export function clockShifts(trace) {
  const {place, parent, from, spans} = trace;
  const hops = [...place.keys()].filter(row => crosses(trace, row));
  /** @type {Map<string, number>} */
  const shifts = new Map();
  for (let round = 0; round < MOST_ROUNDS; round++) {
    let hasMoved = false;
    for (const row of hops) {
      // A follower can fetch a batch before the leader's append returns, which is when the span of the fetch starts.
      const isFetched = spans[parent[row]].name === 'replication.fetch' && parent[parent[row]] >= 0;
      const cause = isFetched ? parent[parent[row]] : parent[row];
      const needed = from[cause] + (shifts.get(place[cause]) ?? 0) - from[row];
      if (needed <= (shifts.get(place[row]) ?? 0) + TOLERANCE) continue;
      shifts.set(place[row], needed);
      hasMoved = true;
    }
    if (!hasMoved) return shifts;
  }
  return new Map(); // a clock changed within the trace: no shift fits
}

/**
 * The API's answer with corrected times.
 * @param {any} answer
 * @param {import('./trace.js').Trace} trace read from it
 * @param {Map<string, number>} shifts
 */
export function shifted(answer, trace, shifts) {
  return {
    ...answer,
    spans: trace.spans.map((span, row) => {
      const later = (/** @type {string} */ time) => String(BigInt(time) + BigInt(shifts.get(trace.place[row]) ?? 0));
      return {
        ...span,
        startUnixNano: later(span.startUnixNano),
        events: span.events.map((/** @type {any} */ event) => ({...event, timeUnixNano: later(event.timeUnixNano)})),
      };
    }),
  };
}
