// @ts-check
// Who follows which leader or coordinator, for the map of the nodes.
import * as api from '../api.js';
import {reportsOf} from '../model/leaders.js';
import {meshesOf, namingAmong} from '../model/meshes.js';
import {groups, last, readSums} from '../model/sums.js';

const RECENT_NANOS = 60_000_000_000n;

const SUMS = {
  name: ['raft.status', 'mesh.view'],
  by: ['raft.group.id', 'raft.leader.id', 'raft.role', 'mesh.group.id', 'mesh.coordinator.id', 'mesh.member.id'],
};

/** The pages that show how roles changed. */
const HISTORIES = [
  {role: /^\w+ (leader|follower|candidate)\b/, path: '/protocols/raft', text: 'Leaders over time'},
  {role: /^(coordinator|member)\b/, path: '/protocols/mesh', text: 'Coordinator and members over time'},
];

/** @param {Array<{roles: string[]}>} nodes */
export const historiesOf = nodes =>
  HISTORIES.filter(({role}) => nodes.some(node => node.roles.some(each => role.test(each))));

/**
 * Brokers have a picture of their own, and a mesh that forwards messages has real links.
 * @param {any[]} nodes of /api/meshspan/nodes @param {Array<{mesh: string}>} messages
 * @param {api.Scope} time @param {AbortSignal} signal
 * @returns {Promise<string[][]>} pairs of names
 */
export async function leaderLinks(nodes, messages, time, signal) {
  const drawn = meshesOf([...messages, ...nodes.filter(node => node.families.includes('replication'))]);
  const members = nodes.filter(node => !drawn.includes(node.mesh) && historiesOf([node]).length > 0);
  if (members.length === 0) return [];
  const since = members.map(node => BigInt(node.lastHeardUnixNano)).reduce((a, b) => (a > b ? a : b)) - RECENT_NANOS;
  const answer = await api.within('sums', SUMS, since > time.start ? {...time, start: since} : time, signal);
  const cells = readSums(answer).filter(cell => !drawn.includes(cell.mesh));
  const nameOf = namingAmong(meshesOf(nodes));
  return [
    ...groups(cells, ({mesh, name, by}) => [mesh, name, by['raft.group.id'], by['mesh.group.id']].join()).values(),
  ]
    .flatMap(ofGroup => [...groups(reportsOf(ofGroup), report => report.node).values()].map(last))
    .filter(report => report.leader && !report.leads)
    .map(({node, leader, mesh}) => [nameOf(node, mesh), nameOf(leader, mesh)]);
}
