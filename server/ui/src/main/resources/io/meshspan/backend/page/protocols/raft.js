// @ts-check
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {shortIds} from '../model/incidents.js';
import {isOpenAt} from '../model/protocols.js';
import {tracePath} from '../model/route.js';
import {byName, counted, figure, groups, mean, millis, named} from '../model/sums.js';
import {duration} from '../model/time.js';
import {culprits, endOf, keyFigures} from './key-figures.js';
import {divergedIn, lastReports, leaderPanels} from './leader-lanes.js';
import {dialectOf, recovery, recoveryTable, reportedRoles} from './raft-status.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./leader-lanes.js').Group} Group
 * @typedef {import('./panel-page.js').Panel} Panel
 */

const GROUP = 'raft.group.id';

export const sources = {
  log: {
    name: ['raft.commit', 'raft.log_replicate'],
    by: ['raft.follower.id', 'raft.replication.outcome'],
    value: ['raft.log.flush_time'],
  },
  preVotes: {name: ['raft.pre_vote'], by: [GROUP, 'raft.pre_vote.outcome']},
  elections: {q: '{ name = "raft.leader_election" }', limit: 100},
  reported: {family: 'raft'},
  flushes: {name: ['raft.log_flush']},
  recoveries: {q: '{ name = "raft.catch_up" || name = "raft.session_expiry" }', limit: 100},
};

/** @type {Record<string, Tone>} */
const TONES = {
  won: 'strong',
  lost: 'warning',
  timed_out: 'failure',
  rejected: 'warning',
  unreachable: 'failure',
  unanswered: 'failure',
};

/** The chart of a finding shows only its Raft group. @param {import('../model/incidents.js').Finding} finding */
export function selectionOf({about}) {
  const group = about.find(subject => subject.type === 'group')?.names[0];
  return {filter: group ? `{ span.raft.group.id = ${JSON.stringify(group)} }` : ''};
}

/**
 * @param {Record<'log' | 'preVotes' | 'flushes', Cell[]> & {reported: Group[]} & Record<'elections' | 'recoveries', Span[]>} data
 * @param {import('./panel-page.js').Selection} selection
 * @returns {Panel[]}
 */
export function panels({log, preVotes, elections, reported, flushes, recoveries}, {registry: {systems}, pathWith}) {
  const source = 'reported';
  const dialect = dialectOf(
    reported.map(group => group.protocol),
    systems,
  );
  const restarting = reported
    .map(group => dialectOf([group.protocol], systems))
    .find(each => each.indexRestartsEachTerm);
  const ids = [
    ...reported.map(group => group.name),
    ...preVotes.map(cell => cell.by[GROUP]),
    ...elections.map(span => span.attributes[GROUP]),
  ];
  const hasGroups = new Set(ids.filter(Boolean)).size > 1;
  // A span without a group belongs to the only one.
  const inGroup = (/** @type {Item} */ item, /** @type {Record<string, any>} */ attributes) => ({
    ...item,
    group: hasGroups ? String(attributes[GROUP] ?? '') : (reported[0]?.name ?? ''),
  });
  const members = reported.flatMap(({name, periodic, members}) =>
    members.map(member => ({
      ...member,
      periodic,
      series: hasGroups && name ? `${member.node} · ${shortIds(name)}` : member.node,
    })),
  );
  const points = members.flatMap(({series, positions}) =>
    positions.map(each => ({
      ...each,
      series,
      at: millis(each.atUnixNano),
      href: each.traceId ? tracePath(each.traceId) : '',
    })),
  );
  const isEmpty = [members.flatMap(each => each.periods), log, preVotes, elections, flushes, recoveries].every(
    some => some.length === 0,
  );
  return [
    keyFigures(source, lastReports(reported), frame =>
      isEmpty
        ? []
        : figures(
            reported,
            members.filter(each => each.periodic),
            frame,
            dialect.term,
          ),
    ),
    ...leaderPanels(
      {title: `Roles and ${dialect.term}s${dialect.displayName && ` (${dialect.displayName})`}`, source},
      {
        key: GROUP,
        all: reported,
        itemsOf: periods => reportedRoles(periods, systems),
        others: [
          ...preVotes
            .filter(cell => cell.by['raft.pre_vote.outcome'] in TONES)
            .map(cell => inGroup(preVote(cell), cell.by)),
          ...elections.map(span => inGroup(candidacy(span, systems), span.attributes)),
          ...recoveries.map(span => inGroup(recovery(span), span.attributes)),
        ],
      },
      pathWith,
    ),
    {
      title: 'Log write latency',
      shows: ['slow-follower', 'slow-disk'],
      source: 'log',
      draw: (frame, title) =>
        curves(
          title,
          slowest([
            ...named(log, 'raft.log_replicate', 'SERVER').map(cell => ({...cell, series: cell.node, value: cell.mean})),
            ...named(log, 'raft.commit').map(cell => ({
              ...cell,
              series: cell.node,
              value: (mean(cell.values['raft.log.flush_time']) ?? NaN) * 1e9,
              detail: 'Flush of its own log',
            })),
            ...flushes.map(cell => ({...cell, series: cell.node, value: cell.max, detail: 'Longest flush'})),
          ]),
          frame,
          {format: duration},
        ),
    },
    {
      title: 'Elections',
      source: 'elections',
      draw: (_, title) =>
        table(
          title,
          [
            'Time',
            `#${dialect.term[0].toUpperCase()}${dialect.term.slice(1)}`,
            'Candidate',
            'Outcome',
            '#Votes',
            'For',
            'Against',
            '#Duration',
          ],
          elections.toReversed().map(election),
        ),
    },
    {
      title: 'Catch-ups and expired sessions',
      source: 'recoveries',
      draw: (_, title) => recoveryTable(title, recoveries),
    },
    {
      title: 'Replication by follower',
      source: 'log',
      draw: (frame, title) => lanes(title, named(log, 'raft.log_replicate', 'CLIENT').map(replication), frame),
    },
    {
      title: `Commit index${restarting ? `, per ${restarting.term}` : ''}`,
      source,
      draw: (frame, title) =>
        curves(
          title,
          points.map(each => ({...each, value: each.index})),
          frame,
          {fitsRange: true},
        ),
    },
    {
      title: 'Commit lag, in entries',
      source,
      draw: (frame, title) =>
        curves(
          title,
          points.map(each => ({
            ...each,
            value: each.lag,
            detail: each.lowerBound ? `Lower bound: earlier ${restarting?.term}` : '',
          })),
          frame,
        ),
    },
  ];
}

/**
 * @param {Group[]} all @param {Array<import('./leader-lanes.js').Member & {series: string}>} members that report a status
 * @param {import('../charts/frame.js').Frame} frame @param {string} term its name in this protocol
 * @returns {Array<import('../parts/stats.js').Stat | false>}
 */
function figures(all, members, frame, term) {
  const [only] = all;
  const unled = all.filter(group => !group.leader || group.sides.length > 1);
  const tone = unled.some(group => group.periodic) ? 'bad' : '';
  const behind = members.filter(member => member.lag > 0);
  const open = frame.findings.filter(finding => isOpenAt(finding, endOf(frame)));
  return [
    all.length > 1 && {label: 'Groups with one leader', value: `${all.length - unled.length} of ${all.length}`, tone},
    all.length === 1 && {
      label: 'Leader',
      value: only.leader ?? (only.periodic ? 'none' : 'unknown'),
      note: only.term !== undefined && `${term} ${figure(only.term)}`,
      tone,
    },
    all.length === 1 &&
      only.sides.length > 1 &&
      culprits(
        'Named as leader',
        only.sides.map(side => side.leader),
        'bad',
      ),
    ...[...groups(open.flatMap(divergedIn), claim => claim.value)].map(([hash, side]) =>
      culprits(
        'Diverged',
        side.map(claim => claim.node),
        'bad',
        `${side.length > 1 ? 'report' : 'reports'} ${hash}`,
      ),
    ),
    members.length > 0 &&
      culprits(
        'Behind',
        behind.map(member => member.series),
        'warn',
        `lag of up to ${figure(Math.max(...behind.map(member => member.lag)))}`,
      ),
    members.length > 0 &&
      culprits(
        'Not reporting',
        members.flatMap(member => (member.silent ? member.node : [])),
        'warn',
      ),
  ];
}

/**
 * One point for each server and step, though it has several groups and measures.
 * @param {Array<Cell & {series: string, value: number}>} points
 */
const slowest = points =>
  [
    ...groups(
      points.filter(point => Number.isFinite(point.value)),
      point => `${point.from} ${point.series}`,
    ).values(),
  ].map(same => same.reduce((a, b) => (b.value > a.value ? b : a)));

/** A group without a majority has failed pre-votes and no elections. @param {Cell} cell @returns {Item} */
function preVote(cell) {
  const outcome = cell.by['raft.pre_vote.outcome'];
  return {
    ...cell,
    lane: cell.node,
    tone: TONES[outcome],
    state: `pre-vote ${outcome}`,
    detail: counted(cell.count, 'attempt'),
  };
}

/** @param {Span} span @param {import('../model/registry.js').System[]} systems @returns {Item} */
function candidacy({node, at, href, attributes}, systems) {
  const outcome = String(attributes['raft.election.outcome'] ?? 'held');
  return {
    lane: node,
    from: at,
    href,
    tone: TONES[outcome] ?? 'usual',
    state: outcome === 'joined' ? 'joined a leader' : `election ${outcome.replace('_', ' ')}`,
    detail: `${dialectOf([attributes['raft.protocol']], systems).term} ${figure(attributes['raft.term'])}`,
  };
}

/** @param {Span} span */
function election(span) {
  const {attributes} = span;
  const voters = (/** @type {boolean} */ isFor) =>
    span.events
      .filter(event => event.name === 'raft.vote' && String(event.attributes['raft.vote.granted']) === String(isFor))
      .map(event => String(event.attributes['raft.vote.peer']))
      .sort(byName)
      .join(', ');
  const outcome = String(attributes['raft.election.outcome'] ?? '');
  return [
    when(span),
    figure(attributes['raft.term']),
    nodeLink(span),
    toned(TONES[outcome] ?? 'usual', outcome.replace('_', ' ')),
    figure(attributes['raft.votes.received']),
    voters(true),
    voters(false),
    duration(span.nanos),
  ];
}

/** @param {Cell} cell @returns {Item} */
function replication(cell) {
  const outcome = cell.by['raft.replication.outcome'] ?? (cell.errors > 0 ? 'unreachable' : 'matched');
  return {
    ...cell,
    lane: cell.by['raft.follower.id'] ?? 'unknown',
    tone: TONES[outcome] ?? 'usual',
    state: outcome,
    detail: `${counted(cell.count, 'request')} from ${cell.node}, ${duration(cell.mean)} each`,
  };
}
