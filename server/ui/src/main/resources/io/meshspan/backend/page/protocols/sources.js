// @ts-check
// Loads the sums and spans that panels draw.
import * as api from '../api.js';
import {localName} from '../model/meshes.js';
import {epochNanos, millis, readSpans, readStates, readSums} from '../model/sums.js';

/**
 * @typedef {({name: string[], by?: string[], value?: string[], steps?: number, shortestStep?: number, lookback?: string}
 *   | {q: string, limit: number, lookbackMillis?: number} | {service: string} | {state: string} | {family: string})
 *   & {filter?: string}} Source
 *   shortestStep: in milliseconds, for spans that come at intervals. filter: replaces the reader's
 * @typedef {object} Loaded
 * @property {import('../model/meshes.js').Located[]} items cells, spans, or what a route has for each mesh. One without a
 *   mesh is about all
 * @property {number} readFrom the time before which there were too many spans to read
 * @property {boolean} [isList] it asks for only the newest spans, so the page needs no warning
 * @typedef {(scope: api.Scope, signal: AbortSignal) => Promise<Record<string, Loaded>>} Load
 */

const STEPS = 120;

/** @param {Record<string, Source>} sources @param {string} [filter] of spans, in TraceQL @returns {Load} */
export const loaderOf = (sources, filter) => async (scope, signal) => {
  const loading = Object.entries(sources).map(async ([name, source]) => [
    name,
    await load({filter, ...source}, scope, signal),
  ]);
  return Object.fromEntries(await Promise.all(loading));
};

/** The items of an answer, and how complete they are. @param {Loaded['items']} items @param {any} answer */
export const loadedFrom = (items, {readFromUnixNano}) => ({items, readFrom: millis(readFromUnixNano ?? '0')});

/** The same for items that are about a whole cluster. @param {any[]} items @param {any} answer */
export function loadedClusters(items, answer) {
  const located = items.map(each => ({...each, node: ''}));
  return loadedFrom(located, answer);
}

/** @param {Source} source @param {api.Scope} scope @param {AbortSignal} signal */
async function load(source, scope, signal) {
  if ('service' in source) {
    const answer = await api.within('service', {name: source.service}, scope, signal).catch(error => {
      if (error.kind !== 'missing') throw error;
    });
    return {items: answer ? [{...answer, node: answer.name}] : [], readFrom: 0};
  }
  if ('state' in source) {
    const answer = await api.within('state', {of: source.state}, scope, signal);
    return loadedFrom(readStates(answer), answer);
  }
  if ('family' in source) {
    const answer = await api.within('groups', source, scope, signal);
    return loadedClusters(answer.groups, answer);
  }
  if ('q' in source) {
    const {q, limit, filter, lookbackMillis = 0} = source;
    const start = epochNanos(lookbackMillis) < scope.start ? scope.start - epochNanos(lookbackMillis) : 0n;
    const answer = await api.within('spans', {q, limit, filter}, {...scope, start}, signal);
    const items = readSpans(answer);
    return {items, isList: true, readFrom: answer.partial ? (items[0]?.at ?? millis(scope.end)) : 0};
  }
  const {shortestStep = 0, ...parameters} = source;
  const steps = Math.max(1, Math.min(STEPS, Math.floor(millis(scope.end - scope.start) / shortestStep) || 1));
  const answer = await api.within('sums', {steps, ...parameters}, scope, signal);
  return loadedFrom(readSums(answer), answer);
}

/**
 * The items of one mesh, by source. Nodes have the names that their peers use in attributes.
 * @param {Record<string, Loaded>} loaded
 * @param {string} mesh
 */
export const itemsOf = (loaded, mesh) =>
  Object.fromEntries(
    Object.entries(loaded).map(([name, {items}]) => [
      name,
      items.filter(item => item.mesh === mesh).map(item => ({...item, node: localName(item.node, mesh)})),
    ]),
  );
