// @ts-check
// The tables of topics, and of one topic's partitions, readers and producers.
import {html} from 'lit';
import {clipped, longTable, nodeLink, stateCell, table, toned, when} from '../charts/tables.js';
import {groupCell, groupState} from '../consumers/consumer-tables.js';
import {groupPath, lagText, topicPath} from '../model/consumers.js';
import {servicePath, tracePath} from '../model/route.js';
import {figure, isStale, millis} from '../model/sums.js';
import {duration} from '../model/time.js';
import {labelOf} from '../model/topics.js';

/**
 * @typedef {import('../model/topics.js').Cluster} Cluster
 * @typedef {import('../model/topics.js').Topic} Topic
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('../protocols/panel-page.js').Selection<{rows: string}>} Selection
 */

const FIRST_TOPICS = 50;

const NOT_REPORTED = html`<span class="muted" title="The agent or watcher is older than this backend"
  >not reported</span
>`;

/** A state that was fine says nothing once reports have stopped. @param {string} state @param {boolean} isStale */
const stateNow = (state, isStale) => (isStale && state !== 'offline' ? 'silent' : state);

/** The lag of a topic's slowest reader, which opens that group. @param {Topic} topic @param {Frame} frame @param {string} mesh */
export const maxLag = ({slowestReader: reader}, frame, mesh) =>
  reader && !isStale(reader, frame.to)
    ? html`<a href=${groupPath(reader.name, {mesh})} title=${reader.name}>${lagText(reader)}</a>`
    : '–';

/** @param {string} title @param {Cluster} cluster @param {Frame} frame @param {Selection} selection */
export function topicTable(title, cluster, frame, selection) {
  const {mesh} = selection;
  const rows = cluster.topics.map(topic => [
    clipped(topic.name, topicPath(topic.name, {mesh})),
    stateCell(labelOf(stateNow(topic.state, isStale(cluster, frame.to)))),
    figure(topic.partitionCount),
    figure(topic.replicationFactor),
    toned(topic.underReplicatedCount ? 'warning' : 'usual', figure(topic.underReplicatedCount)),
    figure(topic.recordsPerSecond),
    figure(topic.readerCount),
    maxLag(topic, frame, mesh),
  ]);
  const heads = [
    'Topic',
    'State',
    '#Partitions',
    '#Replication factor',
    '#Under-replicated',
    '#Records/s',
    '#Readers',
    '#Max lag',
  ];
  return longTable(title, heads, rows, cluster.topicCount, selection, FIRST_TOPICS);
}

/** @param {string} title @param {Cluster} cluster @param {Frame} frame @param {Selection} selection */
export function partitionTable(title, cluster, frame, selection) {
  const [{partitions = [], partitionCount}] = cluster.topics;
  const rows = partitions.map(each => {
    const {name, leader, replicas, inSync, lastReportUnixNano, traceId} = each;
    const state = stateNow(each.state, isStale(cluster, frame.to));
    const isCurrent = leader !== undefined && state !== 'silent' && state !== 'offline';
    const isOut = (/** @type {string} */ broker) => isCurrent && inSync && !inSync.includes(broker);
    return [
      clipped(name, topicPath(name, {mesh: selection.mesh})),
      stateCell(labelOf(state)),
      leader
        ? html`${isCurrent ? '' : html`<span class="muted">was</span>`} ${nodeLink({node: leader, mesh: cluster.mesh})}`
        : '–',
      replicas?.map(
        (broker, index) => html`${index > 0 ? ', ' : ''}${toned(isOut(broker) ? 'warning' : 'usual', broker)}`,
      ) ?? (leader ? NOT_REPORTED : '–'),
      isCurrent ? (inSync?.join(', ') ?? NOT_REPORTED) : '–',
      figure(each.startOffset),
      figure(each.endOffset),
      figure(isCurrent ? each.recordsPerSecond : undefined),
      lastReportUnixNano && traceId ? when({at: millis(lastReportUnixNano), href: tracePath(traceId)}) : '–',
    ];
  });
  const heads = [
    'Partition',
    'State',
    'Leader',
    'Replicas',
    'ISR',
    '#Start offset',
    '#End offset',
    '#Records/s',
    '#Reported',
  ];
  return longTable(title, heads, rows, partitionCount, selection);
}

/** @param {string} title @param {Cluster} cluster @param {Frame} frame @param {Selection} selection */
export function readerTable(title, {topics: [{readers = [], readerCount}]}, frame, selection) {
  const rows = readers.map(reader => [
    groupCell(reader.name, frame, selection),
    stateCell(isStale(reader, frame.to) ? ['No data', 'none'] : groupState(reader), 'Stable'),
    lagText(reader),
    figure(reader.lagRecords),
    figure(reader.memberCount),
  ]);
  return (
    longTable(title, ['Group', 'State', '#Lag', '#Unread records', '#Members'], rows, readerCount, selection) ||
    html`<p class="muted">No consumer group reads this topic.</p>`
  );
}

/** @param {string} title @param {string} topic @param {import('../model/producers.js').ClusterTopics} [clients] */
export function producerTable(title, topic, clients) {
  const rows = (clients?.producers ?? [])
    .flatMap(({service, mesh, topics}) =>
      topics.filter(({name}) => name === topic).map(sends => ({service, mesh, ...sends})),
    )
    .sort((a, b) => b.spanCount - a.spanCount)
    .map(({service, mesh, spanCount, errorCount, maxNano, traceId}) => [
      clipped(service, servicePath(service, {mesh})),
      figure(spanCount),
      toned(errorCount > 0 ? 'failure' : 'usual', figure(errorCount)),
      html`<a href=${tracePath(traceId)}>${duration(Number(maxNano))}</a>`,
    ]);
  return (
    table(title, ['Service', '#Traced sends', '#Failed', '#Longest'], rows, '') ??
    html`<p class="muted">None. A producer appears here if OpenTelemetry traces its sends.</p>`
  );
}
