// @ts-check
import {curves} from '../charts/curves.js';
import {narrowed, timeOfDay} from '../charts/frame.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {overdue, updatesOf} from '../model/convergence.js';
import {incidentPath} from '../model/incidents.js';
import {isOpenAt} from '../model/protocols.js';
import {pathTo} from '../model/route.js';
import {counted, groups, last} from '../model/sums.js';
import {duration} from '../model/time.js';
import {culprits, endOf, keyFigures, listed} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../model/convergence.js').Update} Update
 * @typedef {import('./panel-page.js').Panel} Panel
 */

const UPDATES = {q: '{ name = "crdt.broadcast" || name = "crdt.merge" }', limit: 600};

export const sources = {
  spans: UPDATES,
  recent: {...UPDATES, lookbackMillis: 900_000},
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

/** @param {{spans: Span[], recent: Span[], statuses: Cell[], merges: Cell[]}} data @returns {Panel[]} */
export function panels({spans, recent, statuses, merges}) {
  const updates = updatesOf(spans);
  const complete = updates.filter(({reached, missing}) => reached.length > 0 && missing.length === 0);
  const delays = complete.map(({reached}) => last(reached).delay).sort((a, b) => a - b);
  const active = new Set(recent.map(span => span.node));
  const quiet = merges.flatMap(cell => (active.has(cell.node) ? [] : cell.node));
  const lagIn = (/** @type {import('../charts/frame.js').Frame} */ frame) => overdue(updatesOf(recent), endOf(frame));
  return [
    keyFigures('recent', statuses, frame => {
      const {gaps, stuck} = lagIn(frame);
      const keys = disputesIn(frame)
        .filter(each => isOpenAt(each, endOf(frame)))
        .map(keyOf);
      return [
        recent.some(span => span.name === 'crdt.broadcast') &&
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
        quiet.length > 0 && culprits('No recent merge', quiet, 'warn'),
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
      source: 'spans',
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
      source: 'spans',
      draw: (_, title) =>
        table(
          title,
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
      draw: (frame, title) =>
        lanes(
          title,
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
          frame,
        ),
    },
  ];
}
