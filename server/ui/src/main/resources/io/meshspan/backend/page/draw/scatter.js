// @ts-check
// Draws the scatter plot that model/scatter.js laid out.
import {clockTicks, duration} from '../model/time.js';
import {font} from './palette.js';

/**
 * @typedef {CanvasRenderingContext2D} Context
 * @typedef {ReturnType<import('../model/scatter.js').plot>} Layout
 * @typedef {Record<string, string>} Colours
 */

/**
 * @param {Context} context @param {Layout} layout @param {import('../api.js').Interval} range @param {Colours} colours
 * @param {{drag: import('../model/scatter.js').Drag | null, hover: import('../model/scatter.js').Point | undefined}} marked
 */
export function drawScatter(context, layout, range, colours, {drag, hover}) {
  axes(context, layout, range, colours);
  for (const point of layout.points) dot(context, point, colours, point === hover);
  if (drag) {
    const [x, y] = [Math.min(drag.x0, drag.x1), Math.min(drag.y0, drag.y1)];
    const [w, h] = [Math.abs(drag.x1 - drag.x0), Math.abs(drag.y1 - drag.y0)];
    context.fillStyle = colours.accent;
    context.globalAlpha = 0.12;
    context.fillRect(x, y, w, h);
    context.globalAlpha = 1;
    context.strokeStyle = colours.accent;
    context.strokeRect(x + 0.5, y + 0.5, w, h);
  }
}

/** @param {Context} context @param {Layout} layout @param {import('../api.js').Interval} range @param {Colours} colours */
function axes(context, {area, scale, low, high}, range, colours) {
  context.font = font(11);
  context.lineWidth = 1;
  context.textBaseline = 'middle';
  context.textAlign = 'right';
  for (let power = low; power <= high; power++) {
    const y = Math.round(scale.y(10 ** power)) + 0.5;
    context.strokeStyle = colours.line;
    context.beginPath();
    context.moveTo(area.x, y);
    context.lineTo(area.x + area.width, y);
    context.stroke();
    context.fillStyle = colours.muted;
    context.fillText(duration(10 ** power), area.x - 8, y);
  }
  context.textBaseline = 'alphabetic';
  context.textAlign = 'center';
  for (const {time, label} of clockTicks(range, Math.max(2, Math.floor(area.width / 96)))) {
    const last = context.canvas.clientWidth - context.measureText(label).width / 2;
    context.fillText(label, Math.min(scale.x(time), last), area.y + area.height + 17);
  }
}

/** @param {Context} context @param {import('../model/scatter.js').Point} point @param {Colours} colours @param {boolean} hovered */
function dot(context, {x, y, radius, trace}, colours, hovered) {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fillStyle = colours[trace.colour];
  context.globalAlpha = hovered ? 1 : 0.72;
  context.fill();
  context.globalAlpha = 1;
  if (trace.errorCount > 0) {
    context.beginPath();
    context.arc(x, y, radius + 2.5, 0, 2 * Math.PI);
    context.strokeStyle = colours.error;
    context.lineWidth = 1.8;
    context.stroke();
  } else if (hovered) {
    context.strokeStyle = colours.ink;
    context.lineWidth = 1.5;
    context.stroke();
  }
}
