// @ts-check
// The layout of the waterfall. Drawing and hit testing use the same boxes. Only rows in view are laid out.

import {crosses} from './trace.js';

const INDENT = 12;

/**
 * @typedef {object} View what is in view
 * @property {number} from nanoseconds from the start of the trace
 * @property {number} to
 * @property {number} top pixels that are scrolled away
 * @property {number} width pixels
 * @property {number} height
 */

/**
 * The rows that are shown when some are collapsed.
 * @param {import('./trace.js').Trace} trace @param {Set<number>} closed the collapsed rows
 * @returns {Int32Array}
 */
export function visibleRows(trace, closed) {
  const shown = new Int32Array(trace.spans.length);
  let count = 0;
  for (let row = 0; row < trace.spans.length;) {
    shown[count++] = row;
    row = closed.has(row) ? trace.subtreeEnd[row] : row + 1;
  }
  return shown.subarray(0, count);
}

/**
 * The rows that are collapsed by a rule: "depth:2" leaves two levels, "node:node-1" hides what is below that node's spans.
 * @param {import('./trace.js').Trace} trace @param {string} [fold]
 */
export function foldedRows({depth, place, subtreeEnd}, fold = '') {
  const isFolded = (/** @type {number} */ row) => subtreeEnd[row] > row + 1 && (fold === `depth:${depth[row] + 1}` || fold === `node:${place[row]}`);
  return new Set(fold ? [...depth.keys()].filter(isFolded) : []);
}

/** The rows that are in exactly one of both. @param {Set<number>} some @param {number[]} others */
export function flipped(some, others) {
  const result = new Set(some);
  for (const row of new Set(others)) if (!result.delete(row)) result.add(row);
  return result;
}

/**
 * @typedef {object} Box
 * @property {number} row in the trace
 * @property {number} line among the visible rows
 * @property {number} y @property {number} height of the whole line
 * @property {number} labelX @property {number} labelWidth
 * @property {number} barX @property {number} barWidth at least 2 @property {number} barY @property {number} barHeight
 * @property {boolean} inZoom whether part of the span is in view
 * @property {boolean} hasChildren
 */

/** @param {import('./trace.js').Trace} trace @param {Int32Array} visible @param {View} view @returns {Box[]} */
export function boxes(trace, visible, view) {
  const shape = shapeFor(view.width);
  const first = Math.max(0, Math.floor(view.top / shape.row));
  const last = Math.min(visible.length, Math.ceil((view.top + view.height) / shape.row));
  const result = [];
  for (let line = first; line < last; line++) {
    result.push(box(trace, visible[line], line, view, shape));
  }
  return result;
}

/** @param {import('./trace.js').Trace} trace @param {number} row @param {number} line @param {View} view @param {Shape} shape @returns {Box} */
function box(trace, row, line, view, shape) {
  const perNano = shape.lane.width / Math.max(1, view.to - view.from);
  const left = clamp((trace.from[row] - view.from) * perNano, shape.lane.width);
  const right = clamp((trace.to[row] - view.from) * perNano, shape.lane.width);
  const y = line * shape.row - view.top;
  const indent = Math.min(trace.depth[row] * INDENT, shape.label.width * 0.45);
  return {
    row, line, y, height: shape.row,
    labelX: shape.label.x + indent,
    labelWidth: shape.label.width - indent,
    barX: Math.min(shape.lane.x + left, shape.lane.x + shape.lane.width - 2),
    barWidth: Math.max(2, right - left),
    barY: y + shape.bar.y,
    barHeight: shape.bar.height,
    inZoom: trace.to[row] >= view.from && trace.from[row] <= view.to,
    hasChildren: trace.subtreeEnd[row] > row + 1,
  };
}

/**
 * @typedef {object} Hop an arrow to a span from its parent on another node
 * @property {number} row of the span
 * @property {number} fromX @property {number} fromY @property {number} toX @property {number} toY
 */

/**
 * The hops to rows in view. An arrow leaves the parent when the span starts, or at the end of the parent if that is
 * earlier: the slant is then the time on the way. It leans backwards where the clocks of the nodes disagree.
 * @param {import('./trace.js').Trace} trace @param {Int32Array} visible @param {Box[]} boxes
 * @param {View} view @returns {Hop[]}
 */
export function hops(trace, visible, boxes, view) {
  const shape = shapeFor(view.width);
  const perNano = shape.lane.width / Math.max(1, view.to - view.from);
  /** @param {number} time */
  const x = time => shape.lane.x + clamp((time - view.from) * perNano, shape.lane.width);
  return boxes.filter(box => box.inZoom && crosses(trace, box.row)).map(({row, barY}) => {
    const parent = trace.parent[row];
    const left = Math.min(trace.to[parent], Math.max(trace.from[parent], trace.from[row]));
    const parentY = lineOf(visible, parent) * shape.row - view.top + shape.bar.y;
    return {row, fromX: x(left), fromY: parentY + shape.bar.height, toX: x(trace.from[row]), toY: barY - 1};
  });
}

/** The line of a visible row, or of the last visible one before it. @param {Int32Array} visible @param {number} row */
export function lineOf(visible, row) {
  let [low, high] = [0, visible.length - 1];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (visible[middle] <= row) low = middle;
    else high = middle - 1;
  }
  return low;
}

/**
 * The part of a trace that a URL zooms to, "FROM-TO" in nanoseconds from its start; all of it by default.
 * @param {string} zoom @param {number} length of the trace
 */
export function zoomOf(zoom, length) {
  const [, first, last] = /^(\d*)-(\d*)$/.exec(zoom) ?? ['', '', ''];
  const whole = Math.max(1, length);
  const from = Math.min(Number(first), whole - 1);
  const to = Math.min(Number(last) || whole, whole);
  return {from, to: to > from ? to : whole};
}

/** @param {number} value @param {number} most */
const clamp = (value, most) => Math.min(most, Math.max(0, value));

/** @typedef {ReturnType<typeof shapeFor>} Shape */

/** Names are beside the bars, or above them in the narrow layout. @param {number} width */
export function shapeFor(width) {
  if (width < 620) {
    return {
      row: 42, narrow: true,
      label: {x: 8, width: width - 16}, lane: {x: 8, width: width - 16},
      bar: {y: 27, height: 9},
    };
  }
  const label = Math.round(Math.min(430, Math.max(230, width * 0.42)));
  return {
    row: 26, narrow: false,
    label: {x: 10, width: label - 18}, lane: {x: label, width: width - label - 100},
    bar: {y: 7, height: 12},
  };
}

/** @param {Box[]} boxes @param {number} x @param {number} y @returns {{box: Box, part: 'toggle' | 'row'} | null} */
export function hit(boxes, x, y) {
  const box = boxes.find(b => y >= b.y && y < b.y + b.height);
  if (!box) return null;
  const onToggle = box.hasChildren && x >= box.labelX - 6 && x < box.labelX + 14;
  return {box, part: onToggle ? 'toggle' : 'row'};
}

/**
 * The scroll position at which a line is in view.
 * @param {number} line @param {number} rowHeight @param {number} top the current position @param {number} height
 */
export function scrollFor(line, rowHeight, top, height) {
  const y = line * rowHeight;
  if (y < top) return Math.max(0, y - rowHeight);
  if (y + rowHeight > top + height) return y + 2 * rowHeight - height;
  return top;
}
