// @ts-check
import {curves} from '../charts/curves.js';
import {narrowed, timeOfDay} from '../charts/frame.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {differing, updatesOf} from '../model/convergence.js';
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

export const sources = {
  spans: {q: '{ name = "crdt.broadcast" || name = "crdt.merge" }', limit: 600},
  statuses: {q: '{ name = "crdt.status" }', limit: 300},
  merges: {name: ['crdt.merge'], by: ['crdt.merge.conflict']},
};

/** A few rounds of gossip, and an exporter's batch. */
const IN_FLIGHT_MILLIS = 10_000;

/** @param {Update} update */
const hrefOf = ({origin}) => pathTo(`/trace/${origin.trace}`, {view: 'nodes'});

/** @param {{spans: Span[], statuses: Span[], merges: Cell[]}} data @returns {Panel[]} */
export function panels({spans, statuses, merges}) {
  const updates = updatesOf(spans);
  const complete = updates.filter(({reached, missing}) => reached.length > 0 && missing.length === 0);
  const delays = complete.map(({reached}) => last(reached).delay).sort((a, b) => a - b);
  const active = new Set(spans.map(span => span.node));
  const quiet = merges.flatMap(cell => (active.has(cell.node) ? [] : cell.node));
  const disputes = differing(statuses);
  const overdue = (/** @type {import('../charts/frame.js').Frame} */ frame) =>
    updates.filter(({origin, missing}) => missing.length > 0 && endOf(frame) - origin.at > IN_FLIGHT_MILLIS);
  return [
    keyFigures('spans', statuses, frame => {
      const late = overdue(frame);
      return [
        updates.length > 0 &&
          culprits(
            'Replicas behind',
            late.flatMap(update => update.missing),
            'warn',
            late[0] && `since ${timeOfDay(late[0].origin.at)}`,
          ),
        quiet.length > 0 && culprits('No recent merge', quiet, 'warn'),
        statuses.length > 0 &&
          culprits(
            'Keys with different states',
            disputes.map(each => each.key || 'unnamed'),
            'warn',
          ),
        updates.length > 0 && {
          label: 'Updates that reached all',
          value: `${complete.length} of ${updates.length}`,
          note: delays[0] >= 0 && `median ${duration(delays[delays.length >> 1])}, longest ${duration(last(delays))}`,
        },
      ];
    }),
    {
      title: 'Replicas behind',
      source: 'spans',
      isSummary: true,
      draw(frame, title) {
        const gaps = overdue(frame).flatMap(update => update.missing.map(node => ({node, update})));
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
      shows: ['stale-crdt', 'diverged-crdt'],
      isSummary: true,
      draw: (_, title) =>
        table(
          title,
          ['Time', 'Key', 'Replicas', 'State', 'Version'],
          disputes.flatMap(({key, sides}) =>
            sides.map(side => [
              when(side[0]),
              key,
              listed(side.map(span => span.node)),
              side[0].attributes['crdt.state.hash'],
              side[0].attributes['crdt.version'],
            ]),
          ),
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
