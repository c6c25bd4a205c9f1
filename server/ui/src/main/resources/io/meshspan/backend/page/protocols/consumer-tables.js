// @ts-check
// The tables of the view of consumers: groups, and one group's partitions, members and changes.
import {html} from 'lit';
import {timeOfDay} from '../charts/frame.js';
import {table, toned, when} from '../charts/tables.js';
import {groupsOf, lagText, lagTime, memberName, memberText} from '../model/consumers.js';
import {isOpenAt} from '../model/protocols.js';
import {pathTo, tracePath} from '../model/route.js';
import {figure, millis} from '../model/sums.js';

/**
 * @typedef {import('../model/consumers.js').Group} Group
 * @typedef {import('../model/consumers.js').Detail} Detail
 * @typedef {import('../model/consumers.js').Lag} Lag
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('./consumer-group.js').Selection} Selection
 */

const FIRST_ROWS = 20;
const MOST_TOPICS = 3;
const STALE_MILLIS = 40_000;
const LAG_HEADS = ['#Lag', '#Records', '#Peak lag'];

/** States of groups and members, and changes. @type {ReadonlyMap<string, [import('../charts/lanes.js').Tone, string]>} */
const STATES = new Map([
  ['stable', ['usual', 'stable']],
  ['rebalancing', ['warning', 'rebalancing']],
  ['empty', ['strong', 'no members']],
  ['assigned', ['usual', 'holds partitions']],
  ['unassigned', ['strong', 'holds no partition']],
  ['joined', ['usual', 'joined']],
  ['left', ['strong', 'left']],
  ['departed', ['strong', 'left or was removed']],
  ['updated', ['usual', 'asked for a new assignment']],
  ['poll_timeout', ['failure', 'poll timeout']],
  ['session_timeout', ['failure', 'session timeout']],
  ['rebalance_timeout', ['failure', 'rebalance timeout']],
]);

/** @param {string} value of a state or change */
export function stateOf(value) {
  const [tone, state] = STATES.get(value) ?? ['strong', value];
  return {tone, state};
}

/** @param {string} value */
const stateCell = value => toned(stateOf(value).tone, stateOf(value).state);

/** Clients choose names of any length. @param {string} text @param {string} [href] */
const clipped = (text, href) =>
  href
    ? html`<a class="clipped" title=${text} href=${href}>${text}</a>`
    : html`<span class="clipped" title=${text}>${text}</span>`;

/** @param {Lag} lag */
const lagCells = lag => [lagText(lag), figure(lag.lagRecords), lagTime(lag.peakLagSeconds)];

/** @param {Group} group */
const topicsOf = ({topics}) =>
  topics.slice(0, MOST_TOPICS).join(', ') +
  (topics.length > MOST_TOPICS ? ` and ${topics.length - MOST_TOPICS} more` : '');

/** @param {{lastReportUnixNano: string}} reported @param {Frame} frame */
const staleness = ({lastReportUnixNano}, {to}) =>
  Math.min(to, Date.now()) - millis(lastReportUnixNano) > STALE_MILLIS
    ? html`<p class="notice">
        No report since ${timeOfDay(millis(lastReportUnixNano))}. This was the state at that time.
      </p>`
    : '';

/**
 * The first rows, with a link to all that were loaded.
 * @param {string} title @param {string[]} heads @param {unknown[][]} rows @param {number} total
 * @param {Selection} selection
 */
function longTable(title, heads, rows, total, {rows: wanted, pathWith}) {
  const shown = wanted === 'all' ? rows : rows.slice(0, FIRST_ROWS);
  const more =
    shown.length < rows.length
      ? html`<a href=${pathWith({rows: 'all'})}>Show ${figure(rows.length)}</a>`
      : 'Filter, or select a time, to see others.';
  return (
    rows.length > 0 &&
    html`${table(title, heads, shown, '', Infinity)}
    ${total > shown.length ? html`<p class="muted small">${figure(shown.length)} of ${figure(total)}. ${more}</p>` : ''}`
  );
}

/**
 * Groups with an open finding come first.
 * @param {string} title @param {import('../model/consumers.js').Cluster} cluster @param {Frame} frame
 * @param {Selection} selection
 */
export function groupTable(title, cluster, frame, selection) {
  const open = frame.findings.filter(finding => isOpenAt(finding, frame.to));
  const rows = cluster.groups
    .map(group => ({group, findings: open.filter(finding => groupsOf(finding).includes(group.name))}))
    .sort((a, b) => Math.sign(b.findings.length) - Math.sign(a.findings.length))
    .map(({group, findings}) => [
      html`${clipped(group.name, selection.pathWith({group: group.name, topic: '', rows: ''}))}
      ${findings.map(
        ({incident, title, silencedBy}) =>
          html`<a class="clipped" href=${pathTo('/diagnosis', {incident: String(incident)})}
            >${silencedBy ? `${title}, silenced` : toned('failure', title)}</a
          >`,
      )}`,
      ...lagCells(group),
      group.inactive ? 'inactive' : stateCell(group.state),
      figure(group.memberCount),
      figure(group.partitionCount),
      clipped(topicsOf(group)),
    ]);
  const heads = ['Group', ...LAG_HEADS, 'State', '#Members', '#Partitions', 'Topics'];
  return html`${staleness(cluster, frame)}${longTable(title, heads, rows, cluster.groupCount, selection)}
    <p class="muted small">
      Lag is how long the oldest unread record has waited. Groups with a finding come first, inactive ones last.
    </p>`;
}

/** @param {Group} group @param {Frame} frame @param {Selection} selection */
export function groupSummary(group, frame, {pathWith}) {
  const heads = [
    'Lag',
    'Records',
    'Peak lag',
    'State',
    'Members',
    'Topics',
    'Since last commit',
    'Coordinator',
    'Protocol',
  ];
  const row = [
    ...lagCells(group),
    stateCell(group.state),
    figure(group.memberCount),
    clipped(topicsOf(group)),
    lagTime(group.idleSeconds),
    group.coordinator,
    group.protocol,
  ];
  return html`${staleness(group, frame)}${table('Group', heads, [row])}
    <p><a href=${pathWith({group: '', topic: '', rows: ''})}>All groups</a></p>`;
}

/** @param {string} title @param {Detail} detail @param {Selection} selection */
export function partitionTable(title, {partitions, partitionCount}, selection) {
  if (partitionCount === 0 && selection.topic) return html`<p>No partition matches "${selection.topic}".</p>`;
  const rows = partitions.map(each => [
    html`${clipped(each.name, selection.pathWith({topic: each.name}))}
    ${each.atOpenTransaction ? toned('warning', 'at an open transaction') : ''}`,
    ...lagCells(each),
    each.member ? clipped(memberText(each.member)) : '–',
    each.leader ?? '–',
    figure(each.committedOffset),
    figure(each.endOffset),
  ]);
  return longTable(
    title,
    ['Partition', ...LAG_HEADS, 'Member', 'Leader', '#Committed', '#End'],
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
      clipped(memberName(member), selection.pathWith({topic: memberText(member)})),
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
      stateCell(each.change),
      clipped(memberText(each)),
    ]);
  return longTable(title, ['Time', 'Change', 'Member'], rows, changeCount, selection);
}
