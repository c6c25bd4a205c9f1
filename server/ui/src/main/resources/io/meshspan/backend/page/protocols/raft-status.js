// @ts-check
// What servers report about themselves once a second, and their rarer events.
import {nodeLink, table, when} from '../charts/tables.js';
import {counted, figure} from '../model/sums.js';
import {duration} from '../model/time.js';
import {sideOf} from './leader-lanes.js';

/**
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../model/registry.js').System} System
 */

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

/** @param {import('./leader-lanes.js').Period[]} periods of one group @param {System[]} systems @returns {Item[]} */
export const reportedRoles = (periods, systems) =>
  periods.map(period => {
    const {node, state, leader, leads, size} = period;
    const term = `${dialectOf([period.protocol], systems).term} ${figure(period.term)}`;
    const voters = size > 0 ? `, ${counted(size, 'voter')}` : '';
    const item = {...period, lane: node, detail: term};
    if (state === 'stalled') return {...item, tone: 'warning', state: 'leader, commits stalled'};
    if (state === 'lost_leader') return {...item, tone: 'warning', state: 'lost its leader', caption: 'no leader'};
    if (state === 'no_leader') return {...item, tone: 'failure', state: 'no leader', caption: 'no leader'};
    if (!leader) return {...item, tone: 'usual'};
    const side = sideOf(period, state);
    return leads
      ? {...item, ...side, detail: term + voters, caption: `leader, ${term}${voters}`}
      : {...item, ...side, detail: `${term}, led by ${leader}${voters}`, caption: side.legend};
  });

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
