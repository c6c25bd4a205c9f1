// @ts-check
// Which replicas of a CRDT have which updates.
import {groups, last, named} from './sums.js';

/**
 * @typedef {import('./sums.js').Span} Span
 * @typedef {object} Update
 * @property {Span} origin its broadcast @property {string} key
 * @property {Array<Span & {delay: number}>} reached the merge that brought it to each replica, the first first
 * @property {string[]} missing the replicas that seem to lack it
 */

// Replicas report at different moments, so their last states differ whenever a key is busy.
const STEADY_REPORTS = 3;
const SILENCE_MILLIS = 30_000;

/** @param {Span} status */
const stateOf = status => status.attributes['crdt.state.hash'];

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
        return {origin, key, reached, missing: (replicas.get(key) ?? []).filter(each => !informed.has(each))};
      });
    })
    .sort((a, b) => a.origin.at - b.origin.at);
}

/**
 * The keys with a replica whose state is unchanged, while another's has only been different. Each has its replicas by
 * state, the largest group first.
 * @param {Span[]} statuses
 */
export const differing = statuses =>
  [...groups(statuses, keyOf)].flatMap(([key, own]) => {
    const replicas = [...groups(own, span => span.node).values()]
      .filter(spans => spans.length >= STEADY_REPORTS && last(own).at - last(spans).at < SILENCE_MILLIS)
      .map(spans => spans.slice(-STEADY_REPORTS));
    const steady = replicas.filter(spans => groups(spans, stateOf).size === 1).map(([span]) => stateOf(span));
    const sides = [...groups(replicas.map(last), stateOf).values()].sort((a, b) => b.length - a.length);
    const differs = steady.some(state => replicas.some(spans => spans.every(span => stateOf(span) !== state)));
    return differs ? [{key, sides}] : [];
  });
