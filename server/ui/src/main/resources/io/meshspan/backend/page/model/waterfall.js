// @ts-check
// The layout of the waterfall. Drawing and hit testing use the same boxes. Only rows in view are laid out.

import {crosses} from './trace.js';

const INDENT = 12;

/** In a deep trace, the levels move closer together, so that the rest of the column is left to the names. */
const MAX_INDENT_SHARE = 0.3;
const MIN_INDENT = 5;

/**
 * @typedef {object} View what is in view
 * @property {number} from nanoseconds from the start of the trace
 * @property {number} to
 * @property {number} top pixels that are scrolled away
 * @property {number} width pixels
 * @property {number} height
 */

/** @param {number[]} rows @param {Int32Array} parent */
export function withAncestors(rows, parent) {
  const all = new Set(rows);
  for (const row of all) if (parent[row] >= 0) all.add(parent[row]);
  return all;
}

/**
 * @typedef {object} Outline the rows after collapsing and filtering
 * @property {Int32Array} visible the rows that are shown
 * @property {Map<number, import('./operations.js').Repeat>} repeats by the row that stands for them
 * @property {number} shallowest @property {number} deepest of their depths
 */

/**
 * @param {import('./trace.js').Trace} trace
 * @param {object} choices
 * @param {Set<number>} choices.closed the collapsed rows
 * @param {number} [choices.root] the only span to show with its descendants
 * @param {number[]} [choices.only] the only spans to show with their ancestors
 * @param {(row: number) => import('./operations.js').Repeat | undefined} choices.foldOf
 * @returns {Outline}
 */
export function outlineOf({parent, depth, subtreeEnd}, {closed, root, only, foldOf}) {
  const kept = withAncestors(only ?? [], parent);
  const shown = [];
  const repeats = new Map();
  const [first, end] = root === undefined ? [0, depth.length] : [root, subtreeEnd[root]];
  for (let row = first; row < end;) {
    const repeat = only || row === root ? undefined : foldOf(row);
    const isShown = repeat ? repeat.rows[0] === row : !only || kept.has(row);
    if (isShown) shown.push(row);
    if (isShown && repeat) repeats.set(row, repeat);
    row = !isShown || repeat || closed.has(row) ? subtreeEnd[row] : row + 1;
  }
  const deepest = shown.reduce((most, row) => Math.max(most, depth[row]), 0);
  return {visible: Int32Array.from(shown), repeats, shallowest: depth[first], deepest};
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
 * @property {import('./operations.js').Repeat} [repeat] the spans that it stands for; its bar reaches over all
 */

/** @param {import('./trace.js').Trace} trace @param {Outline} outline @param {View} view @returns {Box[]} */
export function boxes(trace, outline, view) {
  const shape = shapeFor(view.width);
  const first = Math.max(0, Math.floor(view.top / shape.row));
  const last = Math.min(outline.visible.length, Math.ceil((view.top + view.height) / shape.row));
  const result = [];
  for (let line = first; line < last; line++) {
    result.push(box(trace, outline, line, view, shape));
  }
  return result;
}

/** @param {import('./trace.js').Trace} trace @param {Outline} outline @param {number} line @param {View} view @param {Shape} shape @returns {Box} */
function box(trace, {visible, repeats, shallowest, deepest}, line, view, shape) {
  const row = visible[line];
  const repeat = repeats.get(row);
  const to = repeat?.to ?? trace.to[row];
  const perNano = shape.lane.width / Math.max(1, view.to - view.from);
  const left = clamp((trace.from[row] - view.from) * perNano, shape.lane.width);
  const right = clamp((to - view.from) * perNano, shape.lane.width);
  const y = line * shape.row - view.top;
  const most = shape.label.width * MAX_INDENT_SHARE;
  const indent = Math.min(most, (trace.depth[row] - shallowest) * Math.min(INDENT, Math.max(MIN_INDENT, most / (deepest - shallowest))));
  return {
    row, line, y, repeat, height: shape.row,
    labelX: shape.label.x + indent,
    labelWidth: shape.label.width - indent,
    barX: Math.min(shape.lane.x + left, shape.lane.x + shape.lane.width - 2),
    barWidth: Math.max(2, right - left),
    barY: y + shape.bar.y,
    barHeight: shape.bar.height,
    inZoom: to >= view.from && trace.from[row] <= view.to,
    hasChildren: Boolean(repeat) || trace.subtreeEnd[row] > row + 1,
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
  return boxes.filter(box => box.inZoom && box.line > 0 && crosses(trace, box.row)).map(({row, barY}) => {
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
  const label = Math.round(Math.min(540, Math.max(230, width * 0.42)));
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
  const onToggle = box.repeat || (box.hasChildren && x >= box.labelX - 6 && x < box.labelX + 14);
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
