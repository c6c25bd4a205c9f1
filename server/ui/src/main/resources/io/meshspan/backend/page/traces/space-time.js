// @ts-check
// A trace as the figures of papers show it: a lane for each node, and an arrow with its latency for each message.
import {html} from 'lit';
import '../charts/mark-chart.js';
import {byName} from '../model/sums.js';
import {duration, offset, ticks} from '../model/time.js';
import {crosses} from '../model/trace.js';
import {zoomOf} from '../model/waterfall.js';

/** @typedef {import('../model/trace.js').Trace} Trace */

const LANE = 72;
const LEVELS = 4;
const BAR = 7;
const MOST_SPANS = 3000;
const MOST_NODES = 40;

/** @param {Trace} trace @param {string} zoom @param {(row: number) => string} pathOf opens a span */
export function spaceTime(trace, zoom, pathOf) {
  const time = zoomOf(zoom, trace.length);
  const inView = [...trace.spans.keys()]
    .filter(row => trace.to[row] >= time.from && trace.from[row] <= time.to)
    .sort((a, b) => trace.from[a] - trace.from[b]);
  const nodes = [...new Set(inView.map(row => trace.place[row]))].slice(0, MOST_NODES).sort(byName);
  const rows = inView.filter(row => nodes.includes(trace.place[row])).slice(0, MOST_SPANS);
  return html`${rows.length < inView.length
      ? html`<p class="notice">Only the first ${rows.length} of ${inView.length} spans are drawn. Drag to zoom.</p>`
      : ''}
    <mark-chart
      label="Spans by node"
      .layout=${(/** @type {number} */ width) => layout(trace, {rows, nodes, width, ...time}, pathOf)}
    ></mark-chart>`;
}

/**
 * @param {Trace} trace
 * @param {{rows: number[], nodes: string[], width: number, from: number, to: number}} shown
 * @param {(row: number) => string} pathOf
 */
function layout(trace, {rows, nodes, width, from, to}, pathOf) {
  const [left, right, height] = [width < 560 ? 70 : 120, width - 24, nodes.length * LANE];
  const x = (/** @type {number} */ time) =>
    left + Math.min(1, Math.max(0, (time - from) / (to - from))) * (right - left);
  const top = (/** @type {string} */ node) => nodes.indexOf(node) * LANE + 20;
  /** @type {import('../charts/scene.js').Scene} */
  const scene = {
    height: height + 20,
    areas: [],
    lines: [],
    marks: [],
    texts: [],
    timeAt: at => from + Math.min(1, Math.max(0, (at - left) / (right - left))) * (to - from),
  };
  for (const time of ticks(from, to, (right - left) / 100)) {
    scene.lines.push({
      points: [
        [x(time), 0],
        [x(time), height],
      ],
      colour: 'line',
    });
    scene.texts.push({
      x: x(time),
      y: height + 10,
      text: time === 0 ? '0' : duration(time),
      colour: 'muted',
      align: 'center',
    });
  }
  for (const node of nodes) {
    scene.lines.push({
      points: [
        [left, top(node) + BAR / 2],
        [right, top(node) + BAR / 2],
      ],
      colour: 'shade-4',
    });
    scene.texts.push({x: 0, y: top(node) + BAR / 2, width: left - 8, text: node, colour: 'ink', isBold: true});
  }
  const levels = new Uint8Array(trace.spans.length);
  trace.parent.forEach((parent, row) => {
    levels[row] = parent < 0 || crosses(trace, row) ? 0 : Math.min(LEVELS - 1, levels[parent] + 1);
  });
  const y = (/** @type {number} */ row) => top(trace.place[row]) + levels[row] * (BAR + 1);
  /** @type {number[][]} */
  const labelled = [];
  for (const row of rows) {
    const {name} = trace.spans[row];
    scene.marks.push({
      x: x(trace.from[row]),
      y: y(row),
      width: Math.max(3, x(trace.to[row]) - x(trace.from[row])),
      height: BAR,
      row: nodes.indexOf(trace.place[row]),
      href: pathOf(row),
      colour: trace.failed[row] ? 'error' : trace.colour[row],
      glyph: trace.failed[row] ? '×' : '',
      label: `${name} on ${trace.place[row]}, ${offset(trace.from[row])}: ${duration(trace.to[row] - trace.from[row])}${trace.failed[row] ? ', failed' : ''}`,
    });
    const parent = trace.parent[row];
    if (!crosses(trace, row) || !nodes.includes(trace.place[parent])) continue;
    // A sender's span is its message; any other span may send at any time while it runs.
    const isSender = ['sends', 'calls'].includes(trace.part[parent]);
    const sent = isSender
      ? trace.from[parent]
      : Math.min(trace.to[parent], Math.max(trace.from[parent], trace.from[row]));
    const isDown = y(row) > y(parent);
    const [start, end] = [
      [x(sent), y(parent) + (isDown ? BAR : 0)],
      [x(trace.from[row]), y(row) + (isDown ? 0 : BAR)],
    ];
    scene.lines.push({points: [start, end], colour: 'muted', hasArrow: true});
    if (trace.part[parent] === 'calls' && trace.to[row] <= trace.to[parent]) {
      scene.lines.push({
        points: [
          [x(trace.to[row]), end[1]],
          [x(trace.to[parent]), start[1]],
        ],
        colour: 'muted',
        dash: [3, 3],
        hasArrow: true,
      });
    }
    const latency = trace.from[row] - sent;
    const at = [Math.min(end[0] + 5, width - 56), top(trace.place[row]) - 9];
    if (latency !== 0 && labelled.every(([otherX, otherY]) => otherY !== at[1] || Math.abs(otherX - at[0]) > 56)) {
      labelled.push(at);
      scene.texts.push({
        x: at[0],
        y: at[1],
        text: `${latency < 0 ? '−' : ''}${duration(Math.abs(latency))}`,
        colour: latency < 0 ? 'error' : 'muted',
      });
    }
  }
  return scene;
}
