// @ts-check
// What canvases are drawn with: the colours of tokens.css, resolved, and text that fits.
import {FAMILIES} from '../model/families.js';
import {SERIES_COLORS} from '../model/series-colors.js';

const NAMES = ['surface', 'panel', 'raised', 'line', 'ink', 'muted', 'accent', 'chosen', 'hover', 'error', 'error-wash', 'notice-line', 'series',
  'activity-cpu', 'activity-lock', 'activity-io', 'activity-wait',
  ...[...FAMILIES, 'other'].map(family => `family-${family}`),
  ...SERIES_COLORS, 'shade-4'];

/** The colours in the current scheme. One probe for each, so that the browser computes styles once. @returns {Record<string, string>} */
export function palette() {
  const probes = document.body.appendChild(Object.assign(document.createElement('div'), {hidden: true}));
  for (const name of NAMES) probes.appendChild(document.createElement('i')).style.color = `var(--${name})`;
  const colours = Object.fromEntries(NAMES.map((name, index) => [name, getComputedStyle(probes.children[index]).color]));
  probes.remove();
  return colours;
}

/**
 * Sizes a canvas for the resolution of the screen, and clears it.
 * @param {HTMLCanvasElement} canvas @param {number} width @param {number} height CSS pixels
 */
export function fit(canvas, width, height) {
  const ratio = window.devicePixelRatio || 1;
  const [w, h] = [Math.round(width * ratio), Math.round(height * ratio)];
  if (canvas.width !== w || canvas.height !== h) {
    canvas.width = w;
    canvas.height = h;
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
  }
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, width, height);
  return context;
}

/** @param {number} size @param {number} [weight] */
export const font = (size, weight = 400) =>
  `${weight} ${size}px system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", sans-serif`;

/** Shortens text to a width, with an ellipsis. @param {CanvasRenderingContext2D} context @param {string} text @param {number} width */
export function cut(context, text, width) {
  if (width <= 0) return '';
  if (context.measureText(text).width <= width) return text;
  let [low, high] = [0, Math.min(text.length, 400)];
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (context.measureText(text.slice(0, middle) + '…').width <= width) low = middle;
    else high = middle - 1;
  }
  return low > 0 ? text.slice(0, low) + '…' : '';
}
