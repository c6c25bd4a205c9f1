// @ts-check
import {html} from 'lit';
import {lanes} from '../charts/lanes.js';
import {meshMap, withState} from '../charts/mesh-map.js';
import {grid, table, toned, when} from '../charts/tables.js';
import {isOpenAt, linkName} from '../model/protocols.js';
import {byName, figure, groups, sum} from '../model/sums.js';
import {duration} from '../model/time.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./protocol-view.js').Panel} Panel
 */

export const sources = {
  messages: {name: ['mesh.message_forward'], by: ['mesh.next_hop.id', 'mesh.previous_hop.id']},
  changes: {q: '{ name = "mesh.link_change" }', limit: 300},
  processes: {q: '{ name = "mesh.node_start" || name = "mesh.node_stop" }', limit: 100},
  routes: {
    name: ['mesh.routing'],
    by: ['mesh.destination.id', 'mesh.route.path'],
    value: ['mesh.route.cost'],
    steps: 1,
  },
  failures: {q: '{ name = "mesh.message_forward" && status = error }', limit: 30},
};

/** @type {Record<string, Tone>} */
const TONES = {down: 'failure', lossy: 'warning', slow: 'warning'};

/**
 * @param {{messages: Cell[], changes: Span[], processes: Span[], routes: Cell[], failures: Span[]}} data
 * @param {import('./protocol-view.js').Selection} selection @returns {Panel[]}
 */
export function panels({messages, changes, processes, routes, failures}, {route, pathWith}) {
  const sent = messages.filter(cell => cell.by['mesh.next_hop.id']);
  const reports = changes.filter(span => span.attributes['mesh.peer.id']);
  const links = [
    ...sent.map(cell => [cell.node, cell.by['mesh.next_hop.id']]),
    ...reports.map(span => [span.node, String(span.attributes['mesh.peer.id'])]),
  ];
  const names = [...new Set(links.flat())].sort(byName);
  return [
    {
      title: 'Nodes',
      source: 'messages',
      draw: (frame, title) => lanes(title, [...messages.map(activity), ...processes.map(lifecycle)], frame),
    },
    {
      title: 'Links',
      shows: ['partition', 'cut', 'drop', 'delay'],
      source: 'changes',
      draw: (frame, title) =>
        lanes(
          title,
          [
            ...sent.map(
              cell =>
                /** @type {Item} */ ({
                  ...cell,
                  lane: linkName(cell.node, cell.by['mesh.next_hop.id']),
                  tone: 'usual',
                  state: 'carries messages',
                }),
            ),
            ...faults(reports, frame.to),
          ],
          frame,
        ),
    },
    {
      title: 'Messages that arrived, and the last reported round trip',
      source: 'messages',
      draw: frame => {
        const open = frame.findings.filter(finding => isOpenAt(finding, frame.to));
        return (
          names.length > 0 &&
          html`<div class="halves">
            ${grid('from \\ to', names, names, traffic(messages, reports))}
            ${meshMap(
              withState(
                names.map(name => ({name})),
                open,
              ),
              links,
              open,
              hopsOf(route),
            )}
          </div>`
        );
      },
    },
    {
      title: 'Messages that were not delivered',
      shows: ['routing-loop'],
      source: 'failures',
      draw: (_, title) =>
        table(
          title,
          ['Time', 'At', 'From', 'To', '#Hop', 'Why'],
          failures
            .toReversed()
            .map(span => [
              when(span),
              span.node,
              span.attributes['mesh.source.id'],
              span.attributes['mesh.destination.id'],
              figure(span.attributes['mesh.message.hop']),
              toned('failure', span.error),
            ]),
        ),
    },
    {
      title: 'Routes, most recently calculated first',
      source: 'routes',
      draw: (_, title) =>
        table(
          title,
          ['Time', 'From', 'To', 'Path (select to see it on the map)', '#Cost'],
          [...groups(routes.toReversed(), cell => `${cell.node} ${cell.by['mesh.destination.id']}`).values()].map(
            ([cell]) => {
              const path = cell.by['mesh.route.path'];
              return [
                when(cell),
                cell.node,
                cell.by['mesh.destination.id'],
                path
                  ? html`<a href=${pathWith({route: path})}>${hopsOf(path).join(' → ')}</a>`
                  : toned('warning', 'none'),
                figure(cell.values['mesh.route.cost']?.last),
              ];
            },
          ),
        ),
    },
  ];
}

/** @param {string} path a list as text */
const hopsOf = path => path.split(/[[\]",\s]+/).filter(Boolean);

/** @param {Cell} cell @returns {Item} */
const activity = cell => ({
  ...cell,
  lane: cell.node,
  tone: cell.errors > 0 ? 'warning' : 'usual',
  state: cell.errors > 0 ? 'cannot deliver a message' : 'sends and receives',
});

/** @param {Span} span @returns {Item} */
const lifecycle = ({node, name, at, nanos, href}) =>
  name === 'mesh.node_start'
    ? {
        lane: node,
        from: at + nanos / 1e6,
        href,
        tone: 'strong',
        state: 'start or orderly stop',
        caption: 'started',
        detail: `The start took ${duration(nanos)}`,
      }
    : {lane: node, from: at, href, tone: 'strong', state: 'start or orderly stop', caption: 'stopped'};

/**
 * A fault lasts until its end of the link reports another state.
 * @param {Span[]} reports
 * @param {number} end
 * @returns {Item[]}
 */
function faults(reports, end) {
  return [...groups(reports, span => `${span.node} ${span.attributes['mesh.peer.id']}`).values()].flatMap(ofEnd =>
    ofEnd.flatMap(({node, at, href, attributes}, index) => {
      const state = String(attributes['mesh.link.state']);
      return Object.hasOwn(TONES, state)
        ? [
            {
              lane: linkName(node, String(attributes['mesh.peer.id'])),
              from: at,
              to: ofEnd[index + 1]?.at ?? end,
              href,
              tone: TONES[state],
              state,
              detail: `${node} reports: ${attributes['mesh.link.reason'] ?? quality(attributes)}`,
            },
          ]
        : [];
    }),
  );
}

/** @param {Record<string, any>} attributes of a link's change */
function quality({'mesh.link.round_trip_time': seconds, 'mesh.link.loss': loss}) {
  return [seconds >= 0 && duration(seconds * 1e9), loss > 0 && `${figure(100 * loss)} % loss`]
    .filter(Boolean)
    .join(', ');
}

/** @param {Cell[]} messages @param {Span[]} reports @returns {Parameters<typeof grid>[3]} */
function traffic(messages, reports) {
  const sentBy = groups(messages, cell => `${cell.node} ${cell.by['mesh.next_hop.id']}`);
  const receivedBy = groups(messages, cell => `${cell.by['mesh.previous_hop.id']} ${cell.node}`);
  return (from, to) => {
    const cells = sentBy.get(`${from} ${to}`) ?? [];
    const report = reports.findLast(span => span.node === from && span.attributes['mesh.peer.id'] === to);
    if (cells.length === 0 && !report) return undefined;
    const sent = sum(cells, cell => cell.count);
    const arrived = Math.min(
      sent,
      sum(receivedBy.get(`${from} ${to}`) ?? [], cell => cell.count),
    );
    const state = report?.attributes['mesh.link.state'];
    // The newest messages may be on their way.
    const tone = TONES[state] ?? (sent - arrived > Math.max(2, sent / 20) ? 'warning' : 'usual');
    return {
      tone,
      text: `${figure(arrived)} of ${figure(sent)}`,
      detail: state in TONES ? state : report && quality(report.attributes),
      href: (cells.at(-1) ?? report)?.href ?? '',
    };
  };
}
