// @ts-check
// Which replicas of a CRDT have which updates.
import {groups, named} from './sums.js';

/**
 * @typedef {import('./sums.js').Span} Span
 * @typedef {object} Update
 * @property {Span} origin its broadcast @property {string} key
 * @property {Array<Span & {delay: number}>} reached the merge that brought it to each replica, the first first
 * @property {string[]} missing the replicas that seem to lack it @property {number} replicas of its key
 */

/** A few rounds of gossip, and an exporter's batch. */
const IN_FLIGHT_MILLIS = 10_000;

/** @param {Span} span */
const keyOf = ({attributes}) => String(attributes['crdt.key'] ?? attributes['crdt.type'] ?? '');

/**
 * A merge names an update as its parent or by a link. One that changes nothing may have no span, so a replica lacks an
 * update only until it merges a later one of that origin.
 * @param {Span[]} spans broadcasts and merges, oldest first @returns {Update[]} oldest first
 */
export function updatesOf(spans) {
  const replicas = new Map(
    [...groups(spans, keyOf)].map(([key, own]) => [key, [...groups(own, it => it.node).keys()]]),
  );
  const naming = groups(
    named(spans, 'crdt.merge').flatMap(span => [span.trace, ...span.linkedTraces].map(trace => ({trace, span}))),
    each => each.trace,
  );
  return [...groups(named(spans, 'crdt.broadcast'), span => span.node)]
    .flatMap(([node, broadcasts]) => {
      const informed = new Set([node]);
      return broadcasts.toReversed().map(origin => {
        const key = keyOf(origin);
        const merges = (naming.get(origin.trace) ?? []).map(each => each.span);
        const others = merges.filter(span => (span.attributes['crdt.key'] ?? key) === key && span.node !== node);
        const reached = [...groups(others, span => span.node).values()].map(([span]) => {
          informed.add(span.node);
          return {...span, delay: Math.max(0, (span.at - origin.at) * 1e6)};
        });
        const all = replicas.get(key) ?? [];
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
