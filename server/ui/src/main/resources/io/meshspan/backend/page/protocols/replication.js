// @ts-check
// Brokers and their partitions: what is wrong, which broker causes it, and since when. Nothing here has a row or lane
// for each partition.
import {css, html} from 'lit';
import * as api from '../api.js';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {matrix} from '../charts/matrix.js';
import {commitTimes, isSlowIo, readClusters} from '../model/replication.js';
import {readRings} from '../model/rings.js';
import {tracePath} from '../model/route.js';
import {counted, millis} from '../model/sums.js';
import {duration} from '../model/time.js';
import {
  PROBLEMS,
  STATES,
  brokerTable,
  commitTable,
  partitionTable,
  problems,
  topicTable,
} from './replication-tables.js';
import {ringStyles} from './ring-styles.js';
import {ringPanels} from './ring.js';
import {loadedFrom} from './sources.js';

/**
 * @typedef {import('../model/replication.js').Cluster} Cluster
 * @typedef {import('../model/replication.js').Broker} Broker
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./protocol-view.js').Panel} Panel
 * @typedef {import('./protocol-view.js').Selection<typeof parameters>} Selection
 * @typedef {import('./family.js').Family} Family
 */

export const parameters = {topic: '', node: '', rows: ''};

/** `commits` has no items: it says that commits were read for a shorter time. @type {Family['load']} */
export async function load({topic, node}, scope, signal) {
  const [clusters, rings] = await Promise.all([
    api.within('replication', {topic}, scope, signal),
    api.within('rings', {node}, scope, signal),
  ]);
  return {
    clusters: loadedFrom(readClusters(clusters), clusters),
    rings: loadedFrom(readRings(rings), rings),
    commits: {items: [], readFrom: millis(clusters.commitsFromUnixNano ?? '0'), isPartial: false},
  };
}

/** @param {import('./family.js').Data} data */
const hasOnlyRings = ({rings, clusters}) => rings.items.length > 0 && clusters.items.length === 0;

/** @type {Family['searchField']} */
export const searchField = ({topic}, data) => ({
  name: 'topic',
  label: 'Topic or partition',
  example: 'orders, or orders-3',
  isHidden: !topic && data && hasOnlyRings(data),
});

/** @type {Family['markHint']} */
export const markHint = data => (hasOnlyRings(data) ? 'A mark shows the ring at its time.' : null);

export const styles = [
  ringStyles,
  css`
    .wrapping [role='group'] td:first-child {
      white-space: normal;
      min-width: 11em;
    }
  `,
];

const MOST_QUIET_LANES = 8;

/** @type {Record<string, [Tone, string]>} */
const CHANGES = {
  removed: ['warning', 'left in-sync sets'],
  added: ['usual', 'joined in-sync sets'],
  reassigned: ['usual', 'is no longer a replica'],
  leader: ['strong', 'became the leader'],
};

const NO_MATCH = html`<p>
  Enter the whole name of a topic, or of a partition such as <code>orders-3</code>. Only partitions that take writes
  have probes; try a longer time.
</p>`;

/**
 * @param {{clusters: Cluster[], rings: import('../model/rings.js').Ring[]}} data
 * @param {Selection} selection @returns {Panel[]}
 */
export function panels({clusters: [cluster], rings: [ring]}, selection) {
  if (!cluster && !ring) return [{title: 'Brokers', source: 'clusters', draw: () => null}];
  return [...(cluster ? brokerPanels(cluster, selection) : []), ...(ring ? ringPanels(ring, selection) : [])];
}

/** @param {Cluster} cluster @param {Selection} selection @returns {Panel[]} */
function brokerPanels(cluster, {topic, pathWith}) {
  const of = topic ? ` of ${topic}` : '';
  const kinds = [...PROBLEMS].filter(([kind]) => cluster.counts.some(step => step[kind] > 0));
  return [
    {
      title: `No spans of ${topic}`,
      source: 'commits',
      isSummary: true,
      draw: () => topic && cluster.partitionCount === 0 && NO_MATCH,
    },
    {title: 'State', source: 'clusters', isSummary: true, draw: frame => problems(cluster, frame)},
    {
      title: 'Brokers',
      shows: ['fenced-broker', 'out-of-sync', 'stalled-partitions'],
      source: 'clusters',
      draw: (frame, title) => lanes(title, states(cluster, frame), causes(frame), {keepsOrder: true}),
    },
    {
      title: `Partitions with a problem${kinds.length === 1 ? `: ${kinds[0][1]}` : ''}`,
      shows: ['offline-partitions'],
      source: 'clusters',
      draw: (frame, title) => curves(title, troubled(cluster, kinds), causes(frame)),
    },
    {
      title: `Time until a follower has a batch${of}, p99 of probes`,
      source: 'commits',
      draw: (frame, title) => fetches(title, cluster, frame.colour),
    },
    {
      title: `Partitions of each broker, and its commits${of}`,
      source: 'commits',
      draw: (_, title) => brokerTable(title, cluster),
    },
    {
      title: `Commit time${of} by leader, p99 of probes`,
      source: 'commits',
      draw: (frame, title) => curves(title, commitTimes(cluster), causes(frame), {format: duration}),
    },
    {title: `Slowest commits${of}`, source: 'commits', draw: (_, title) => commitTable(title, cluster, pathWith)},
    {
      title: `Slow disk operations${of}`,
      shows: ['slow-disk'],
      source: 'clusters',
      draw: (frame, title) => lanes(title, slowIo(cluster), causes(frame)),
    },
    {
      title: `Changes of in-sync sets and leaders${of}`,
      shows: ['flapping-in-sync'],
      source: 'clusters',
      draw: (frame, title) => lanes(title, changes(cluster), causes(frame)),
    },
    {title: 'Topics, slowest first', source: 'commits', draw: (_, title) => topicTable(title, cluster, pathWith)},
    {
      title: `Partitions${of}, worst first`,
      source: 'commits',
      draw: (_, title) => partitionTable(title, cluster, pathWith),
    },
  ];
}

/** The charts show the consequences themselves, so only their cause is shaded. @param {Frame} frame @returns {Frame} */
const causes = frame => ({
  ...frame,
  findings: frame.findings.filter(({cause}) => !frame.findings.some(({id}) => id === cause)),
});

/** Brokers that were active all the time share a lane, if there are many. @param {Cluster} cluster @param {Frame} frame */
function states({brokers}, {findings}) {
  const isQuiet = (/** @type {Broker} */ {name, periods}) =>
    periods.length === 1 && periods[0].state === 'active' && !findings.some(({subjects}) => subjects.includes(name));
  const quiet = brokers.filter(isQuiet);
  if (brokers.length <= MOST_QUIET_LANES || quiet.length < 2) return brokers.flatMap(periods);
  const lane = `${quiet.length} ${quiet.length < brokers.length ? 'others' : 'brokers'}`;
  return [...brokers.filter(broker => !isQuiet(broker)).flatMap(periods), ...periods({...quiet[0], name: lane})];
}

/** @param {Broker} broker @returns {Item[]} */
function periods({name, periods}) {
  const order = [...STATES.keys()];
  const all = periods.map(period => ({...period, from: millis(period.fromUnixNano), to: millis(period.toUnixNano)}));
  return all
    .sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state))
    .map(({state, from, to, traceId}, index) => {
      const [tone, text] = STATES.get(state) ?? ['strong', state];
      const middle = (from + to) / 2;
      const isCovered = all
        .slice(index + 1)
        .some(over => over.state !== 'active' && over.from <= middle && middle <= over.to);
      return {
        lane: name,
        from,
        to,
        tone,
        state: text,
        caption: tone === 'usual' || isCovered ? '' : text,
        detail: `For ${duration((to - from) * 1e6)}`,
        href: tracePath(traceId),
      };
    });
}

/** @param {Cluster} cluster @param {string[][]} kinds of problems, with their names */
const troubled = ({counts, timeOf}, kinds) =>
  kinds.flatMap(([kind, series]) =>
    counts.filter(step => kind in step).map(step => ({series, at: timeOf(step.step), value: step[kind], href: ''})),
  );

/** @param {string} title @param {Cluster} cluster @param {string} colour */
function fetches(title, {fetches: {verdict, pairs, slowFollowers, slowLeaders}}, colour) {
  const entries = pairs.map(({leader, follower, count, p50Nano, p99Nano, slow, traceId}) => ({
    row: leader,
    column: follower,
    nanos: Number(p99Nano),
    isSlow: slow,
    label:
      `${follower}, fetching from ${leader}: p99 ${duration(Number(p99Nano))}, ` +
      `median ${duration(Number(p50Nano))}, ${counted(count, 'probe')}`,
    href: tracePath(traceId),
  }));
  return (
    entries.length > 0 &&
    html`<p>${verdict}</p>
      ${matrix(
        title,
        entries,
        {title: 'leader', marked: slowLeaders},
        {title: 'follower', marked: slowFollowers},
        colour,
      )}
      <p class="muted small">× marks 250 ms or more. A slow column is a slow follower; a slow row is a slow leader.</p>`
  );
}

/** @param {Cluster} cluster @returns {Item[]} */
const slowIo = ({brokers}) =>
  brokers.flatMap(({name, events}) =>
    events.filter(isSlowIo).map(({kind, atUnixNano, count, maxNano, traceId}) => ({
      lane: name,
      from: millis(atUnixNano),
      tone: Number(maxNano) >= 1e9 ? 'failure' : 'warning',
      state: Number(maxNano) >= 1e9 ? '1 s or more' : '100 ms or more',
      detail: `${counted(count, `slow ${kind.slice('slow_'.length)} operation`)}, up to ${duration(Number(maxNano))}`,
      href: tracePath(traceId),
    })),
  );

/** @param {Cluster} cluster @returns {Item[]} */
const changes = ({brokers}) =>
  brokers.flatMap(({name, events}) =>
    events
      .filter(({kind}) => Object.hasOwn(CHANGES, kind))
      .map(({kind, atUnixNano, count, traceId}) => ({
        lane: name,
        from: millis(atUnixNano),
        tone: CHANGES[kind][0],
        state: CHANGES[kind][1],
        caption: {removed: `−${count}`, added: `+${count}`, leader: `leads +${count}`}[kind],
        detail: counted(count, 'partition'),
        href: tracePath(traceId),
      })),
  );
