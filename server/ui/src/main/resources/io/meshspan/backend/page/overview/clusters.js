// @ts-check
// What the overview shows of servers that report their status: who follows whom, and the state of partitions.
import {html} from 'lit';
import * as api from '../api.js';
import {timeOfDay} from '../charts/frame.js';
import {meshesOf, namingAmong} from '../model/meshes.js';
import {calm, isStale, readClusters} from '../model/replication.js';
import {pathTo} from '../model/route.js';
import {groups, last, millis, readSums} from '../model/sums.js';

/** Long enough for a broker that is fenced, which others repeat every ten seconds. */
const RECENT_NANOS = 60_000_000_000n;

/**
 * @param {any[]} nodes of /api/meshspan/nodes @param {any[]} servers those that report their status; at least one
 * @param {api.Scope} time @param {AbortSignal} signal
 */
export async function clustersOf(nodes, servers, time, signal) {
  const heard = servers.map(node => BigInt(node.lastHeardUnixNano));
  const start = heard.reduce((a, b) => (a > b ? a : b)) - RECENT_NANOS;
  const recent = {...time, start: start > time.start ? start : time.start};
  const [statuses, replication] = await Promise.all([
    api.within('sums', {name: 'raft.status', by: ['raft.leader.id', 'raft.role']}, recent, signal),
    api.within('replication', {}, recent, signal),
  ]);
  const nameOf = namingAmong(meshesOf(nodes));
  const links = [...groups(readSums(statuses), cell => cell.node).values()]
    .map(last)
    .filter(({by}) => by['raft.leader.id'] && by['raft.role'] !== 'leader')
    .map(({node, mesh, by}) => [nameOf(node, mesh), nameOf(by['raft.leader.id'], mesh)]);
  return {links, panel: partitions(readClusters(replication), millis(time.end))};
}

/** @param {import('../model/replication.js').Cluster[]} clusters @param {number} end */
function partitions(clusters, end) {
  const reporting = clusters.filter(cluster => cluster.lastReportUnixNano);
  if (reporting.length === 0) return '';
  return html`<section class="panel">
    <h2>Partitions</h2>
    <ul>
      ${reporting.map(
        cluster =>
          html`<li>
            <a href=${pathTo('/protocols/replication', {mesh: clusters.length > 1 ? cluster.mesh : ''})}
              >${cluster.mesh}</a
            >${isStale(cluster, end) ? `, last heard at ${timeOfDay(millis(cluster.lastReportUnixNano ?? '0'))}` : ''}:
            ${cluster.problems.length === 0
              ? calm(cluster)
              : html`<span class="error">${cluster.problems.map(problem => problem.sentence).join(' ')}</span>`}
          </li>`,
      )}
    </ul>
  </section>`;
}
