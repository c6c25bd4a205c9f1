// @ts-check
// What a chart consists of, and how it is drawn. Colours are names in tokens.css; positions are CSS pixels.
import {cut, font} from '../draw/palette.js';

/**
 * @typedef {{x: number, y: number, width: number, height: number, colour: string, alpha?: number}} Box
 * @typedef {Box & {row: number, label: string, href: string, glyph?: string, isRound?: boolean, isHollow?:
 *   boolean}} Mark
 * @typedef {{points: number[][], colour: string, dash?: number[], width?: number}} Line
 * @typedef {{x: number, y: number, text: string, colour: string, width?: number, align?: CanvasTextAlign, isBold?:
 *   boolean}} Text
 * @typedef {object} Scene its parts are in the order of drawing
 * @property {number} height
 * @property {Box[]} areas
 * @property {Line[]} lines
 * @property {Mark[]} marks
 * @property {Text[]} texts
 * @property {(x: number) => number} [timeAt] epoch milliseconds
 * @property {(time: number) => number | undefined} [xAt] for the crosshair; undefined outside of the chart
 * @property {(time: number) => Array<{name: string, colour: string, text: string}>} [valuesAt]
 */

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Record<string, string>} colours
 * @param {Mark} [chosen]
 */
export function drawScene(context, {areas, lines, marks, texts}, colours, chosen) {
  context.textBaseline = 'middle';
  for (const area of areas) fill(context, area, colours);
  for (const line of lines) stroke(context, line, colours);
  context.font = font(11, 700);
  context.textAlign = 'center';
  for (const mark of marks) {
    fill(context, mark, colours);
    context.fillStyle = colours.panel;
    if (mark.glyph && mark.width >= 7)
      context.fillText(mark.glyph, mark.x + mark.width / 2, mark.y + mark.height / 2 + 0.5);
  }
  for (const {x, y, text, colour, width = Infinity, align = 'left', isBold} of texts) {
    context.font = font(11.5, isBold ? 600 : 400);
    context.textAlign = align;
    context.fillStyle = colours[colour];
    context.fillText(cut(context, text, width), x, y);
  }
  if (!chosen) return;
  context.strokeStyle = colours.ink;
  context.lineWidth = 2;
  context.strokeRect(chosen.x - 2, chosen.y - 2, chosen.width + 4, chosen.height + 4);
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Box & {isRound?: boolean, isHollow?: boolean}} box
 * @param {Record<string, string>} colours
 */
function fill(context, {x, y, width, height, colour, alpha = 1, isRound, isHollow}, colours) {
  context.globalAlpha = alpha;
  context.fillStyle = colours[colour];
  context.beginPath();
  context.roundRect(x, y, width, height, isRound ? height / 2 : 0);
  if (isHollow) context.roundRect(x + 1, y + 1, Math.max(0, width - 2), height - 2, isRound ? height / 2 : 0);
  context.fill('evenodd');
  context.globalAlpha = 1;
}

/** @param {CanvasRenderingContext2D} context @param {Line} line @param {Record<string, string>} colours */
function stroke(context, {points, colour, dash = [], width = 1}, colours) {
  context.strokeStyle = context.fillStyle = colours[colour];
  context.lineWidth = width;
  context.setLineDash(dash);
  context.beginPath();
  for (const [x, y] of points) context.lineTo(x, y);
  context.stroke();
  context.setLineDash([]);
}
