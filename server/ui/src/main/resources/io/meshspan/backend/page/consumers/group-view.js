// @ts-check
// One consumer group: its lag, partitions, members and rebalances.
import {html} from 'lit';
import * as api from '../api.js';
import {nodeLink} from '../charts/tables.js';
import {groupsOf, lagText, lagTime} from '../model/consumers.js';
import {figure, isStale} from '../model/sums.js';
import {panelPage} from '../protocols/panel-page.js';
import {loadedClusters} from '../protocols/sources.js';
import {groupState, topicLinks} from './consumer-tables.js';
import {load, panels} from './lag-panels.js';
import {pathTo, servicePath} from '../model/route.js';

/**
 * @typedef {import('../model/consumers.js').Cluster} Cluster
 * @typedef {{clusters: Cluster[], clients?: import('../model/producers.js').ClusterTopics[]}} Items
 */

const CLIENTS_MILLIS = 30_000;
const MOST_TOPICS = 8;

/** @type {import('../protocols/panel-page.js').Page} */
const PAGE = {
  path: '/group',
  parameters: {name: '', filter: '', rows: ''},
  title: ({name}) => name || 'Consumer group',
  parent: ['Consumer groups', '/consumers'],
  parts: [
    {load: async (state, scope, signal) => (state.name ? load(state, scope, signal) : {}), panels},
    {
      async load(_, scope, signal) {
        const answer = await api.within('topics', {}, scope, signal);
        return {clients: loadedClusters(answer.clusters, answer)};
      },
      refreshMillis: CLIENTS_MILLIS,
    },
  ],
  filter: () => 'Filter by partition or member',
  concerns: (finding, _, {name}) => groupsOf(finding).includes(name) || finding.kind === 'no-data',
  summary,
  empty: ({selection: {name}}) =>
    html`<page-state
      heading="No such group"
      .text=${name ? `The group "${name}" was not reported in this time range.` : 'The address names no group.'}
      ><a href=${pathTo('/consumers')}>All groups</a></page-state
    >`,
};

/** @param {URL} url */
export const view = url => panelPage(PAGE, url);

/**
 * @param {Items} items @param {{mesh: string}} selection @param {import('../charts/frame.js').Frame} frame
 * @returns {import('../protocols/panel-page.js').Summary}
 */
function summary({clusters: [cluster], clients}, {mesh}, frame) {
  const [group] = cluster.groups;
  const services = clients?.[0]?.consumers.filter(each => each.group === group.name) ?? [];
  const hasIncident = frame.findings.some(finding => finding.until === null && groupsOf(finding).includes(group.name));
  return {
    state: groupState(group),
    silentSince: isStale(group, frame.to) ? group.lastReportUnixNano : undefined,
    figures: [
      {label: 'Lag', value: lagText(group), tone: hasIncident ? 'bad' : ''},
      {label: 'Unread records', value: figure(group.lagRecords)},
      {label: 'Peak lag', value: lagTime(group.peakLagSeconds)},
      {label: 'Members', value: figure(group.memberCount)},
      {label: 'Since last commit', value: lagTime(group.idleSeconds)},
      {label: 'Topics', value: topicLinks(group.topics, mesh, MOST_TOPICS)},
      ...services.map(each => ({
        label: 'Service',
        value: each.service,
        href: servicePath(each.service, {mesh: each.mesh}),
      })),
      {label: 'Coordinator', value: nodeLink({node: group.coordinator, mesh: cluster.mesh})},
      group.protocol !== undefined && {label: 'Protocol', value: group.protocol},
    ],
  };
}
