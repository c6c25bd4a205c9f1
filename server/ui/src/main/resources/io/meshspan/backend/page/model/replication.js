// @ts-check
// The answer of /api/meshspan/replication, as the pages of brokers and topics and the overview read it.
import {byName, counted, groups, millis} from './sums.js';
import {tracePath} from './route.js';

/**
 * @typedef {{count: number, p50Nano: string, p99Nano: string, maxNano: string, slow: boolean, traceId: string}} Timing
 * @typedef {object} Problem
 * @property {string} kind @property {number} count @property {string} sentence @property {string[]} suspects
 * @property {string} sinceUnixNano @property {boolean} older @property {string} traceId
 * @typedef {{kind: string, atUnixNano: string, count: number, maxNano: string, traceId: string}} BrokerEvent
 * @typedef {object} Broker
 * @property {string} name @property {string} [state] @property {Timing} [commits] @property {number} [slowCount]
 * @property {{leading: number, following: number, stalled?: number, underReplicated: number}} [partitions]
 * @property {Array<Timing & {step: number}>} steps @property {BrokerEvent[]} events
 * @property {number} [watcherPeriodSeconds] @property {boolean} outOfSync
 * @property {Array<{state: string, fromUnixNano: string, toUnixNano: string, traceId: string}>} periods
 * @typedef {object} Commit
 * @property {string} partition @property {string} leader @property {string} atUnixNano @property {string} durationNano
 * @property {string} [outcome] @property {string} [waitedFor] @property {string} traceId
 * @typedef {object} Fetches
 * @property {string} [verdict] @property {string[]} slowFollowers @property {string[]} slowLeaders
 * @property {Array<Timing & {leader: string, follower: string}>} pairs
 * @typedef {object} Partition
 * @property {string} name @property {string} [leader] @property {string} [problem] @property {Timing} [commits]
 * @property {number} slowCount @property {Commit} [longest]
 * @typedef {object} Cluster
 * @property {string} mesh @property {string} [lastReportUnixNano] @property {string} staleAtUnixNano @property {Problem[]} problems
 * @property {Array<Record<string, number>>} counts @property {Broker[]} brokers @property {Fetches} fetches
 * @property {Array<{name: string, partitionCount: number, commits?: Timing, slowCount: number}>} topics
 * @property {number} topicCount @property {Partition[]} partitions @property {number} partitionCount
 * @property {Commit[]} slowCommits @property {number} slowCount
 * @property {(step: number) => number} timeOf the middle of a step, in epoch milliseconds
 */

/**
 * Of a broker, and what it may cause: the tone, the name, and a sign that means the same in every chart.
 * @type {ReadonlyMap<string, [import('../charts/lanes.js').Tone, string, string?]>}
 */
export const STATES = new Map([
  ['active', ['usual', 'active']],
  ['shutting_down', ['strong', 'shutting down', '↓']],
  ['stopped', ['strong', 'stopped', '–']],
  ['starting', ['strong', 'starting', '↑']],
  ['out_of_sync', ['warning', 'causes under-replication', '!']],
  ['stalling', ['failure', 'stalls commits', '=']],
  ['silent', ['failure', 'no reports', '?']],
  ['fenced', ['failure', 'fenced', '#']],
  ['missing', ['failure', 'missing', '×']],
]);

/** By kind, the worst first. @type {Readonly<Record<string, [string, import('../parts/stats.js').Tone]>>} */
export const PROBLEMS = Object.freeze({
  offline: ['Offline', 'bad'],
  below_minimum: ['Under min ISR', 'bad'],
  stalled: ['Stalled', 'bad'],
  fenced: ['Broker fenced', 'bad'],
  missing: ['Broker missing', 'bad'],
  silent: ['Broker not reporting', 'bad'],
  under_replicated: ['Under-replicated', 'warn'],
});

const BLAMED = ['out_of_sync', 'stalling'];

/**
 * A broker's states, in epoch milliseconds. It is blamed only while it runs: else its state is the cause.
 * @param {Broker} broker
 */
export function periodsOf({periods}) {
  const all = periods.map(({state, fromUnixNano, toUnixNano, traceId}) => ({
    state,
    traceId,
    from: millis(fromUnixNano),
    to: millis(toUnixNano),
  }));
  const away = all.filter(({state}) => state !== 'active' && !BLAMED.includes(state));
  const blamed = away.reduce(
    (rest, {from, to}) =>
      rest
        .flatMap(each => [
          {...each, to: Math.min(each.to, from)},
          {...each, from: Math.max(each.from, to)},
        ])
        .filter(each => each.from < each.to),
    all.filter(({state}) => BLAMED.includes(state)),
  );
  // Blame lasts a second longer than the last report, and so than the last state.
  const end = Math.max(...all.filter(({state}) => !BLAMED.includes(state)).map(({to}) => to));
  return [
    ...all.filter(({state}) => !BLAMED.includes(state)),
    ...blamed.filter(({from}) => away.length === 0 || from < end),
  ];
}

/** @param {any} answer @returns {Array<Cluster & {node: string}>} */
export function readClusters(answer) {
  const [start, length] = [millis(answer.startUnixNano), millis(answer.stepNano)];
  return answer.clusters.map((/** @type {Cluster} */ cluster) => ({
    ...cluster,
    node: '',
    brokers: cluster.brokers.toSorted((a, b) => byName(a.name, b.name)),
    timeOf: (/** @type {number} */ step) => start + (step + 0.5) * length,
  }));
}

/** @param {BrokerEvent} event */
export const isSlowIo = event => event.kind.startsWith('slow_');

const MOST_CURVES = 6;

/**
 * The 99th percentile of each step: of the slowest brokers, and the median of the others.
 * @param {Cluster} cluster
 * @returns {import('../charts/curves.js').Point[]}
 */
export function commitTimes({brokers, timeOf}) {
  const points = (/** @type {Broker} */ {name, steps}) =>
    steps.map(({step, count, p99Nano, traceId}) => ({
      series: name,
      at: timeOf(step),
      value: Number(p99Nano),
      href: tracePath(traceId),
      detail: counted(count, 'probe'),
    }));
  const leaders = brokers
    .filter(broker => broker.commits)
    .sort((a, b) => Number(b.commits?.p99Nano) - Number(a.commits?.p99Nano));
  if (leaders.length <= MOST_CURVES) return leaders.flatMap(points);
  const others = leaders.slice(MOST_CURVES - 1);
  return [
    ...leaders.slice(0, MOST_CURVES - 1).flatMap(points),
    ...[...groups(others.flatMap(points), point => point.at).values()].map(same => ({
      ...same.sort((a, b) => a.value - b.value)[same.length >> 1],
      series: `median of ${others.length} others`,
    })),
  ];
}
