// @ts-check
// One topic, or one of its partitions: replicas, offsets, readers and producers, and on request its replication.
import {html} from 'lit';
import * as api from '../api.js';
import {loadReplication, topicPanels} from '../brokers/broker-panels.js';
import {topicPath} from '../model/consumers.js';
import {figure, isStale, sum} from '../model/sums.js';
import {affects, labelOf} from '../model/topics.js';
import {panelPage} from '../protocols/panel-page.js';
import {loadedClusters} from '../protocols/sources.js';
import {maxLag, partitionTable, producerTable, readerTable} from './topic-tables.js';
import {pathTo} from '../model/route.js';

/**
 * @typedef {import('../model/topics.js').Cluster} Cluster
 * @typedef {object} Items
 * @property {Cluster[]} [topics] @property {import('../model/producers.js').ClusterTopics[]} [clients]
 * @property {import('../model/replication.js').Cluster[]} [clusters]
 */

const CLIENTS_MILLIS = 10_000;

/** @type {import('../protocols/panel-page.js').Page} */
const PAGE = {
  path: '/topic',
  parameters: {name: '', rows: '', details: ''},
  title: ({name}) => name || 'Topic',
  parent: ['Topics', '/topics'],
  parts: [
    {
      async load({name}, scope, signal) {
        const answer = name ? await api.within('topic', {name}, scope, signal) : {clusters: []};
        const clusters = /** @type {Cluster[]} */ (answer.clusters).filter(cluster => cluster.topics.length > 0);
        return {topics: loadedClusters(clusters, answer)};
      },
      panels: (/** @type {Items} */ {topics: [cluster] = []}, selection) =>
        cluster
          ? [
              {
                title: 'Partitions',
                source: 'topics',
                isSummary: true,
                draw: (frame, title) => partitionTable(title, cluster, frame, selection),
              },
              {
                title: 'Readers',
                source: 'topics',
                isSummary: true,
                draw: (frame, title) => readerTable(title, cluster, frame, selection),
              },
            ]
          : [],
    },
    {
      async load(_, scope, signal) {
        const answer = await api.within('topics', {}, scope, signal);
        return {clients: loadedClusters(answer.clusters, answer)};
      },
      panels: (/** @type {Items} */ {topics: [cluster] = [], clients: [clients] = []}) =>
        cluster
          ? [
              {
                title: 'Traced producers',
                source: 'clients',
                draw: (_, title) => producerTable(title, cluster.topics[0].name, clients),
              },
            ]
          : [],
      refreshMillis: CLIENTS_MILLIS,
    },
    {
      fold: 'Replication details',
      load: ({name}, scope, signal) => loadReplication(name, scope, signal),
      panels: (/** @type {Items} */ {clusters: [cluster] = [], topics = []}, selection) =>
        cluster && (cluster.partitionCount > 0 || topics.length > 0) ? topicPanels(cluster, selection) : [],
    },
  ],
  concerns: (finding, /** @type {Items} */ {topics: [cluster] = []}, {registry}) =>
    cluster ? affects(finding, cluster.topics[0], registry) : finding.kind === 'no-data',
  summary,
  empty: ({selection: {name}}) =>
    html`<page-state
      heading="No offsets reported"
      .text=${name
        ? `No leader reported a topic or partition "${name}" at the end of this time range.`
        : 'The address names no topic.'}
      ><a href=${pathTo('/topics')}>All topics</a></page-state
    >`,
};

/** @param {URL} url */
export const view = url => panelPage(PAGE, url);

/**
 * @param {Items} items @param {{name: string, mesh: string}} selection @param {import('../charts/frame.js').Frame} frame
 * @returns {import('../protocols/panel-page.js').Summary | undefined}
 */
function summary({topics: [cluster] = []}, {name, mesh}, frame) {
  if (!cluster) return undefined;
  const [topic] = cluster.topics;
  const {partitions = [], partitionCount, underReplicatedCount} = topic;
  const kept = partitions.map(({startOffset, endOffset}) => Number(endOffset) - Number(startOffset));
  const offline = partitions.filter(({state}) => state === 'offline').length;
  return {
    state: labelOf(topic.state),
    silentSince: isStale(cluster, frame.to) ? cluster.lastReportUnixNano : undefined,
    figures: [
      topic.name === name
        ? {label: 'Partitions', value: figure(partitionCount)}
        : {label: 'Partition of', value: topic.name, href: topicPath(topic.name, {mesh})},
      {label: 'Replication factor', value: figure(topic.replicationFactor)},
      offline > 0 && {label: 'Offline', value: figure(offline), tone: 'bad'},
      {label: 'Under-replicated', value: figure(underReplicatedCount), tone: underReplicatedCount ? 'warn' : ''},
      {label: 'Records/s', value: figure(topic.recordsPerSecond)},
      {
        label: 'Retained offsets',
        value: figure(partitions.length < partitionCount ? undefined : sum(kept, each => each)),
      },
      {label: 'Readers', value: figure(topic.readerCount)},
      {label: 'Max lag', value: maxLag(topic, frame, mesh)},
    ],
  };
}
