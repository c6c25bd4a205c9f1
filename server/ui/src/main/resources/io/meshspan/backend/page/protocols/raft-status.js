// @ts-check
// What servers report about themselves once a second, and their rarer events.
import {nodeLink, table, when} from '../charts/tables.js';
import {counted, figure, groups, last} from '../model/sums.js';
import {duration} from '../model/time.js';
import {sideOf} from './leader-lanes.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../model/registry.js').System} System
 */

/** Exporters send in batches, so a server's newest reports may be on their way. */
const BATCH_MILLIS = 6000;

/**
 * The protocol that all values name; else Raft's words, without a name.
 * @param {unknown[]} protocols values of raft.protocol @param {System[]} systems
 * @returns {import('../model/registry.js').Dialect}
 */
export function dialectOf(protocols, systems) {
  const [only, other] = new Set(protocols.filter(Boolean));
  const known = other === undefined && systems.find(({raft}) => raft && raft.protocol === only)?.raft;
  return known || {displayName: '', term: 'term'};
}

/** @param {import('../model/leaders.js').Report[]} statuses of one group @param {System[]} systems @returns {Item[]} */
export function reportedRoles(statuses, systems) {
  const led = new Set(statuses.filter(cell => cell.leader).map(cell => cell.from));
  return statuses.map(cell => {
    const {leader, leads, by, values} = cell;
    const role = by['raft.role'];
    const term = `${dialectOf([by['raft.protocol']], systems).term} ${figure(values['raft.term']?.last)}`;
    const voters = values['raft.voters'] ? `, ${counted(values['raft.voters'].last, 'voter')}` : '';
    const item = {...cell, lane: cell.node};
    const waited = values['raft.commit.wait_time']?.max;
    if (leads && waited)
      return {
        ...item,
        tone: 'warning',
        state: 'leader, commits stalled',
        detail: `${term}, for ${duration(waited * 1e9)}`,
      };
    if (leader) {
      const side = sideOf(cell, role);
      return leads
        ? {...item, ...side, detail: term + voters, caption: `leader, ${term}${voters}`}
        : {...item, ...side, detail: `${term}, led by ${leader}${voters}`, caption: side.legend};
    }
    return led.has(cell.from)
      ? {...item, tone: 'warning', state: 'lost its leader', detail: `${role}, ${term}`, caption: 'no leader'}
      : {...item, tone: 'failure', state: 'no leader', detail: `${role}, ${term}`, caption: 'no leader'};
  });
}

/**
 * Where the index restarts in each term, a server of an earlier term lacks at least all entries of the newest.
 * @param {Array<Cell & {series: string, value: number | undefined}>} indexes of statuses
 * @param {System[]} systems
 */
export function reportedLag(indexes, systems) {
  const dialect = (/** @type {Cell} */ cell) => dialectOf([cell.by['raft.protocol']], systems);
  const epochOf = (/** @type {Cell} */ cell) =>
    dialect(cell).indexRestartsEachTerm ? (cell.values['raft.term']?.last ?? 0) : 0;
  const known = indexes.filter(cell => cell.value !== undefined);
  return [...groups(known, cell => cell.by['raft.group.id']).values()].flatMap(ofGroup => {
    /** @type {Map<string, typeof indexes[number]>} */
    const servers = new Map();
    /** @type {typeof indexes[number] | undefined} */
    let leader;
    return [...groups(ofGroup, cell => cell.from).values()].flatMap(step => {
      // Against the step before, since servers report at different moments.
      const before = leader;
      for (const cell of step) servers.set(cell.series, cell);
      leader = step.filter(cell => cell.by['raft.role'] === 'leader').reduce(newer, leader);
      const {at} = last(step);
      return [...servers.values()]
        .filter(cell => cell.from === step[0].from || at - cell.at > BATCH_MILLIS)
        .map(cell => {
          // A silent server has missed this step too.
          const ahead = cell.from === step[0].from ? before : leader;
          const [newest, epochs] = ahead ? [ahead.value ?? 0, epochOf(ahead) - epochOf(cell)] : [0, 0];
          if (epochs > 0) return {...cell, at, value: newest, detail: `Lower bound: earlier ${dialect(cell).term}`};
          return {...cell, at, value: epochs < 0 ? 0 : Math.max(0, newest - (cell.value ?? 0))};
        });
    });
  });
}

/** A deposed leader may not know it yet. @template {Cell} T @param {T | undefined} known @param {T} cell */
const newer = (known, cell) =>
  (known?.values['raft.term']?.last ?? 0) > (cell.values['raft.term']?.last ?? 0) ? known : cell;

/** @param {Span} span a catch-up or an expiry of sessions */
function described({name, attributes}) {
  if (name === 'raft.session_expiry') return `${counted(attributes['raft.sessions.count'], 'session')} expired`;
  const {'raft.leader.id': leader, 'raft.catch_up.mode': mode} = attributes;
  return `caught up${leader ? ` with ${leader}` : ''}${mode ? ` by ${mode}` : ''}`;
}

/** @param {Span} span @returns {Item} */
export const recovery = span => ({
  lane: span.node,
  from: span.at,
  href: span.href,
  ...(span.name === 'raft.session_expiry'
    ? {tone: 'warning', state: 'sessions expired'}
    : {tone: span.error ? 'failure' : 'usual', state: span.error ? 'catch-up failed' : 'catch-up'}),
  detail: span.error || described(span),
});

/** @param {string} title @param {Span[]} spans */
export const recoveryTable = (title, spans) =>
  table(
    title,
    ['Time', 'Server', 'Event', '#Duration'],
    spans
      .toReversed()
      .map(span => [
        when(span),
        nodeLink(span),
        span.error ? `catch-up failed: ${span.error}` : described(span),
        span.name === 'raft.catch_up' ? duration(span.nanos) : '',
      ]),
  );
