// @ts-check
// Loads the sums and spans that panels draw.
import * as api from '../api.js';
import {readConsumers} from '../model/consumers.js';
import {localName} from '../model/meshes.js';
import {readClusters} from '../model/replication.js';
import {readRings} from '../model/rings.js';
import {millis, readSpans, readSums} from '../model/sums.js';

/**
 * @typedef {{name: string[], by?: string[], value?: string[], steps?: number, shortestStep?: number}
 *   | {q: string, limit: number} | {service: string} | {replication: boolean} | {consumers: boolean}} Source
 *   shortestStep: in milliseconds, for spans that come at intervals
 * @typedef {object} Loaded
 * @property {import('../model/meshes.js').Located[]} items cells, spans, clusters, or the one service that was asked for
 * @property {number} readFrom the time before which there were too many spans to read
 * @property {boolean} isPartial
 */

const STEPS = 120;

/** The module of a family, which exports `sources` and `panels`. @param {string} family */
export const moduleOf = family => import(`./${family.replace('_', '-')}.js`);

/**
 * @param {Record<string, Source>} sources
 * @param {string} filter in TraceQL, or for `replication` and `consumers` a name; '' for none
 * @param {api.Scope} scope
 * @param {AbortSignal} signal
 * @param {string} [group] the only consumer group to load
 * @param {string} [node] the selected node of a ring
 * @returns {Promise<Record<string, Loaded>>}
 */
export async function loadSources(sources, filter, scope, signal, group = '', node = '') {
  const loaded = await Promise.all(
    Object.entries(sources).map(async ([name, source]) =>
      'replication' in source
        ? loadClusters(name, filter, node, scope, signal)
        : 'consumers' in source
          ? {[name]: await loadConsumers({group, filter}, scope, signal)}
          : {[name]: await load({...source, filter}, scope, signal)},
    ),
  );
  return Object.assign({}, ...loaded);
}

/**
 * Also gives the source `commits`, since these are read for a shorter time, and `rings`.
 * @param {string} name @param {string} topic @param {string} node
 * @param {api.Scope} scope @param {AbortSignal} signal
 */
async function loadClusters(name, topic, node, scope, signal) {
  const [answer, rings] = await Promise.all([
    api.within('replication', {topic}, scope, signal),
    api.within('rings', {node}, scope, signal),
  ]);
  return {
    [name]: {items: readClusters(answer), readFrom: millis(answer.readFromUnixNano ?? '0'), isPartial: answer.partial},
    rings: {items: readRings(rings), readFrom: millis(rings.readFromUnixNano ?? '0'), isPartial: rings.partial},
    commits: {items: [], readFrom: millis(answer.commitsFromUnixNano ?? '0'), isPartial: false},
  };
}

/** @param {{group: string, filter: string}} selection @param {api.Scope} scope @param {AbortSignal} signal */
async function loadConsumers(selection, scope, signal) {
  const answer = await api.within('consumers', selection, scope, signal);
  return {items: readConsumers(answer), readFrom: millis(answer.readFromUnixNano ?? '0'), isPartial: answer.partial};
}

/**
 * @param {Exclude<Source, {replication: boolean} | {consumers: boolean}> & {filter: string}} source
 * @param {api.Scope} scope @param {AbortSignal} signal
 */
async function load(source, scope, signal) {
  if ('service' in source) {
    const answer = await api.within('service', {name: source.service}, scope, signal).catch(error => {
      if (error.kind !== 'missing') throw error;
    });
    return {items: answer ? [{...answer, node: answer.name}] : [], readFrom: 0, isPartial: Boolean(answer?.partial)};
  }
  if ('q' in source) {
    const answer = await api.within('spans', source, scope, signal);
    const items = readSpans(answer);
    return {items, readFrom: answer.partial ? (items[0]?.at ?? millis(scope.end)) : 0, isPartial: false};
  }
  const {shortestStep = 0, ...parameters} = source;
  const steps = Math.max(1, Math.min(STEPS, Math.floor(millis(scope.end - scope.start) / shortestStep) || 1));
  const answer = await api.within('sums', {steps, ...parameters}, scope, signal);
  return {items: readSums(answer), readFrom: millis(answer.readFromUnixNano ?? '0'), isPartial: answer.partial};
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
