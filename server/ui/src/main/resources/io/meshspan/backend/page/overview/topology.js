// @ts-check
// The nodes at the end of a time range: who talks to whom, and the pictures of their clusters.
import {html} from 'lit';
import * as api from '../api.js';
import {meshMap, withState} from '../charts/mesh-map.js';
import {isHint} from '../model/incidents.js';
import {findingsAmong, meshesOf, namingAmong} from '../model/meshes.js';
import {isOpenAt} from '../model/protocols.js';
import {pathTo} from '../model/route.js';
import {counted, millis} from '../model/sums.js';
import {shortTime} from '../model/time.js';
import {clustersOf} from './clusters.js';
import {nodeTable} from './tables.js';

/** A day would add every pod that a deployment has replaced: thousands in a large installation. */
const NODES_NANOS = 3_600_000_000_000n;

/** Enough for every busy link to carry a call. */
const CALLS_NANOS = 20_000_000_000n;

/** Services also send mesh's and runtime's spans, and those of libraries such as a ledger's client. */
const FAMILIES_OF_MEMBERS = ['raft', 'replication', 'consumer_group', 'crdt', 'fl'];

/** The pages that show how roles changed. */
const HISTORIES = [
  {role: /^\w+ (leader|follower|candidate)\b/, path: '/protocols/raft', text: 'Leaders over time'},
  {role: /^(coordinator|member)\b/, path: '/protocols/mesh', text: 'Coordinator and members over time'},
];

/** @param {Array<{roles: string[]}>} nodes */
const historiesOf = nodes => HISTORIES.filter(({role}) => nodes.some(node => node.roles.some(each => role.test(each))));

/** @param {Record<string, string>} range for links to other views @param {api.Scope} time @param {AbortSignal} signal */
export async function loadTopology(range, time, signal) {
  const [registry, {findings}, {nodes, readFrom}, messages] = await Promise.all([
    api.registry(),
    api.findings(time, signal),
    loadNodes(time, signal),
    api.within('sums', {name: 'mesh.message_forward', by: 'mesh.next_hop.id', spans: 2000}, time, signal),
  ]);
  const [links, clusters] = await Promise.all([
    linksOf(nodes, messages.series, time, signal),
    clustersOf({nodes, findings, registry, range}, time, signal),
  ]);
  // Brokers have a picture of their own, and a mesh that forwards messages has real links.
  const drawn = meshesOf([...messages.series, ...nodes.filter(node => node.families.includes('replication'))]);
  const nameOf = namingAmong(meshesOf(nodes));
  const toLeaders = nodes
    .filter(node => !drawn.includes(node.mesh))
    .flatMap(({name, mesh, follows}) => follows.map((/** @type {string} */ leader) => [name, nameOf(leader, mesh)]));
  const open = findingsAmong(findings, meshesOf(nodes)).filter(
    finding => isOpenAt(finding, millis(time.end)) && !isHint(finding),
  );
  const peers = new Set([...messages.series.map((/** @type {any} */ each) => each.node), ...toLeaders.flat()]);
  const members = nodes.filter(
    ({name, roles, families}) =>
      roles.length > 0 || peers.has(name) || FAMILIES_OF_MEMBERS.some(each => families.includes(each)),
  );
  return {
    nodes: withState(nodes, open),
    members: members.map(node => node.name),
    readFrom,
    open,
    links: [...links, ...toLeaders],
    clusters,
    range,
  };
}

/**
 * The nodes of the range's last hour, or of the whole range if that hour has none.
 * @param {api.Scope} time @param {AbortSignal} signal
 * @returns {Promise<{nodes: any[], readFrom: bigint | null}>} readFrom is null if the whole range was read
 */
async function loadNodes(time, signal) {
  /** @param {bigint} start */
  const since = async start => {
    const {nodes, readFromUnixNano, partial} = await api.within('nodes', {}, {...time, start}, signal);
    return {nodes, readFrom: partial ? BigInt(readFromUnixNano ?? time.end) : start > time.start ? start : null};
  };
  const recent = time.end - NODES_NANOS > time.start ? await since(time.end - NODES_NANOS) : null;
  return recent?.nodes.length ? recent : since(time.start);
}

/**
 * Pairs of names, from forwarded messages, or else from recent calls.
 * @param {any[]} nodes @param {any[]} messages @param {api.Scope} time @param {AbortSignal} signal
 * @returns {Promise<string[][]>}
 */
async function linksOf(nodes, messages, time, signal) {
  const nameOf = namingAmong(meshesOf(nodes));
  const links = messages
    .filter(({by}) => by['mesh.next_hop.id'])
    .map(({node, mesh, by}) => [nameOf(node, mesh), nameOf(by['mesh.next_hop.id'], mesh)]);
  if (links.length > 0 || nodes.length < 2) return links;
  const end = BigInt(
    nodes
      .map(node => node.lastHeardUnixNano)
      .sort()
      .at(-1),
  );
  const {calls} = await api.within('calls', {}, {...time, start: end - CALLS_NANOS, end}, signal);
  return /** @type {any[]} */ (calls).map(({caller, callee}) =>
    [caller, callee].map(({node, mesh}) => nameOf(node, mesh)),
  );
}

/** @param {Awaited<ReturnType<typeof loadTopology>>} topology @param {boolean} hasServiceMap */
export function nodePanel({nodes, members, readFrom, open, links, clusters, range}, hasServiceMap) {
  // Beside a cluster's picture, its brokers and clients would look like nodes that have lost their links.
  const linked = new Set([...links.flat(), ...clusters.undrawn]);
  const onRing = nodes.filter(
    ({name}) => (clusters.panels.length === 0 || linked.has(name)) && (!hasServiceMap || members.includes(name)),
  );
  return html`<h2>
      ${counted(nodes.length, 'node')}
      ${readFrom === null ? '' : html`<span class="muted small">seen since ${shortTime(readFrom)}</span>`}
    </h2>
    ${meshMap(onRing, links, open)}${nodeTable(nodes)}
    ${historiesOf(nodes).map(({path, text}) => html`<p class="small"><a href=${pathTo(path, range)}>${text}</a></p>`)}`;
}
