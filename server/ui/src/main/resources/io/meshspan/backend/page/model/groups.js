// @ts-check
// The groups of the trace list: requests come before background work, which outnumbers them; or one group for each
// value of an attribute.
import {duration} from './time.js';

/**
 * @typedef {import('./summaries.js').Summary} Summary
 * @typedef {object} Group
 * @property {string} id as the API and the URL call it
 * @property {string} title
 * @property {string} brief
 * @property {string} [figures] of its traces
 * @property {Summary[]} traces
 * @property {boolean} isHidden
 */

export const GROUPS = Object.freeze([
  {id: 'request', title: 'Requests and operations', brief: 'Traces of several spans, and single spans of HTTP, RPC, databases and messaging'},
  {id: 'stream', title: 'Streams', brief: 'Watches and other connections that stay open: their duration is that of the connection'},
  {id: 'single', title: 'Single spans', brief: 'Traces of one span, such as heartbeats'},
]);

const BY_TIME = new Set(['newest', 'oldest']);

/**
 * Puts a sorted list into groups, each in the list's order.
 * @param {Summary[]} list @param {Record<string, string>} state of the URL
 * @returns {Group[]} those that have traces; one without a title where there is nothing to separate
 */
export function grouped(list, state) {
  if (state.by) return byValue(list, state);
  if (state.group === 'off') return [plain(list)];
  const hidden = new Set(state.hide.split('.'));
  // Single spans outnumber requests, but they are neither longer nor fail more often.
  const isNewestOfAll = BY_TIME.has(state.sort) && state.spans !== 'requests' && !state.shortest && !state.failed;
  const areSinglesApart = isNewestOfAll || hidden.has('single');
  /** @param {string} group */
  const idOf = group => (group === 'single' && !areSinglesApart ? 'request' : group);
  const groups = GROUPS
    .map(group => ({...group, traces: list.filter(trace => idOf(trace.group) === group.id), isHidden: hidden.has(group.id)}))
    .filter(group => group.traces.length > 0);
  return groups.length === 1 && !groups[0].isHidden ? [plain(list)] : groups;
}

/** The largest first. Only the one that the URL opens shows its traces. @param {Summary[]} list @param {Record<string, string>} state @returns {Group[]} */
function byValue(list, {by, open}) {
  /** @type {Map<string, Summary[]>} */
  const groups = new Map();
  for (const trace of list) groups.set(trace.by, [...groups.get(trace.by) ?? [], trace]);
  return [...groups].sort(([, a], [, b]) => b.length - a.length).map(([value, traces]) => {
    const durations = traces.map(trace => trace.duration).sort((a, b) => a - b);
    const failed = traces.filter(trace => trace.errorCount > 0).length;
    const figures = `${failed > 0 ? `${failed} with errors, ` : ''}median ${duration(durations[(durations.length - 1) >> 1])}, longest ${duration(durations[durations.length - 1])}`;
    return {id: `=${value}`, title: value ? `${by} = ${value}` : `Without ${by}`, brief: by, figures, traces, isHidden: groups.size > 1 && open !== `=${value}`};
  });
}

/** @param {Summary[]} traces @returns {Group} */
const plain = traces => ({id: '', title: '', brief: '', traces, isHidden: false});

/** The hidden groups of the URL, with one more or one less. @param {string} hide @param {string} id */
export function switched(hide, id) {
  const hidden = hide.split('.').filter(Boolean);
  return (hidden.includes(id) ? hidden.filter(other => other !== id) : [...hidden, id]).join('.');
}
