// @ts-check
// The brokers of each cluster: what is wrong, which broker causes it, and since when.
import {html} from 'lit';
import * as api from '../api.js';
import {nodePath} from '../model/meshes.js';
import {concerns, goneNodes, isOpenAt} from '../model/protocols.js';
import {PROBLEMS} from '../model/replication.js';
import {tracePath} from '../model/route.js';
import {figure, isStale, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {panelPage} from '../protocols/panel-page.js';
import {loadedFrom} from '../protocols/sources.js';
import {brokerPanels, loadReplication} from './broker-panels.js';
import {brokerTable, problemTable} from './broker-tables.js';

/**
 * @typedef {import('../model/replication.js').Cluster} Cluster
 * @typedef {{clusters: Cluster[], nodes?: import('./broker-tables.js').Node[]}} Items
 */

/** Nodes report their roles every second, and a watcher at least every minute. */
const ROLE_NANOS = 60_000_000_000n;

/** @type {import('../protocols/panel-page.js').Page} */
const PAGE = {
  path: '/brokers',
  parameters: {rows: ''},
  title: () => 'Brokers',
  parts: [
    {
      load: (_, scope, signal) => loadReplication('', scope, signal),
      panels: (/** @type {Items} */ {clusters: [cluster], nodes}, selection) => [
        {
          title: 'Problems',
          source: 'clusters',
          isSummary: true,
          draw: (_, title) => problemTable(title, cluster),
        },
        {
          title: 'Brokers',
          source: 'clusters',
          isSummary: true,
          draw: (frame, title) => {
            const now = atEndOf(frame, cluster, nodes);
            return brokerTable(title, now.cluster, now.nodes, isStale(cluster, frame.to), selection);
          },
        },
        ...brokerPanels(cluster, selection),
      ],
    },
    {
      async load(_, scope, signal) {
        const start = scope.end - ROLE_NANOS > scope.start ? scope.end - ROLE_NANOS : scope.start;
        const answer = await api.within('nodes', {}, {...scope, start}, signal);
        const nodes = answer.nodes.map((/** @type {any} */ node) => ({...node, node: node.name}));
        return {nodes: loadedFrom(nodes, answer)};
      },
    },
  ],
  concerns: (finding, _, {registry}) => concerns(finding, 'replication', registry),
  summary,
  empty: () =>
    html`<page-state
      heading="No brokers in this time range"
      text="Start the brokers with Meshspan's agent, or read a cluster from outside with ./meshspan watch."
    ></page-state>`,
};

/** @param {URL} url */
export const view = url => panelPage(PAGE, url);

/**
 * A node that is gone has neither the state nor the roles that it last reported.
 * @param {import('../charts/frame.js').Frame} frame @param {Cluster} cluster @param {Items['nodes']} nodes
 */
function atEndOf(frame, cluster, nodes = []) {
  const gone = goneNodes(frame.findings.filter(each => isOpenAt(each, Math.min(frame.to, Date.now()))));
  const brokers = cluster.brokers.map(broker =>
    broker.state === 'active' && gone.includes(broker.name) ? {...broker, state: 'silent'} : broker,
  );
  const absent = [...gone, ...brokers.filter(({state}) => state === 'silent').map(({name}) => name)];
  return {cluster: {...cluster, brokers}, nodes: nodes.filter(({node, stopped}) => !stopped && !absent.includes(node))};
}

/**
 * @param {Items} items @param {unknown} _ @param {import('../charts/frame.js').Frame} frame
 * @returns {import('../protocols/panel-page.js').Summary}
 */
function summary(items, _, frame) {
  const {cluster, nodes} = atEndOf(frame, items.clusters[0], items.nodes);
  const {brokers, problems, mesh, lastReportUnixNano} = cluster;
  if (!lastReportUnixNano)
    return {
      state: ['No data', 'none'],
      figures: [{label: 'Brokers', value: figure(brokers.length), note: 'no status reported'}],
    };
  const members = brokers.filter(({state}) => state !== 'unregistered');
  const active = members.filter(({state}) => state === 'active');
  const countOf = (/** @type {string} */ kind) => problems.find(problem => problem.kind === kind)?.count ?? 0;
  /** @param {string} kind */
  const partitions = kind => {
    const [label, tone] = PROBLEMS[kind];
    return {label, value: figure(countOf(kind)), tone: countOf(kind) > 0 ? tone : undefined};
  };
  const controller = nodes.find(({leader}) => leader);
  const [slowest] = brokers.flatMap(({commits}) => commits ?? []).sort((a, b) => Number(b.p99Nano) - Number(a.p99Nano));
  /** @type {import('../protocols/panel-page.js').Summary['state']} */
  const calm =
    active.length < members.length ? [`${members.length - active.length} not active`, 'warn'] : ['In sync', 'ok'];
  return {
    state: PROBLEMS[problems[0]?.kind] ?? calm,
    silentSince: isStale(cluster, frame.to) ? lastReportUnixNano : undefined,
    figures: [
      {
        label: 'Active brokers',
        value: `${active.length}/${members.length}`,
        tone: active.length < members.length ? 'warn' : '',
      },
      {label: 'Controller', value: controller?.node ?? '–', href: controller && nodePath(controller.node, {mesh})},
      {label: 'Partitions', value: figure(sum(brokers, broker => broker.partitions?.leading) + countOf('offline'))},
      partitions('offline'),
      partitions('under_replicated'),
      partitions('below_minimum'),
      brokers.some(broker => broker.partitions?.stalled !== undefined) && partitions('stalled'),
      slowest && {
        label: 'Commit p99, slowest leader',
        value: duration(Number(slowest.p99Nano)),
        href: tracePath(slowest.traceId),
        tone: slowest.slow ? 'warn' : '',
      },
    ],
  };
}
