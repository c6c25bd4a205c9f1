// @ts-check
// The tables of consumer groups, and of one group's partitions, members and changes.
import {html} from 'lit';
import {clipped, longTable, stateCell, toned, when} from '../charts/tables.js';
import {groupPath, groupsOf, lagText, lagTime, memberName, memberText, topicPath} from '../model/consumers.js';
import {incidentPath, isHint} from '../model/incidents.js';
import {isOpenAt} from '../model/protocols.js';
import {tracePath} from '../model/route.js';
import {figure, isStale, millis} from '../model/sums.js';
import {badge} from '../parts/stats.js';

/**
 * @typedef {import('../model/consumers.js').Detail} Detail
 * @typedef {import('../model/consumers.js').Lag} Lag
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('../protocols/panel-page.js').Selection<{rows: string}>} Selection
 */

const MOST_TOPICS = 3;
const LAG_HEADS = ['#Lag', '#Unread records', '#Peak lag'];

/** States of groups and members, and changes. @type {ReadonlyMap<string, [import('../charts/lanes.js').Tone, string]>} */
const STATES = new Map([
  ['stable', ['usual', 'stable']],
  ['rebalancing', ['warning', 'rebalancing']],
  ['empty', ['strong', 'empty']],
  ['assigned', ['usual', 'assigned']],
  ['unassigned', ['strong', 'no partitions']],
  ['joined', ['usual', 'joined']],
  ['left', ['strong', 'left']],
  ['departed', ['strong', 'left or was removed']],
  ['updated', ['usual', 'requested a rebalance']],
  ['poll_timeout', ['failure', 'poll timeout']],
  ['session_timeout', ['failure', 'session timeout']],
  ['rebalance_timeout', ['failure', 'rebalance timeout']],
]);

/** @param {string} value of a state or change */
export function stateOf(value) {
  const [tone, state] = STATES.get(value) ?? ['strong', value];
  return {tone, state};
}

/**
 * A stable group may be stuck, so no state has the tone of health.
 * @param {{state: string, inactive: boolean}} group @returns {[string, import('../parts/stats.js').Tone]}
 */
export const groupState = ({state, inactive}) => [
  inactive ? 'Inactive' : state.replace(/^./, first => first.toUpperCase()) || 'Unknown',
  state === 'rebalancing' ? 'warn' : 'none',
];

/** @param {Lag} lag */
const lagCells = lag => [lagText(lag), figure(lag.lagRecords), lagTime(lag.peakLagSeconds)];

/** @param {string[]} topics @param {string} mesh */
export const topicLinks = (topics, mesh, most = MOST_TOPICS) =>
  topics.length === 0
    ? '–'
    : html`<span class="inline"
        >${topics.slice(0, most).map(name => clipped(name, topicPath(name, {mesh})))}
        ${topics.length > most ? html`<span class="muted small">+${topics.length - most}</span>` : ''}</span
      >`;

/** @param {string} name of a group @param {Frame} frame */
const openFindings = (name, {findings, to}) =>
  findings.filter(finding => isOpenAt(finding, to) && groupsOf(finding).includes(name));

/** A group's link, and those of its open incidents. @param {string} name @param {Frame} frame @param {Selection} selection */
export const groupCell = (name, frame, {mesh}) =>
  html`<span class="inline"
    >${clipped(name, groupPath(name, {mesh}))}
    ${openFindings(name, frame).map(
      each =>
        html`<a href=${incidentPath(each.incident)}
          >${each.silencedBy
            ? badge(`${each.title}, silenced`, 'none')
            : badge(each.title, isHint(each) ? 'none' : 'bad')}</a
        >`,
    )}</span
  >`;

/**
 * Groups with an open finding come first.
 * @param {string} title @param {import('../model/consumers.js').Cluster} cluster @param {Frame} frame
 * @param {Selection} selection
 */
export function groupTable(title, {groups, groupCount}, frame, selection) {
  const flagged = new Set(frame.findings.filter(finding => isOpenAt(finding, frame.to)).flatMap(groupsOf));
  const rows = groups
    .toSorted((a, b) => Number(flagged.has(b.name)) - Number(flagged.has(a.name)))
    .map(group => [
      groupCell(group.name, frame, selection),
      stateCell(isStale(group, frame.to) ? ['No data', 'none'] : groupState(group), 'Stable'),
      ...lagCells(group),
      figure(group.memberCount),
      figure(group.partitionCount),
      topicLinks(group.topics, selection.mesh),
    ]);
  return longTable(
    title,
    ['Group', 'State', ...LAG_HEADS, '#Members', '#Partitions', 'Topics'],
    rows,
    groupCount,
    selection,
  );
}

/** @param {string} title @param {Detail} detail @param {Selection & {filter: string}} selection */
export function partitionTable(title, {partitions, partitionCount}, selection) {
  if (partitionCount === 0 && selection.filter)
    return html`<p class="muted">No partition matches "${selection.filter}".</p>`;
  const rows = partitions.map(each => [
    html`<span class="inline"
      >${clipped(each.name, selection.pathWith({filter: each.name}))}
      ${each.atOpenTransaction ? badge('Open transaction', 'warn') : ''}</span
    >`,
    ...lagCells(each),
    each.member ? clipped(memberText(each.member)) : '–',
    each.leader ?? '–',
    figure(each.committedOffset),
    figure(each.endOffset),
  ]);
  return longTable(
    title,
    ['Partition', ...LAG_HEADS, 'Member', 'Leader', '#Committed offset', '#End offset'],
    rows,
    partitionCount,
    selection,
  );
}

/** @param {string} title @param {Detail} detail @param {Selection} selection */
export function memberTable(title, {members}, selection) {
  const rows = members
    .filter(member => member.current)
    .map(member => [
      clipped(memberName(member), selection.pathWith({filter: memberText(member)})),
      member.host,
      figure(member.partitionCount),
    ]);
  return longTable(title, ['Client ID', 'Host', '#Partitions'], rows, rows.length, selection);
}

/** @param {string} title @param {Detail} detail @param {Selection} selection */
export function changeTable(title, {changes, changeCount}, selection) {
  const rows = changes
    .toReversed()
    .map(each => [
      when({at: millis(each.atUnixNano), href: tracePath(each.traceId)}),
      toned(stateOf(each.change).tone, stateOf(each.change).state),
      clipped(memberText(each)),
    ]);
  return longTable(title, ['Time', 'Change', 'Member'], rows, changeCount, selection);
}
