// @ts-check
// Loads what the overview shows of servers that report their status: clusters with partitions, and rings.
import {html} from 'lit';
import * as api from '../api.js';
import {topicOf} from '../model/cluster-graph.js';
import {isHint} from '../model/incidents.js';
import {meshesOf} from '../model/meshes.js';
import {readTopics} from '../model/producers.js';
import {isOpenAt} from '../model/protocols.js';
import {readClusters} from '../model/replication.js';
import {pathTo} from '../model/route.js';
import {isStale, millis, readSpans} from '../model/sums.js';
import {clusterPanels} from './cluster-panel.js';

/** @typedef {import('../model/incidents.js').Finding} Finding */

/** Long enough for a broker that is fenced, which others repeat every ten seconds. */
const SERVER_NANOS = 60_000_000_000n;

/** A group that was not reported for this long is not listed. Its lag also uses earlier reports of logs. */
const GROUP_NANOS = 90_000_000_000n;

/** The usual duration of sends needs some history. */
const CLIENT_NANOS = 300_000_000_000n;

const WRITER_SPANS = '{ name = "replication.oversized_batch" || name = "consumer_group.open_transaction" }';
const WRITER_NAMES = ['mesh.client.id', 'mesh.client.user', 'mesh.client.address', 'consumer_group.transaction.id'];

/**
 * Whether a node reports its status once a second.
 * @param {{roles: string[], families: string[]}} node @param {import('../model/registry.js').Registry} registry
 */
const reportsStatus = ({roles, families}, {systems}) =>
  families.includes('replication') ||
  systems.some(({raft}) => raft && roles.some(role => role.startsWith(`${raft.displayName} `)));

/**
 * @param {object} known
 * @param {any[]} known.nodes of /api/meshspan/nodes
 * @param {Finding[]} known.findings @param {import('../model/registry.js').Registry} known.registry
 * @param {Record<string, string>} known.range for links to other views
 * @param {api.Scope} time @param {AbortSignal} signal
 */
export async function clustersOf({nodes, findings, registry, range}, time, signal) {
  const servers = nodes.filter(node => reportsStatus(node, registry));
  if (servers.length === 0) return {undrawn: [], panels: []};
  const heard = servers.map(node => BigInt(node.lastHeardUnixNano)).reduce((a, b) => (a > b ? a : b));
  const recent = (/** @type {bigint} */ nanos) => (heard - nanos > time.start ? {...time, start: heard - nanos} : time);
  const open = findings.filter(finding => isOpenAt(finding, millis(time.end)) && !isHint(finding));
  const [replication, {rings}, topics, consumers, writers] = await Promise.all([
    api.within('replication', {}, recent(SERVER_NANOS), signal),
    api.within('rings', {}, recent(SERVER_NANOS), signal),
    api.within('topics', {}, recent(CLIENT_NANOS), signal).then(readTopics),
    api.within('consumers', {}, recent(GROUP_NANOS), signal),
    writersOf(open, recent(SERVER_NANOS), signal),
  ]);
  const clusters = readClusters(replication).filter(cluster => cluster.lastReportUnixNano);
  const facts = clusters.map(cluster => {
    const isOwn = (/** @type {{mesh: string}} */ {mesh}) => mesh === cluster.mesh;
    return {
      cluster,
      isStale: isStale(cluster, millis(time.end)),
      traffic: topics.find(isOwn),
      consumers: consumers.clusters.find(isOwn),
      nodes: servers.filter(isOwn),
      open: open.filter(isOwn),
      writers: writers.filter(isOwn),
      registry,
      range,
    };
  });
  const undrawn = servers.filter(({mesh}) => !meshesOf(clusters).includes(mesh)).map(node => node.name);
  const ringPanels = rings.map(
    (/** @type {import('../model/rings.js').Ring} */ ring) =>
      html`<section class="panel">
        <h2>
          <a href=${pathTo('/protocols/replication', {mesh: ring.mesh})}>Ring <bdi>${ring.mesh}</bdi></a>
        </h2>
        <p>${isStale(ring, millis(time.end)) ? 'No data: no node reports any more.' : ring.summary}</p>
      </section>`,
  );
  return {undrawn, panels: [...clusterPanels(facts), ...ringPanels]};
}

/**
 * The topics of the clients and transactions that findings name.
 * @param {Finding[]} open @param {api.Scope} time @param {AbortSignal} signal
 */
async function writersOf(open, time, signal) {
  if (!open.some(({about}) => about.some(({type}) => type === 'client' || type === 'transaction'))) return [];
  return readSpans(await api.within('spans', {q: WRITER_SPANS}, time, signal)).map(({mesh, attributes}) => ({
    mesh,
    name: WRITER_NAMES.map(key => attributes[key]).find(Boolean),
    topics: [
      String(attributes['messaging.destination.name'] ?? ''),
      ...[attributes['consumer_group.partitions'] ?? []].flat().map(partition => topicOf(String(partition))),
    ].filter(Boolean),
  }));
}
