// @ts-check
import {curves} from '../charts/curves.js';
import {narrowed, timeOfDay} from '../charts/frame.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {overdue, updatesOf} from '../model/convergence.js';
import {incidentPath} from '../model/incidents.js';
import {isOpenAt} from '../model/protocols.js';
import {pathTo} from '../model/route.js';
import {counted, groups, last} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asLanes, asTable} from './drawings.js';
import {culprits, endOf, keyFigures, listed, newestOf} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../model/convergence.js').Update} Update
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  chosen: {q: '{ name = "crdt.broadcast" }', limit: 600},
  recent: {q: '{ name = "crdt.broadcast" || name = "crdt.merge" }', limit: 600, lookbackMillis: 900_000, filter: ''},
  replicas: {
    name: ['crdt.broadcast', 'crdt.merge'],
    by: ['crdt.key', 'crdt.type'],
    steps: 1,
    lookback: '15m',
    filter: '',
  },
  statuses: {name: ['crdt.status'], steps: 1, lookback: '15m'},
  merges: {name: ['crdt.merge'], by: ['crdt.merge.conflict']},
};

/** The diagnosis compares the replicas' states. */
const DISPUTES = ['stale-crdt', 'diverged-crdt'];

/** @param {import('../charts/frame.js').Frame} frame */
const disputesIn = frame => frame.findings.filter(({kind}) => DISPUTES.includes(kind));

/** @param {import('../model/incidents.js').Finding} finding */
const keyOf = ({about}) => about.find(({type}) => type === 'group')?.names[0] ?? 'unnamed';

/** @param {Update} update */
const hrefOf = ({origin}) => pathTo(`/trace/${origin.trace}`, {view: 'nodes'});

/** @param {Record<'chosen' | 'recent', Span[]> & Record<'replicas' | 'statuses' | 'merges', Cell[]>} data @returns {Panel[]} */
export function panels({chosen, recent, replicas, statuses, merges}) {
  const all = updatesOf(recent, replicas);
  // If the statuses stop too, the merges of the last updates may be missing only from the data.
  const lagIn = (/** @type {import('../charts/frame.js').Frame} */ frame) =>
    overdue(all, statuses.length > 0 ? newestOf([...recent, ...statuses]) : endOf(frame));
  const shown = new Set(chosen.map(span => span.href));
  const updates = all.filter(({origin}) => shown.has(origin.href));
  const complete = updates.filter(({reached, missing}) => reached.length > 0 && missing.length === 0);
  const delays = complete.map(({reached}) => last(reached).delay).sort((a, b) => a - b);
  return [
    keyFigures(['recent', 'replicas'], statuses, frame => {
      const {gaps, stuck} = lagIn(frame);
      const keys = disputesIn(frame)
        .filter(each => isOpenAt(each, endOf(frame)))
        .map(keyOf);
      return [
        all.length > 0 &&
          culprits(
            'Replicas behind',
            gaps.map(gap => gap.node),
            'warn',
            gaps[0] && `since ${timeOfDay(gaps[0].update.origin.at)}`,
          ),
        stuck.length > 0 &&
          culprits(
            'Updates stuck on',
            stuck.map(update => update.origin.node),
            'warn',
          ),
        statuses.length + keys.length > 0 && {
          ...culprits('Keys with different states', keys, 'warn'),
          value: listed(keys) || 'no incident',
        },
        updates.length > 0 && {
          label: 'Updates that reached all',
          value: `${complete.length} of ${updates.length}`,
          note: delays[0] >= 0 && `median ${duration(delays[delays.length >> 1])}, longest ${duration(last(delays))}`,
        },
      ];
    }),
    {
      title: 'Replicas behind',
      source: 'recent',
      isSummary: true,
      draw(frame, title) {
        const {gaps} = lagIn(frame);
        return table(
          title,
          ['Replica', 'Since', 'Missing updates', 'From', 'Keys'],
          [...groups(gaps, gap => gap.node)].map(([node, own]) => [
            toned('warning', node),
            when({at: own[0].update.origin.at, href: hrefOf(own[0].update)}),
            counted(own.length, 'update'),
            listed(own.map(gap => gap.update.origin.node)),
            listed(own.map(gap => gap.update.key)),
          ]),
        );
      },
    },
    {
      title: 'Keys with different states',
      source: 'statuses',
      shows: DISPUTES,
      isSummary: true,
      draw: (frame, title) =>
        table(
          title,
          ['Since', 'Until', 'Key', 'States'],
          disputesIn(frame).map(each => [
            when({at: Date.parse(each.since), href: incidentPath(each.incident)}),
            each.until ? timeOfDay(Date.parse(each.until)) : toned('warning', 'open'),
            keyOf(each),
            each.sentence,
          ]),
        ),
    },
    {
      title: 'Time until all replicas have an update',
      source: 'recent',
      draw: (frame, title) =>
        curves(
          title,
          complete.map(update => ({
            series: update.origin.node,
            at: update.origin.at,
            value: last(update.reached).delay,
            href: hrefOf(update),
          })),
          narrowed(frame),
          {format: duration},
        ),
    },
    {
      title: 'Update propagation',
      source: 'recent',
      draw: asTable(
        ['Time', 'Key', 'Origin', 'Merged on (delay)', 'Not yet on'],
        updates
          .toReversed()
          .map(update => [
            when({at: update.origin.at, href: hrefOf(update)}),
            update.key,
            nodeLink(update.origin),
            update.reached.map(each => `${each.node} (${duration(each.delay)})`).join(', '),
            listed(update.missing),
          ]),
      ),
    },
    {
      title: 'Merges',
      source: 'merges',
      draw: asLanes(
        merges.map(cell => {
          const hasConflict = cell.by['crdt.merge.conflict'] === 'true';
          return {
            ...cell,
            lane: cell.node,
            tone: hasConflict ? 'strong' : 'usual',
            state: hasConflict ? 'concurrent changes' : 'merged',
            detail: counted(cell.count, 'merge'),
          };
        }),
      ),
    },
  ];
}
