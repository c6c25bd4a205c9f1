// @ts-check
// The duration of a span in the waterfall, with the number of its links.
import {duration} from '../model/time.js';
import {font} from './palette.js';

/**
 * @typedef {import('../model/waterfall.js').Box} Box
 * @typedef {import('./waterfall.js').Scene} Scene
 */

/** Sets the style and returns the text. @param {CanvasRenderingContext2D} context @param {Box} box @param {Scene} scene */
function prepare(context, {row, repeat}, {trace, colours}) {
  const {links = [], linkedFrom = []} = trace.spans[row];
  const count = links.length + linkedFrom.length;
  context.font = font(11.5);
  context.fillStyle = trace.failed[row] ? colours.error : colours.muted;
  context.textBaseline = 'middle';
  if (repeat) return `${duration(repeat.nanos)} total`;
  const bound = trace.unfinished.includes(row) ? '>\u202f' : '';
  return bound + duration(trace.to[row] - trace.from[row]) + (count > 0 ? `  ↗\u202f${count}` : '');
}

/**
 * Right-aligned beside the name, for the narrow layout.
 * @param {CanvasRenderingContext2D} context @param {Box} box @param {Scene} scene @param {number} y
 * @returns {number} its width
 */
export function drawBesideName(context, box, scene, y) {
  const text = prepare(context, box, scene);
  const {width} = context.measureText(text);
  context.fillText(text, box.labelX + box.labelWidth - width, y);
  return width + 8;
}

/**
 * After the bar, or before it, or on it where it leaves no room.
 * @param {CanvasRenderingContext2D} context @param {Box} box @param {Scene} scene @param {import('../model/waterfall.js').Shape} shape
 */
export function drawBesideBar(context, box, scene, shape) {
  const text = prepare(context, box, scene);
  const {width} = context.measureText(text);
  const y = box.barY + box.barHeight / 2 + 0.5;
  const [before, after] = [box.barX - width - 7, box.barX + box.barWidth + 7];
  if (after + width < scene.view.width - 4) {
    context.fillText(text, after, y);
  } else if (before > shape.lane.x - 4) {
    context.fillText(text, before, y);
  } else {
    const x = box.barX + box.barWidth - width - 8;
    context.fillStyle = scene.colours.panel;
    context.beginPath();
    context.roundRect(x - 4, y - 7.5, width + 8, 14, 4);
    context.fill();
    context.fillStyle = scene.colours.muted;
    context.fillText(text, x, y);
  }
}
