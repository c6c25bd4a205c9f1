// @ts-check
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {byName, counted, figure, groups, last, mean, named} from '../model/sums.js';
import {duration} from '../model/time.js';
import {SILENCE_MILLIS, reportsOf} from '../model/leaders.js';
import {culprits, keyFigures, latestBy, listed, newestOf} from './key-figures.js';
import {leaderPanels} from './leader-lanes.js';
import {dialectOf, recovery, recoveryTable, reportedLag, reportedRoles} from './raft-status.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./panel-page.js').Panel} Panel
 */

const GROUP = 'raft.group.id';

export const sources = {
  log: {
    name: ['raft.commit', 'raft.log_replicate'],
    by: ['raft.role', GROUP, 'raft.follower.id', 'raft.replication.outcome', 'raft.protocol'],
    value: ['raft.term', 'raft.commit.index', 'raft.log.flush_time'],
  },
  preVotes: {name: ['raft.pre_vote'], by: [GROUP, 'raft.pre_vote.outcome']},
  elections: {q: '{ name = "raft.leader_election" }', limit: 100},
  statuses: {
    name: ['raft.status'],
    by: ['raft.role', GROUP, 'raft.leader.id', 'raft.protocol', 'mesh.member.id'],
    value: ['raft.term', 'raft.commit.index', 'raft.commit.wait_time', 'raft.voters'],
    shortestStep: 2000,
  },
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
 * @param {Record<'log' | 'preVotes' | 'statuses' | 'flushes', Cell[]> & Record<'elections' | 'recoveries', Span[]>} data
 * @param {import('./panel-page.js').Selection} selection
 * @returns {Panel[]}
 */
export function panels({log, preVotes, elections, statuses, flushes, recoveries}, {registry: {systems}, pathWith}) {
  const commits = named(log, 'raft.commit');
  const dialect = dialectOf(
    [...statuses, ...log].map(cell => cell.by['raft.protocol']),
    systems,
  );
  const restarting = statuses
    .map(cell => dialectOf([cell.by['raft.protocol']], systems))
    .find(each => each.indexRestartsEachTerm);
  const source = statuses.length > 0 ? 'statuses' : 'log';
  const ids = new Set(
    [
      ...[...log, ...preVotes, ...statuses].map(cell => cell.by[GROUP]),
      ...elections.map(span => span.attributes[GROUP]),
    ].filter(Boolean),
  );
  const hasGroups = ids.size > 1;
  // A span without a group belongs to the only one.
  const only = statuses[0] ? (statuses[0].by[GROUP] ?? '') : '';
  const inGroup = (/** @type {Item} */ item, /** @type {Record<string, any>} */ attributes) => ({
    ...item,
    group: hasGroups ? String(attributes[GROUP] ?? '') : only,
  });
  const server = (/** @type {string} */ node, /** @type {string | undefined} */ group) =>
    hasGroups && group ? `${node} · ${group}` : node;
  const withIndex = statuses.filter(cell => cell.values['raft.commit.index']);
  const indexes = commits.filter(unreportedBy(withIndex)).map(cell => ({
    ...cell,
    series: server(cell.node, cell.by[GROUP]),
    value: cell.values['raft.commit.index']?.max,
  }));
  const reported = withIndex.map(cell => ({
    ...cell,
    series: server(cell.node, cell.by[GROUP]),
    value: cell.values['raft.commit.index']?.last,
  }));
  const lags = reportedLag(reported, systems);
  return [
    keyFigures(source, [...statuses, ...log], () => figures(statuses, log, lags, dialect.term)),
    ...leaderPanels(
      {title: `Roles and ${dialect.term}s${dialect.displayName && ` (${dialect.displayName})`}`, source},
      {
        key: GROUP,
        cells: statuses,
        itemsOf: reports => reportedRoles(reports, systems),
        others: [
          ...log
            .filter(unreportedBy(statuses))
            .filter(cell => !hasGroups || cell.name === 'raft.commit' || cell.by[GROUP])
            .map(cell => inGroup(role(cell), cell.by)),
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
            ...commits
              .filter(cell => cell.by['raft.role'] !== 'follower')
              .map(cell => ({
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
      draw: (frame, title) => curves(title, [...indexes, ...reported], frame, {fitsRange: true}),
    },
    {
      title: 'Commit lag, in entries',
      source,
      draw: (frame, title) => curves(title, [...lag(indexes), ...lags], frame),
    },
  ];
}

/**
 * @param {Cell[]} statuses @param {Cell[]} log @param {Array<{series: string, value: number}>} lags
 * @param {string} term its name in this protocol
 * @returns {Array<import('../parts/stats.js').Stat | false>}
 */
function figures(statuses, log, lags, term) {
  const servers =
    statuses.length > 0
      ? [...groups(statuses, cell => cell.by[GROUP]).values()].map(reportsOf)
      : [...groups(log, cell => cell.by[GROUP]).values()].map(cells =>
          cells.map(cell => ({...cell, leads: isOfLeader(cell)})),
        );
  if (servers.length === 0) return [];
  const since = newestOf([...statuses, ...log]) - SILENCE_MILLIS;
  // A group without statuses may be idle.
  const leaders = servers.map(cells => {
    const claims = latestBy(cells, cell => cell.node).filter(cell => cell.leads && (cell.at > since || !statuses[0]));
    const termOf = (/** @type {Cell} */ cell) => cell.values['raft.term']?.last ?? 0;
    return claims.filter(cell => statuses[0] || termOf(cell) === Math.max(...claims.map(termOf)));
  });
  const led = leaders.filter(claims => claims.length === 1).length;
  const tone = led < leaders.length && statuses.length > 0 ? 'bad' : '';
  const behind = latestBy(lags, point => point.series).filter(point => point.value > 0);
  return [
    leaders.length > 1
      ? {label: 'Groups with one leader', value: `${led} of ${leaders.length}`, tone}
      : {
          label: 'Leader',
          value: listed(leaders[0].map(cell => cell.node)) || (statuses[0] ? 'none' : 'unknown'),
          note: led > 0 && `${term} ${figure(leaders[0][0].values['raft.term']?.last)}`,
          tone,
        },
    lags.length > 0 &&
      culprits(
        'Behind',
        behind.map(point => point.series),
        'warn',
        `lag of up to ${figure(Math.max(...behind.map(point => point.value)))}`,
      ),
    statuses.length > 0 &&
      culprits(
        'Not reporting',
        latestBy(statuses, cell => cell.node).flatMap(cell => (cell.at > since ? [] : cell.node)),
        'warn',
      ),
  ];
}

/**
 * A status says more than the spans of its server's log. Servers with a protocol record those only for probes.
 * @param {Cell[]} statuses @returns {(cell: Cell) => boolean}
 */
function unreportedBy(statuses) {
  const senderOf = (/** @type {Cell} */ {by, node}) => by['raft.protocol'] ?? `node ${node}`;
  const reporting = new Set(statuses.map(senderOf));
  return cell => !reporting.has(senderOf(cell));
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

/** Only a leader replicates to others. @param {Cell} cell of the log */
const isOfLeader = cell => cell.by['raft.role'] === 'leader' || cell.kind === 'CLIENT';

/** @param {Cell} cell @returns {Item} */
function role(cell) {
  const leads = isOfLeader(cell);
  const term = cell.values['raft.term'] ? `term ${cell.values['raft.term'].last}` : '';
  return {
    ...cell,
    lane: cell.node,
    tone: leads ? 'strong' : 'usual',
    state: leads ? 'leader' : 'follower',
    detail: term,
    caption: leads ? term : '',
  };
}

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

/**
 * A server that commits nothing falls behind, too.
 * @param {Array<Cell & {series: string, value: number | undefined}>} indexes
 */
function lag(indexes) {
  return [
    ...groups(
      indexes.filter(cell => cell.value !== undefined),
      cell => cell.by[GROUP],
    ).values(),
  ].flatMap(ofGroup => {
    /** @type {Map<string, typeof indexes[number]>} */
    const known = new Map();
    return [...groups(ofGroup, cell => cell.from).values()].flatMap(step => {
      // Against the step before: within one, followers learn of a commit a moment later.
      const newest = Math.max(0, ...[...known.values()].map(cell => cell.value ?? 0));
      for (const cell of step) known.set(cell.series, cell);
      return [...known.values()].map(cell => ({
        ...cell,
        at: last(step).at,
        value: Math.max(0, newest - (cell.value ?? 0)),
      }));
    });
  });
}
