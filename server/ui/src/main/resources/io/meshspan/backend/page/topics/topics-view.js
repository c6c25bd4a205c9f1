// @ts-check
// The topics of each cluster, the worst first.
import {html} from 'lit';
import * as api from '../api.js';
import {pathTo} from '../model/route.js';
import {figure, isStale, sum} from '../model/sums.js';
import {panelPage} from '../protocols/panel-page.js';
import {loadedClusters} from '../protocols/sources.js';
import {topicTable} from './topic-tables.js';

/** @typedef {{topics: import('../model/topics.js').Cluster[]}} Items */

/** @type {import('../protocols/panel-page.js').Page} */
const PAGE = {
  path: '/topics',
  parameters: {filter: '', rows: ''},
  title: () => 'Topics',
  parts: [
    {
      async load({filter}, scope, signal) {
        const answer = await api.within('topic', {filter}, scope, signal);
        return {topics: loadedClusters(answer.clusters, answer)};
      },
      panels: (/** @type {Items} */ {topics: [cluster]}, selection) => [
        {
          title: 'Topics',
          source: 'topics',
          isSummary: true,
          draw: (frame, title) =>
            topicTable(title, cluster, frame, selection) ||
            html`<p class="muted">
              ${selection.filter ? `No topic matches "${selection.filter}".` : 'None reported.'}
            </p>`,
        },
      ],
    },
  ],
  filter: () => 'Filter by name',
  concerns: ({kind, about}, _, {registry}) =>
    kind === 'no-data' ||
    about.some(({type}) => type === 'topic') ||
    registry.findings.get(kind)?.family === 'replication',
  summary,
  empty: () =>
    html`<page-state
      heading="No topics in this time range"
      text="Start the brokers with Meshspan's agent, or read a cluster from outside with ./meshspan watch."
    ></page-state>`,
};

/** @param {URL} url */
export const view = url => panelPage(PAGE, url);

/**
 * @param {Items} items @param {{mesh: string}} selection @param {import('../charts/frame.js').Frame} frame
 * @returns {import('../protocols/panel-page.js').Summary}
 */
function summary({topics: [cluster]}, {mesh}, frame) {
  const {topics, topicCount, offlineCount, lastReportUnixNano} = cluster;
  const isCut = topics.length < topicCount;
  /** @param {(topic: import('../model/topics.js').Topic) => number | undefined} numberOf */
  const total = numberOf => {
    const known = topics.filter(topic => numberOf(topic) !== undefined);
    if (known.length === 0) return '–';
    return `${isCut || known.length < topics.length ? '≥ ' : ''}${figure(sum(known, numberOf))}`;
  };
  return {
    silentSince: isStale(cluster, frame.to) ? lastReportUnixNano : undefined,
    figures: [
      {label: 'Topics', value: figure(topicCount)},
      {label: 'Partitions', value: total(topic => topic.partitionCount)},
      {label: 'Records/s', value: total(topic => topic.recordsPerSecond)},
      {
        label: 'Under-replicated',
        value: total(topic => topic.underReplicatedCount),
        tone: topics.some(topic => topic.underReplicatedCount) ? 'warn' : '',
      },
      offlineCount > 0 && {
        label: 'Offline in the cluster',
        value: figure(offlineCount),
        tone: 'bad',
        href: pathTo('/brokers', {mesh}),
      },
    ],
  };
}
