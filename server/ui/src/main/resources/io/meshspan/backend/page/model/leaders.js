// @ts-check
// Whom each node of a group takes for its leader over time, from raft.status or mesh.view.
import {stylesOf} from './series-colors.js';
import {groups, last} from './sums.js';

/**
 * @typedef {import('./sums.js').Cell} Cell
 * @typedef {Cell & {leader: string, leads: boolean, colour: string}} Report leader: a node's name if its ID is known; ''
 *   for none
 */

/** Longer than exporters wait with a batch. */
export const SILENCE_MILLIS = 10_000;

/** @param {Cell} cell */
const ownId = cell => cell.by['mesh.member.id'] ?? cell.node;

/** @param {Cell[]} cells of one group, oldest first @returns {Report[]} */
export function reportsOf(cells) {
  // An address can pass to another node. It names its latest owner, or else its first.
  const names = new Map(cells.toReversed().map(cell => [ownId(cell), cell.node]));
  const named = cells.map(cell => {
    const {by, node} = cell;
    names.set(ownId(cell), node);
    const id = by['raft.leader.id'] ?? by['mesh.coordinator.id'] ?? '';
    const leads = by['raft.role'] ? by['raft.role'] === 'leader' : id === ownId(cell);
    return {...cell, leads, leader: leads ? node : (names.get(id) ?? id)};
  });
  const styles = stylesOf(
    named.flatMap(report => report.leader || []),
    false,
  );
  return named.map(report => ({...report, colour: styles.get(report.leader)?.colour ?? ''}));
}

/**
 * The times in which a node that has reported sends nothing, each with the report before it.
 * @param {Cell[]} cells of one group, oldest first @param {number} end
 * @returns {Cell[]}
 */
export const silencesOf = (cells, end) =>
  [...groups(cells, cell => cell.node).values()].flatMap(own =>
    own
      .map((cell, index) => ({...cell, from: cell.to, to: own[index + 1]?.from ?? end}))
      .filter(({from, to, at}) => to > from && to - at > SILENCE_MILLIS),
  );

/** In how many steps the nodes end with different leaders, or one with none. @param {Report[]} reports of one group */
export const disputedSteps = reports =>
  [...groups(reports, report => report.from).values()].filter(step => {
    const leaders = new Set([...groups(step, report => report.node).values()].map(own => last(own).leader));
    return leaders.size > 1 || leaders.has('');
  }).length;
