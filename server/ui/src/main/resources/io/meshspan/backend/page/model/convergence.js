// @ts-check
// Which replicas of a CRDT have which updates.
import {groups, last, named} from './sums.js';

/**
 * @typedef {import('./sums.js').Span} Span
 * @typedef {object} Update
 * @property {Span} origin its broadcast @property {string} key
 * @property {Array<Span & {delay: number}>} reached the merge that brought it to each replica, the first first
 * @property {string[]} missing the replicas that seem to lack it @property {number} replicas of its key
 */

/** A few rounds of gossip, and an exporter's batch. */
const IN_FLIGHT_MILLIS = 10_000;

/** A replica that is silent for longer has left. */
const SILENCE_MILLIS = 900_000;

/** @param {Record<string, unknown>} attributes */
const keyOf = attributes => String(attributes['crdt.key'] ?? attributes['crdt.type'] ?? '');

/**
 * A merge names an update as its parent or by a link. One that changes nothing may have no span, so a replica lacks an
 * update only until it merges a later one of that origin.
 * @param {Span[]} spans broadcasts and merges, oldest first
 * @param {import('./sums.js').Cell[]} earlier their sums by key, since a replica that is cut off may have none of these spans
 * @returns {Update[]} oldest first
 */
export function updatesOf(spans, earlier = []) {
  const present = earlier.filter(cell => last(earlier).at - cell.at < SILENCE_MILLIS);
  const byKey = groups([...spans, ...present], each => keyOf('by' in each ? each.by : each.attributes));
  const naming = groups(
    named(spans, 'crdt.merge').flatMap(span => [span.trace, ...span.linkedTraces].map(trace => ({trace, span}))),
    each => each.trace,
  );
  return [...groups(named(spans, 'crdt.broadcast'), span => span.node)]
    .flatMap(([node, broadcasts]) => {
      const informed = new Set([node]);
      return broadcasts.toReversed().map(origin => {
        const key = keyOf(origin.attributes);
        const merges = (naming.get(origin.trace) ?? []).map(each => each.span);
        const others = merges.filter(span => (span.attributes['crdt.key'] ?? key) === key && span.node !== node);
        const reached = [...groups(others, span => span.node).values()].map(([span]) => {
          informed.add(span.node);
          return {...span, delay: Math.max(0, (span.at - origin.at) * 1e6)};
        });
        const all = [...groups(byKey.get(key) ?? [], each => each.node).keys()];
        return {origin, key, reached, missing: all.filter(each => !informed.has(each)), replicas: all.length};
      });
    })
    .sort((a, b) => a.origin.at - b.origin.at);
}

/**
 * The overdue updates. If most replicas lack one, they are not behind: its origin is cut off.
 * @param {Update[]} updates @param {number} now
 */
export function overdue(updates, now) {
  const late = updates.filter(({origin, missing}) => missing.length > 0 && now - origin.at > IN_FLIGHT_MILLIS);
  const stuck = late.filter(({missing, replicas}) => 2 * missing.length > replicas);
  return {
    stuck,
    gaps: late.flatMap(update => (stuck.includes(update) ? [] : update.missing.map(node => ({node, update})))),
  };
}
