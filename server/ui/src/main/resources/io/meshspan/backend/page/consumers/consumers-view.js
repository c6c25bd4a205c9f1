// @ts-check
// The consumer groups of each cluster, by how far they are behind.
import {html} from 'lit';
import {groupPath, groupsOf, lagText} from '../model/consumers.js';
import {concerns} from '../model/protocols.js';
import {figure, isStale, millis, sum} from '../model/sums.js';
import {panelPage} from '../protocols/panel-page.js';
import {load, panels} from './lag-panels.js';

/** @type {import('../protocols/panel-page.js').Page} */
const PAGE = {
  path: '/consumers',
  parameters: {filter: '', rows: ''},
  title: () => 'Consumer groups',
  parts: [{load, panels}],
  filter: () => 'Filter by group or topic',
  concerns: (finding, _, {registry}) => groupsOf(finding).length > 0 || concerns(finding, 'consumer_group', registry),
  summary,
  empty: () =>
    html`<page-state
      heading="No consumer groups in this time range"
      text="Start the brokers with Meshspan's agent, or read a cluster from outside with ./meshspan watch."
    ></page-state>`,
};

/** @param {URL} url */
export const view = url => panelPage(PAGE, url);

/**
 * @param {{clusters: import('../model/consumers.js').Cluster[]}} items @param {{mesh: string}} selection
 * @param {import('../charts/frame.js').Frame} frame
 * @returns {import('../protocols/panel-page.js').Summary}
 */
function summary({clusters: [cluster]}, {mesh}, frame) {
  const {groups, groupCount, lastReportUnixNano} = cluster;
  const current = groups.filter(group => !isStale(group, millis(lastReportUnixNano)));
  const active = current.filter(group => !group.inactive);
  const slowest = active.find(group => group.lagSeconds !== undefined);
  // The backend lists only the groups that are furthest behind.
  const total = (/** @type {number} */ count) =>
    groups.length === groupCount ? figure(count) : count > 0 ? `≥ ${figure(count)}` : '–';
  const inState = (/** @type {string} */ state) => active.filter(group => group.state === state).length;
  return {
    silentSince: isStale(cluster, frame.to) ? lastReportUnixNano : undefined,
    figures: [
      {label: 'Groups', value: figure(groupCount)},
      {label: 'Max lag', value: slowest ? lagText(slowest) : '–', href: slowest && groupPath(slowest.name, {mesh})},
      {label: 'Unread records', value: slowest ? total(sum(active, group => group.lagRecords)) : '–'},
      {label: 'Rebalancing', value: total(inState('rebalancing')), tone: inState('rebalancing') > 0 ? 'warn' : ''},
      {label: 'Empty', value: total(inState('empty'))},
      {label: 'Inactive', value: total(current.length - active.length)},
      current.length < groups.length && {label: 'No data', value: total(groups.length - current.length), tone: 'warn'},
    ],
  };
}
