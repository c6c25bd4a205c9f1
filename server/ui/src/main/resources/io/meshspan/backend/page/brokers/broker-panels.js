// @ts-check
// The panels about replication over time, for a cluster or one topic. Nothing here has a lane for each partition.
import {html} from 'lit';
import * as api from '../api.js';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {matrix} from '../charts/matrix.js';
import {PROBLEMS, STATES, commitTimes, isSlowIo, periodsOf, readClusters} from '../model/replication.js';
import {tracePath} from '../model/route.js';
import {counted, millis} from '../model/sums.js';
import {duration} from '../model/time.js';
import {loadedFrom} from '../protocols/sources.js';
import {commitTable, partitionTable, topicTable} from './broker-tables.js';

/**
 * @typedef {import('../model/replication.js').Cluster} Cluster
 * @typedef {import('../model/replication.js').Broker} Broker
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('../protocols/panel-page.js').Panel} Panel
 * @typedef {import('./broker-tables.js').Selection} Selection
 */

const MOST_QUIET_LANES = 8;

/** @type {Record<string, [Tone, string]>} */
const CHANGES = {
  removed: ['warning', 'left the ISR'],
  added: ['usual', 'joined the ISR'],
  reassigned: ['usual', 'replica moved away'],
  leader: ['strong', 'became leader'],
};

/**
 * `commits` has no items: it says that commits were read for a shorter time.
 * @param {string} topic or a partition; '' for all @param {api.Scope} scope @param {AbortSignal} signal
 * @returns {Promise<import('../protocols/family.js').Data>}
 */
export async function loadReplication(topic, scope, signal) {
  const answer = await api.within('replication', {topic}, scope, signal);
  return {
    clusters: loadedFrom(readClusters(answer), answer),
    commits: {items: [], readFrom: millis(answer.commitsFromUnixNano ?? '0')},
  };
}

/** @param {Cluster} cluster @param {Selection} selection @returns {Panel[]} */
export function brokerPanels(cluster, selection) {
  const kinds = Object.keys(PROBLEMS).filter(kind => cluster.counts.some(step => step[kind] > 0));
  return [
    {
      title: 'Broker states',
      shows: ['fenced-broker', 'out-of-sync', 'stalled-partitions'],
      source: 'clusters',
      draw: (frame, title) => lanes(title, states(cluster, frame), causes(frame), {keepsOrder: true}),
    },
    {
      title: kinds.length === 1 ? `${PROBLEMS[kinds[0]][0]} partitions` : 'Partitions with a problem',
      shows: ['offline-partitions'],
      source: 'clusters',
      draw: (frame, title) => curves(title, troubled(cluster, kinds), causes(frame)),
    },
    ...commitPanels(cluster, selection),
    {title: 'Slowest topics', source: 'commits', draw: (_, title) => topicTable(title, cluster, selection)},
    {title: 'Worst partitions', source: 'commits', draw: (_, title) => partitionTable(title, cluster, selection)},
  ];
}

/** @param {Cluster} cluster narrowed to one topic or partition @param {Selection} selection @returns {Panel[]} */
export const topicPanels = (cluster, selection) => [
  {
    title: 'Commits by partition',
    source: 'commits',
    draw: (_, title) =>
      partitionTable(title, cluster, selection) ||
      html`<p class="muted">
        None traced in this time range. Only the agent traces commits, and only of partitions that take writes.
      </p>`,
  },
  ...commitPanels(cluster, selection),
];

/** What the backend can narrow to a topic. @param {Cluster} cluster @param {Selection} selection @returns {Panel[]} */
const commitPanels = (cluster, selection) => [
  {
    title: 'Commit latency by leader, p99',
    source: 'commits',
    draw: (frame, title) => curves(title, commitTimes(cluster), causes(frame), {format: duration}),
  },
  {title: 'Replication latency, p99', source: 'commits', draw: (frame, title) => fetches(title, cluster, frame.colour)},
  {
    title: 'ISR and leader changes',
    shows: ['flapping-in-sync'],
    source: 'clusters',
    draw: (frame, title) => lanes(title, changes(cluster), causes(frame)),
  },
  {
    title: 'Slow disk I/O',
    shows: ['slow-disk'],
    source: 'clusters',
    draw: (frame, title) => lanes(title, slowIo(cluster), causes(frame)),
  },
  {title: 'Slowest commits', source: 'commits', draw: (_, title) => commitTable(title, cluster, selection)},
];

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
function periods(broker) {
  const all = periodsOf(broker);
  return all.map(({state, from, to, traceId}) => {
    const [tone, text, glyph] = STATES.get(state) ?? ['strong', state];
    const middle = (from + to) / 2;
    const isCovered =
      state === 'out_of_sync' &&
      all.some(over => over.state === 'stalling' && over.from <= middle && middle <= over.to);
    return {
      lane: broker.name,
      from,
      to,
      tone,
      state: text,
      glyph,
      caption: tone === 'usual' || isCovered ? '' : text,
      detail: `For ${duration((to - from) * 1e6)}`,
      href: tracePath(traceId),
    };
  });
}

/** @param {Cluster} cluster @param {string[]} kinds of problems */
const troubled = ({counts, timeOf}, kinds) =>
  kinds.flatMap(kind =>
    counts
      .filter(step => kind in step)
      .map(step => ({series: PROBLEMS[kind][0], at: timeOf(step.step), value: step[kind], href: ''})),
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
      `p50 ${duration(Number(p50Nano))}, ${counted(count, 'probe')}`,
    href: tracePath(traceId),
  }));
  return (
    entries.length > 0 &&
    html`${matrix(
      title,
      entries,
      {title: 'leader', marked: slowLeaders},
      {title: 'follower', marked: slowFollowers},
      colour,
    )}
    ${pairs.some(pair => pair.slow) ? html`<p class="muted small">× 250 ms or more. ${verdict}</p>` : ''}`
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
        caption: {removed: `−${count}`, added: `+${count}`, leader: `leader +${count}`}[kind],
        detail: counted(count, 'partition'),
        href: tracePath(traceId),
      })),
  );
