// @ts-check
import {html} from 'lit';
import {lanes} from '../charts/lanes.js';
import {meshMap, withState} from '../charts/mesh-map.js';
import {grid, nodeLink, toned, when} from '../charts/tables.js';
import {isOpenAt, linkName} from '../model/protocols.js';
import {byName, counted, figure, groups, millis, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asLanes, asTable} from './drawings.js';
import {culprits, keyFigures} from './key-figures.js';
import {lastReports, leaderPanels, sideOf} from './leader-lanes.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../model/sums.js').State} State
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const parameters = {route: ''};

export const sources = {
  messages: {name: ['mesh.message_forward'], by: ['mesh.next_hop.id', 'mesh.previous_hop.id']},
  changes: {state: 'links'},
  processes: {q: '{ name = "mesh.node_start" || name = "mesh.node_stop" }', limit: 100},
  routes: {
    name: ['mesh.routing'],
    by: ['mesh.destination.id', 'mesh.route.path'],
    value: ['mesh.route.cost'],
    steps: 1,
  },
  failures: {q: '{ name = "mesh.message_forward" && status = error }', limit: 30},
  statuses: {name: ['raft.status', 'replication.status', 'replication.ring_status'], shortestStep: 2000},
  views: {family: 'mesh'},
  pauses: {q: '{ name = "mesh.node_pause" }', limit: 200},
};

/** @type {Record<string, Tone>} */
const TONES = {down: 'failure', lossy: 'warning', slow: 'warning'};

/**
 * @param {Record<'messages' | 'routes' | 'statuses', Cell[]> & {views: import('./leader-lanes.js').Group[]} & Record<'processes' | 'failures' | 'pauses', Span[]> & {changes: State[]}} data
 * @param {import('./panel-page.js').Selection<typeof parameters>} selection @returns {Panel[]}
 */
export function panels({messages, changes, processes, routes, failures, statuses, views, pauses}, {route, pathWith}) {
  const sent = messages.filter(cell => cell.by['mesh.next_hop.id']);
  const current = changes.filter(link => !link.until);
  const links = [
    ...sent.map(cell => [cell.node, cell.by['mesh.next_hop.id']]),
    ...current.filter(link => sent.length > 0 || link.state !== 'unused').map(ends),
  ];
  const names = [...new Set([...links.flat(), ...changes.flatMap(ends)])].sort(byName);
  const linksThatAre = (/** @type {string} */ state) =>
    current.flatMap(link => (link.state === state ? linkName(link.node, link.peer) : []));
  /** @type {Panel} */
  const map = {
    title: sent.length > 0 ? 'Messages delivered, and round-trip time' : 'Link states, by reporting node',
    source: 'messages',
    isSummary: true,
    draw: frame => {
      const open = frame.findings.filter(finding => isOpenAt(finding, frame.to));
      return (
        names.length > 0 &&
        html`<div class="halves">
          ${grid('from \\ to', names, names, sent.length > 0 ? traffic(messages, current) : lastStates(current))}
          ${meshMap(
            withState(
              names.map(name => ({name})),
              open,
            ),
            links,
            open,
            hopsOf(route),
            linksThatAre('down'),
          )}
        </div>`
      );
    },
  };
  return [
    keyFigures(['changes', 'messages'], [...messages, ...changes, ...statuses, ...lastReports(views)], () => {
      // An attempt without a route has no next hop.
      const total = sum(messages, cell => (cell.by['mesh.next_hop.id'] ? cell.count : cell.errors));
      const failed = sum(messages, cell => cell.errors);
      return [
        ...(links.length + changes.length > 0 ? Object.keys(TONES) : []).map(state =>
          culprits(`Links ${state}`, linksThatAre(state), state === 'down' ? 'bad' : 'warn'),
        ),
        total > 0 && {label: 'Failed hops', value: `${figure(failed)} of ${figure(total)}`, tone: failed ? 'warn' : ''},
      ];
    }),
    ...(sent.length > 0 ? [map] : []),
    {
      title: 'Nodes',
      source: messages.length > 0 ? 'messages' : 'statuses',
      draw: asLanes([
        ...(messages.length > 0 ? messages.map(activity) : statuses.map(running)),
        ...processes.map(lifecycle),
        ...pauses.map(pause),
      ]),
    },
    ...leaderPanels(
      {title: 'Coordinator and members', source: 'views', shows: ['split-brain']},
      {key: 'mesh.group.id', all: views, itemsOf: memberships},
      pathWith,
    ),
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
                  state: 'traffic',
                }),
            ),
            ...states(changes, sent.length > 0 ? TONES : {...TONES, up: 'usual'}, frame.to),
          ],
          frame,
        ),
    },
    ...(sent.length > 0 ? [] : [map]),
    {
      title: 'Undelivered messages',
      shows: ['routing-loop'],
      source: 'failures',
      draw: asTable(
        ['Time', 'Node', 'From', 'To', '#Hop', 'Error'],
        failures
          .toReversed()
          .map(span => [
            when(span),
            nodeLink(span),
            span.attributes['mesh.source.id'],
            span.attributes['mesh.destination.id'],
            figure(span.attributes['mesh.message.hop']),
            toned('failure', span.error),
          ]),
      ),
    },
    {
      title: 'Routes',
      source: 'routes',
      draw: asTable(
        ['Time', 'From', 'To', 'Path', '#Cost'],
        [...groups(routes.toReversed(), cell => `${cell.node} ${cell.by['mesh.destination.id']}`).values()].map(
          ([cell]) => {
            const path = cell.by['mesh.route.path'];
            return [
              when(cell),
              nodeLink(cell),
              cell.by['mesh.destination.id'],
              path
                ? html`<a href=${pathWith({route: path})} title="Show on the map">${hopsOf(path).join(' → ')}</a>`
                : toned('warning', 'none'),
              figure(cell.values['mesh.route.cost']?.last),
            ];
          },
        ),
      ),
    },
  ];
}

/** @param {State} link */
const ends = ({node, peer}) => [node, peer];

/** @param {string} path a list as text */
const hopsOf = path => path.split(/[[\]",\s]+/).filter(Boolean);

/** @param {Cell} cell @returns {Item} */
const activity = cell => ({
  ...cell,
  lane: cell.node,
  tone: cell.errors > 0 ? 'warning' : 'usual',
  state: cell.errors > 0 ? 'delivery failed' : 'active',
});

/** @param {import('./leader-lanes.js').Period[]} views of one group @returns {Item[]} */
function memberships(views) {
  /** @type {Map<string, {leader: string, members: string, caption: string}>} */
  const previous = new Map();
  return views.map(view => {
    const {node, leader, leads, size} = view;
    const members = counted(size, 'member');
    /** @type {ReturnType<typeof sideOf>} */
    const side = leader ? sideOf(view, leads ? 'coordinator' : 'member') : {tone: 'warning', state: 'no coordinator'};
    const whole = `${leads ? side.state : (side.legend ?? side.state)}, ${members}`;
    // A short caption leaves room for the next change.
    const before = previous.get(node);
    const caption = before?.leader !== leader ? whole : before.members === members ? before.caption : members;
    previous.set(node, {leader, members, caption});
    return {...view, ...side, lane: node, detail: leader && !leads ? whole : members, caption};
  });
}

/** @param {Span} span @returns {Item} */
const lifecycle = ({node, name, at, nanos, href}) =>
  name === 'mesh.node_start'
    ? {
        lane: node,
        from: at + nanos / 1e6,
        href,
        tone: 'strong',
        state: 'started',
        caption: 'started',
        detail: `Startup time ${duration(nanos)}`,
      }
    : {lane: node, from: at, href, tone: 'strong', state: 'shut down', caption: 'shut down'};

/** For systems that trace no messages. @param {Cell} cell @returns {Item} */
const running = cell => ({...cell, lane: cell.node, tone: 'usual', state: 'reporting'});

/** @param {Span} span @returns {Item} */
function pause({node, at, nanos, href, attributes}) {
  const part = (/** @type {string} */ key, /** @type {string} */ text) =>
    attributes[key] > 0 ? `; ${text}: ${duration(attributes[key] * 1e9)}` : '';
  // One span may sum up several pauses.
  const lost = attributes['mesh.pause.time'] * 1e9 || nanos;
  return {
    lane: node,
    from: at,
    to: at + nanos / 1e6,
    href,
    tone: 'warning',
    state: 'paused',
    caption: lost >= 1e9 ? `pause: ${duration(lost)}` : '',
    detail: `For ${duration(lost)}${part('mesh.pause.gc_time', 'GC pause')}${part('mesh.pause.throttled_time', 'CPU throttling')}`,
  };
}

/** @param {State[]} links @param {string} from @param {string} to */
const linkOf = (links, from, to) => links.find(({node, peer}) => node === from && peer === to);

/** @param {State[]} links @returns {Parameters<typeof grid>[3]} */
const lastStates = links => (from, to) => {
  const link = linkOf(links, from, to);
  return (
    link && {
      tone: Object.hasOwn(TONES, link.state) ? TONES[link.state] : 'usual',
      text: link.state === 'unused' ? 'not in use' : link.state,
      detail: link.reason,
      href: link.href,
    }
  );
};

/** @param {State[]} links @param {Record<string, Tone>} tones of the states to draw @param {number} end @returns {Item[]} */
const states = (links, tones, end) =>
  links
    .filter(({state}) => Object.hasOwn(tones, state))
    .map(link => ({
      lane: linkName(link.node, link.peer),
      from: millis(link.sinceUnixNano),
      to: link.until ?? end,
      href: link.href,
      tone: tones[link.state],
      state: link.state,
      detail: `${link.node} reports: ${link.reason ?? (quality(link) || link.state)}`,
    }));

/** @param {State} link */
const quality = ({roundTripSeconds: seconds, loss}) =>
  [seconds >= 0 && duration(seconds * 1e9), loss > 0 && `${figure(100 * loss)} % loss`].filter(Boolean).join(', ');

/** @param {Cell[]} messages @param {State[]} links @returns {Parameters<typeof grid>[3]} */
function traffic(messages, links) {
  const sentBy = groups(messages, cell => `${cell.node} ${cell.by['mesh.next_hop.id']}`);
  const receivedBy = groups(messages, cell => `${cell.by['mesh.previous_hop.id']} ${cell.node}`);
  return (from, to) => {
    const cells = sentBy.get(`${from} ${to}`) ?? [];
    const report = linkOf(links, from, to);
    if (cells.length === 0 && !report) return undefined;
    const sent = sum(cells, cell => cell.count);
    const arrived = Math.min(
      sent,
      sum(receivedBy.get(`${from} ${to}`) ?? [], cell => cell.count),
    );
    const state = report?.state;
    // The newest messages may be on their way.
    const tone = TONES[state] ?? (sent - arrived > Math.max(2, sent / 20) ? 'warning' : 'usual');
    return {
      tone,
      text: `${figure(arrived)} of ${figure(sent)}`,
      detail: state in TONES ? state : report && quality(report),
      href: (cells.at(-1) ?? report)?.href ?? '',
    };
  };
}
