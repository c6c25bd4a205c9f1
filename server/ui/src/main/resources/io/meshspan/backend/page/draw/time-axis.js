// @ts-check
// The time axis of the waterfall.
import {duration, ticks} from '../model/time.js';
import {font} from './palette.js';

/**
 * @typedef {import('../model/waterfall.js').View} View
 * @typedef {import('../model/waterfall.js').Shape} Shape
 */

/** @param {View} view @param {Shape} shape */
const ticksIn = (view, shape) => ticks(view.from, view.to, Math.max(2, shape.lane.width / 110));

/** @param {number} time @param {View} view @param {Shape} shape */
export const xOf = (time, view, shape) =>
  shape.lane.x + ((time - view.from) / Math.max(1, view.to - view.from)) * shape.lane.width;

/** @param {CanvasRenderingContext2D} context @param {View} view @param {Shape} shape @param {string} colour */
export function drawGrid(context, view, shape, colour) {
  context.strokeStyle = colour;
  context.lineWidth = 1;
  context.globalAlpha = 0.7;
  for (const time of ticksIn(view, shape)) {
    const x = Math.round(xOf(time, view, shape)) + 0.5;
    context.beginPath();
    context.moveTo(x, 0);
    context.lineTo(x, view.height);
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** @param {CanvasRenderingContext2D} context @param {View} view @param {Shape} shape @param {string} colour */
export function drawScale(context, view, shape, colour) {
  context.font = font(11);
  context.fillStyle = colour;
  context.textBaseline = 'middle';
  context.textAlign = 'left';
  for (const time of ticksIn(view, shape)) {
    const text = time === 0 ? '0' : duration(time);
    const {width} = context.measureText(text);
    const x = Math.max(xOf(time, view, shape) - width / 2, shape.lane.x);
    context.fillText(text, Math.min(x, view.width - width - 4), view.height / 2);
  }
}
