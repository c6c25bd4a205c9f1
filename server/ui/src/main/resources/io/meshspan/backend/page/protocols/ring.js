// @ts-check
// A cluster without leaders: its problems, their history, and its nodes by data center and rack. Nothing here has a
// mark for each pair of nodes.
import {html, nothing} from 'lit';
import * as api from '../api.js';
import {narrowed, timeOfDay} from '../charts/frame.js';
import {lanes} from '../charts/lanes.js';
import {toned} from '../charts/tables.js';
import {labelOf, labelsOf, nodesWith, readRings} from '../model/rings.js';
import {tracePath} from '../model/route.js';
import {counted, epochNanos, groups, isStale, millis} from '../model/sums.js';
import {stats} from '../parts/stats.js';
import {nodeDetail} from './ring-node.js';
import {ringStyles} from './ring-styles.js';
import {loadedFrom} from './sources.js';

/**
 * @typedef {import('../model/rings.js').Ring} Ring
 * @typedef {import('../model/rings.js').RingNode} RingNode
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('./panel-page.js').Selection<{node: string, rows: string}>} Selection
 */

export const styles = [ringStyles];

/** @param {string} node @param {api.Scope} scope @param {AbortSignal} signal */
export async function loadRings(node, scope, signal) {
  const answer = await api.within('rings', {node}, scope, signal);
  return {rings: loadedFrom(readRings(answer), answer)};
}

/** Without a ring, `brokers` has an item if the family's spans come from brokers. @type {import('./family.js').Family['load']} */
export async function load({node}, scope, signal) {
  const loaded = await loadRings(node, scope, signal);
  if (loaded.rings.items.length > 0) return loaded;
  const answer = await api.within('rates', {family: 'replication'}, scope, signal);
  return {...loaded, brokers: loadedFrom(answer.groups.length > 0 ? [{node: '', mesh: ''}] : [], answer)};
}

/** Brokers share the family, and have their own page. @param {import('./family.js').Data} data */
export const forwardsTo = ({brokers}) => (brokers?.items.length ? '/brokers' : undefined);

/** @param {{rings: Ring[]}} items @param {Selection} selection */
export const panels = ({rings: [ring]}, selection) => (ring ? ringPanels(ring, selection) : []);

/** @param {Ring} ring @param {Selection} selection @returns {import('./panel-page.js').Panel[]} */
export const ringPanels = (ring, selection) => [
  {
    title: `Ring at ${timeOfDay(millis(ring.lastReportUnixNano))}`,
    source: 'rings',
    isSummary: true,
    draw: frame => problems(ring, selection, frame),
  },
  {title: 'Problems over time', source: 'rings', draw: (frame, title) => history(title, ring, selection, frame)},
  {
    title: 'Nodes by data center and rack',
    source: 'rings',
    isSummary: true,
    draw: frame => datacenters(ring, selection, isStale(ring, frame.to)),
  },
];

/** @param {Ring} ring @param {Selection} selection @param {Frame} frame */
function problems(ring, {pathWith}, frame) {
  const rows = ring.problems.map(problem => {
    const [tone, text] = labelOf(problem.kind);
    const nodes = nodesWith(problem);
    return html`<li class=${problem.secondary ? 'muted' : ''}>
      <span>${problem.secondary ? '' : toned(tone, text)}</span>
      <p>
        ${problem.sentence} ${nodes.length === 1 ? html`<a href=${pathWith({node: nodes[0]})}>Node</a> ·` : ''}
        <a href=${tracePath(problem.traceId)}>Trace</a>
      </p>
    </li>`;
  });
  return html`${isStale(ring, frame.to)
    ? html`<p class="notice">
        No report since ${timeOfDay(millis(ring.lastReportUnixNano))}. Problems are those of that time.
      </p>`
    : figures(ring)}
  ${rows.length > 0
    ? html`<ul class="problems">
        ${rows}
      </ul>`
    : ''}`;
}

/** The summary also counts the nodes that no peer names. @param {Ring} ring */
function figures({nodes, problems, summary}) {
  const members = nodes.filter(({state}) => state !== 'left');
  const reports = members.flatMap(({report}) => report ?? []);
  const states = [...groups(members, ({state}) => (state === 'unknown' ? 'no_reports' : state))].filter(
    ([state]) => state !== 'normal',
  );
  const causes = problems.filter(({secondary}) => !secondary);
  return html`<div title=${summary}>
    ${stats([
      {label: 'Nodes', value: members.length},
      {label: 'Data centers', value: new Set(reports.map(({datacenter}) => datacenter)).size},
      {label: 'Racks', value: new Set(reports.map(({datacenter, rack}) => `${datacenter}/${rack}`)).size},
      ...states.map(([state, same]) => ({
        label: labelOf(state)[1].replace(/^./, first => first.toUpperCase()),
        value: same.length,
      })),
      {
        label: 'Problems',
        value: causes.length,
        tone: causes.some(({kind}) => labelOf(kind)[0] === 'failure') ? 'bad' : causes.length > 0 ? 'warn' : '',
      },
    ])}
  </div>`;
}

/** A mark ends the time range at its moment. @param {string} title @param {Ring} ring @param {Selection} selection @param {Frame} frame */
function history(title, ring, {pathWith}, frame) {
  if (ring.history.length === 0 && !frame.highlighted) return html`<p class="muted">None in this time range.</p>`;
  const items = ring.history.map(({step, atUnixNano, kind, sentence}) => {
    const [tone, lane] = labelOf(kind);
    return {
      lane,
      tone,
      from: ring.startOf(step),
      to: ring.startOf(step + 1),
      state: tone === 'strong' ? 'notice' : tone,
      detail: sentence,
      href: pathWith({from: `${epochNanos(Math.min(frame.from, millis(atUnixNano) - 1000))}`, to: atUnixNano}),
    };
  });
  return lanes(title, items, narrowed(frame), {keepsOrder: true});
}

/** @param {Ring} ring @param {Selection} selection @param {boolean} isOld whether all reports are old */
function datacenters(ring, selection, isOld) {
  /** @param {[string | undefined, RingNode[]]} rack */
  const rack = ([name, nodes]) =>
    html`<div class="rack">
        <span class="muted small">${name}</span>
        <ul aria-label=${name ?? nothing}>
          ${nodes.map(node => tile(node, ring, selection, isOld))}
        </ul>
      </div>
      ${nodes.filter(({id}) => id === selection.node).map(node => nodeDetail(node, ring, selection))}`;
  return [...groups(ring.nodes, node => node.report?.datacenter)].map(
    ([name, nodes]) =>
      html`<h3>
          ${name ?? 'Named only by peers'}
          <span class="muted small">${counted(nodes.filter(({state}) => state !== 'left').length, 'node')}</span>
        </h3>
        ${[...groups(nodes, node => node.report?.rack)].map(rack)}`,
  );
}

/** @param {RingNode} node @param {Ring} ring @param {Selection} selection @param {boolean} isOld */
function tile(node, ring, selection, isOld) {
  const isAbsent = ['no_reports', 'unknown', 'stopped', 'left'].includes(node.state);
  const labels = labelsOf(isOld && !isAbsent ? {...node, state: 'unknown'} : node, ring);
  const isSelected = node.id === selection.node;
  return html`<li>
    <a
      class="tile ${labels.map(([tone]) => tone).join(' ')} ${isAbsent || isOld ? 'absent' : ''}"
      href=${selection.pathWith({node: isSelected ? '' : node.id})}
      aria-expanded=${isSelected}
    >
      <span>${node.report?.address}</span> <small>${node.id}</small>
      ${labels.map(([tone, text]) => html`<strong>${toned(tone, text)}</strong>`)}
    </a>
  </li>`;
}
