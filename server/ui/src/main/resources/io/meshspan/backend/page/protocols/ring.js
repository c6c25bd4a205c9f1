// @ts-check
// A cluster without leaders: its problems, their history, and its nodes by data centre and rack. Nothing here has a
// mark for each pair of nodes.
import {html, nothing} from 'lit';
import {narrowed, timeOfDay} from '../charts/frame.js';
import {lanes} from '../charts/lanes.js';
import {toned} from '../charts/tables.js';
import {isStale} from '../model/replication.js';
import {labelOf, labelsOf, nodesWith} from '../model/rings.js';
import {tracePath} from '../model/route.js';
import {counted, epochNanos, groups, millis} from '../model/sums.js';
import {nodeDetail} from './ring-node.js';

/**
 * @typedef {import('../model/rings.js').Ring} Ring
 * @typedef {import('../model/rings.js').RingNode} RingNode
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('./replication.js').Selection} Selection
 */

/** @param {Ring} ring @param {Selection} selection @returns {import('./protocol-view.js').Panel[]} */
export const ringPanels = (ring, selection) => [
  {
    title: `Ring at ${timeOfDay(millis(ring.lastReportUnixNano))}`,
    source: 'rings',
    isSummary: true,
    draw: frame => problems(ring, selection, frame),
  },
  {title: 'Problems of the ring', source: 'rings', draw: (frame, title) => history(title, ring, selection, frame)},
  {
    title: 'Nodes by data centre and rack',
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
          No node has reported since ${timeOfDay(millis(ring.lastReportUnixNano))}. This was the state at that time.
        </p>`
      : ''}
    <p>${ring.summary}</p>
    ${rows.length > 0
      ? html`<ul class="problems">
          ${rows}
        </ul>`
      : ''}`;
}

/** A mark ends the time range at its moment. @param {string} title @param {Ring} ring @param {Selection} selection @param {Frame} frame */
function history(title, ring, {pathWith}, frame) {
  if (ring.history.length === 0 && !frame.highlighted) return html`<p class="muted">None in this time.</p>`;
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
          ${name ?? 'Only named by peers'}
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
