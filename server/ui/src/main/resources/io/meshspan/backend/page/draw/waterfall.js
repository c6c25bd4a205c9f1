// @ts-check
// Draws the waterfall that model/waterfall.js laid out.
import {isActivity} from '../model/activities.js';
import {count} from '../model/time.js';
import {titleOf, whoOf} from '../model/trace.js';
import {shapeFor} from '../model/waterfall.js';
import {drawActivities} from './activities.js';
import {cut, font} from './palette.js';
import {drawBesideBar, drawBesideName} from './span-duration.js';
import {drawGrid, xOf} from './time-axis.js';

/**
 * @typedef {CanvasRenderingContext2D} Context
 * @typedef {import('../model/waterfall.js').Box} Box
 * @typedef {import('../model/waterfall.js').Shape} Shape
 * @typedef {object} Scene
 * @property {import('../model/trace.js').Trace} trace
 * @property {Box[]} boxes
 * @property {import('../model/waterfall.js').Hop[]} hops
 * @property {import('../model/waterfall.js').View} view
 * @property {Record<string, string>} colours
 * @property {Set<number>} closed rows whose descendants are hidden
 * @property {boolean} showsPath whether to draw the critical path
 * @property {number} selected row, or -1
 * @property {number} hover row, or -1
 * @property {Set<number> | null} matches rows that a search found; the others are dimmed
 */

/** @param {Context} context @param {Scene} scene @returns {number} how many rows were drawn */
export function drawWaterfall(context, scene) {
  const shape = shapeFor(scene.view.width);
  drawGrid(context, scene.view, shape, scene.colours.line);
  for (const box of scene.boxes) drawBackground(context, box, scene);
  scene.trace.pauses?.draw(context, scene);
  for (const hop of scene.hops) drawHop(context, hop, scene, shape);
  for (const box of scene.boxes) drawRow(context, box, scene, shape);
  return scene.boxes.length;
}

/** @param {Context} context @param {Box} box @param {Scene} scene */
function drawBackground(context, box, {view, colours, selected, hover}) {
  if (box.row !== selected && box.row !== hover) return;
  context.fillStyle = box.row === selected ? colours.chosen : colours.hover;
  context.fillRect(0, box.y, view.width, box.height);
}

/**
 * A message between nodes, as in a space-time diagram.
 * @param {Context} context @param {import('../model/waterfall.js').Hop} hop @param {Scene} scene @param {Shape} shape
 */
function drawHop(context, {row, fromX, fromY, toX, toY}, {colours, selected, hover}, shape) {
  const isMarked = row === selected || row === hover;
  context.strokeStyle = context.fillStyle = isMarked ? colours.ink : colours.muted;
  context.lineWidth = isMarked ? 1.75 : 1.25;
  context.globalAlpha = shape.narrow && !isMarked ? 0.6 : 1; // arrows cross the names in the narrow layout
  context.beginPath();
  context.moveTo(fromX, fromY);
  context.lineTo(toX, toY);
  context.stroke();
  const angle = Math.atan2(toY - fromY, toX - fromX);
  context.beginPath();
  context.moveTo(toX, toY);
  for (const turn of [0.42, -0.42]) context.lineTo(toX - 8 * Math.cos(angle + turn), toY - 8 * Math.sin(angle + turn));
  context.fill();
  context.globalAlpha = 1;
}

/** @param {Context} context @param {Box} box @param {Scene} scene @param {Shape} shape */
function drawRow(context, box, scene, shape) {
  const {trace, colours, matches} = scene;
  context.fillStyle = colours[trace.nodeColor.get(trace.place[box.row]) ?? 'series'];
  context.fillRect(0, box.y + 1, 4, box.height - 2);
  context.globalAlpha = matches && !matches.has(box.row) ? 0.4 : 1;
  drawLabel(context, box, scene, shape);
  if (box.inZoom) {
    for (const bar of barsOf(box, scene, shape)) {
      drawBar(context, bar, scene);
      if (scene.showsPath) drawCriticalPath(context, bar, scene, shape);
      if (!box.repeat) drawActivities(context, box, scene, shape);
      drawEvents(context, bar, scene, shape);
    }
    if (!shape.narrow) drawBesideBar(context, box, scene, shape);
  }
  context.globalAlpha = 1;
}

/** The bars of a row. Of repeated spans, it skips those that earlier ones cover. @param {Box} box @param {Scene} scene @param {Shape} shape */
function barsOf(box, {trace, view}, shape) {
  if (!box.repeat) return [box];
  let right = -Infinity;
  return box.repeat.rows.flatMap(row => {
    const [from, to] = [Math.max(trace.from[row], view.from), Math.min(trace.to[row], view.to)];
    const [barX, end] = [xOf(from, view, shape), xOf(to, view, shape)];
    if (from > to || end < right + 1) return [];
    right = end;
    return {...box, row, barX, barWidth: Math.max(1.5, end - barX - 1)};
  });
}

/** @param {Context} context @param {Box} box @param {Scene} scene @param {Shape} shape */
function drawLabel(context, box, scene, shape) {
  const {trace, colours, closed} = scene;
  const middle = shape.narrow ? box.y + 15 : box.y + box.height / 2;
  const isClosed = Boolean(box.repeat) || closed.has(box.row);
  let x = box.labelX;
  context.textBaseline = 'middle';
  context.textAlign = 'left';
  if (box.hasChildren) drawToggle(context, x + 4, middle, isClosed, colours.muted);
  x += 14;
  const hidden = box.repeat?.errors ?? (isClosed ? trace.failedBelow[box.row] : 0);
  if (trace.failed[box.row] || hidden) x += drawErrorBadge(context, x, middle, hidden, colours);
  const right = box.labelX + box.labelWidth - (shape.narrow ? drawBesideName(context, box, scene, middle) : 0);
  context.font = font(13, trace.depth[box.row] === 0 || box.repeat ? 600 : 400);
  context.fillStyle = colours.ink;
  const times = box.repeat ? ` × ${count(box.repeat.rows.length)}` : '';
  const title = box.repeat ? trace.spans[box.row].name : titleOf(trace, box.row);
  const name = cut(context, title, right - x - context.measureText(times).width) + times;
  context.fillText(name, x, middle);
  x += context.measureText(name).width + 8;
  context.font = font(11.5);
  context.fillStyle = colours.muted;
  if (right - x > 24) context.fillText(cut(context, whoOf(trace, box.row), right - x), x, middle);
}

/** @param {Context} context @param {number} x @param {number} y @param {boolean} isClosed @param {string} colour */
function drawToggle(context, x, y, isClosed, colour) {
  const corners = isClosed ? [[-2, -4], [3, 0], [-2, 4]] : [[-4, -2], [4, -2], [0, 3]];
  context.fillStyle = colour;
  context.beginPath();
  for (const [dx, dy] of corners) context.lineTo(x + dx, y + dy);
  context.fill();
}

/**
 * An exclamation mark, or the number of errors that a collapsed row hides.
 * @param {Context} context @param {number} x @param {number} y @param {number} hidden @param {Record<string, string>} colours
 * @returns {number} its width
 */
function drawErrorBadge(context, x, y, hidden, colours) {
  const text = hidden > 0 ? String(hidden) : '!';
  context.font = font(10.5, 700);
  const width = Math.max(14, context.measureText(text).width + 8);
  context.fillStyle = colours.error;
  context.beginPath();
  context.roundRect(x, y - 7, width, 14, 7);
  context.fill();
  context.fillStyle = colours.panel;
  context.textAlign = 'center';
  context.fillText(text, x + width / 2, y + 0.5);
  context.textAlign = 'left';
  return width + 5;
}

/** @param {Context} context @param {Box} box @param {Scene} scene */
function drawBar(context, {row, barX, barY, barWidth, barHeight}, {trace, colours}) {
  context.fillStyle = colours[trace.colour[row]];
  context.beginPath();
  context.roundRect(barX, barY, barWidth, barHeight, Math.min(3, barWidth / 2));
  context.fill();
  if (!trace.failed[row]) return;
  context.strokeStyle = colours.error;
  context.lineWidth = 2;
  context.beginPath();
  context.roundRect(barX - 1.5, barY - 1.5, barWidth + 3, barHeight + 3, 4);
  context.stroke();
}

/** A line under the bar, or behind it while its message is on the way. @param {Context} context @param {Box} box @param {Scene} scene @param {Shape} shape */
function drawCriticalPath(context, {row, barY, barHeight}, {trace, view, colours}, shape) {
  context.fillStyle = colours.ink;
  for (const [start, end] of trace.critical.get(row) ?? []) {
    const [left, right] = [xOf(Math.max(start, view.from), view, shape), xOf(Math.min(end, view.to), view, shape)];
    if (right > left) context.fillRect(left, barY + barHeight, Math.max(1, right - left), 3);
  }
}

/** @param {Context} context @param {Box} box @param {Scene} scene @param {Shape} shape */
function drawEvents(context, box, {trace, view, colours}, shape) {
  const y = box.barY + (trace.selfTimes.has(box.row) ? -3 : box.barHeight / 2); // above a label
  context.fillStyle = colours.panel;
  context.strokeStyle = colours.ink;
  context.lineWidth = 1;
  for (const event of (trace.spans[box.row].events ?? []).slice(0, 200)) {
    const x = xOf(Number(BigInt(event.timeUnixNano) - trace.start), view, shape);
    if (isActivity(event) || x < shape.lane.x || x > shape.lane.x + shape.lane.width) continue;
    context.beginPath();
    for (const [dx, dy] of [[0, -4], [4, 0], [0, 4], [-4, 0]]) context.lineTo(x + dx, y + dy);
    context.closePath();
    context.fill();
    context.stroke();
  }
}
