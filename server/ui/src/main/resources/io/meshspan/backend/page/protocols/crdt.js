// @ts-check
import {html} from 'lit';
import {curves} from '../charts/curves.js';
import {narrowed} from '../charts/frame.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, when} from '../charts/tables.js';
import {counted, figure, groups, last, named} from '../model/sums.js';
import {duration} from '../model/time.js';
import {pathTo} from '../model/route.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  updates: {q: '{ name = "crdt.broadcast" || name = "crdt.merge" }', limit: 600},
  merges: {name: ['crdt.merge'], by: ['crdt.merge.conflict']},
};

/** The upper bounds of the classes of delays, in nanoseconds. */
const BOUNDS = [1e7, 3e7, 1e8, 3e8, 1e9, 3e9, 1e10, Infinity];

/** @param {{updates: Span[], merges: Cell[]}} data @returns {Panel[]} */
export function panels({updates, merges}) {
  const spread = [...groups(updates, span => span.trace).values()].flatMap(spans => {
    const [origin] = named(spans, 'crdt.broadcast');
    const reached = [...groups(named(spans, 'crdt.merge'), span => span.node).values()].map(([span]) => ({
      ...span,
      delay: Math.max(0, (span.at - origin?.at) * 1e6),
    }));
    return origin && reached.length > 0
      ? [{origin, reached, delay: last(reached).delay, href: pathTo(`/trace/${origin.trace}`, {view: 'nodes'})}]
      : [];
  });
  const classes = groups(spread, ({delay}) => BOUNDS.findIndex(bound => delay <= bound));
  return [
    {
      title: 'Update propagation',
      source: 'updates',
      draw: (_, title) =>
        table(
          title,
          ['Time', 'Key', 'Origin', 'Merged on (delay)'],
          spread
            .toReversed()
            .map(({origin, reached, href}) => [
              when({at: origin.at, href}),
              origin.attributes['crdt.key'] ?? origin.attributes['crdt.type'],
              nodeLink(origin),
              reached.map(each => `${each.node} (${duration(each.delay)})`).join(', '),
            ]),
        ),
    },
    {
      title: 'Convergence time',
      source: 'updates',
      draw: (frame, title) =>
        spread.length > 0 &&
        html` ${curves(
          title,
          spread.map(({origin, delay, href}) => ({series: origin.node, at: origin.at, value: delay, href})),
          narrowed(frame),
          {format: duration},
        )}
        ${table(
          'Convergence time, distribution',
          ['Up to', '#Updates', 'Share'],
          [...classes]
            .sort(([a], [b]) => a - b)
            .map(([index, some]) => [
              html`<a href=${last(some).href}>${BOUNDS[index] < Infinity ? duration(BOUNDS[index]) : 'longer'}</a>`,
              figure(some.length),
              html`<meter aria-label="Share of the updates" max=${spread.length} value=${some.length}></meter>`,
            ]),
        )}`,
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
