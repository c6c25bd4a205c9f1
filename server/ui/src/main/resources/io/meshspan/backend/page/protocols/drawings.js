// @ts-check
// How a panel is drawn if its content does not depend on the frame.
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {table} from '../charts/tables.js';

/** @typedef {import('./panel-page.js').Panel['draw']} Draw */

/** @type {(points: Parameters<typeof curves>[1], options?: Parameters<typeof curves>[3]) => Draw} */
export const asCurves = (points, options) => (frame, title) => curves(title, points, frame, options);

/** @type {(items: Parameters<typeof lanes>[1], options?: Parameters<typeof lanes>[3]) => Draw} */
export const asLanes = (items, options) => (frame, title) => lanes(title, items, frame, options);

/** @type {(heads: string[], rows: unknown[][], advice?: string, most?: number) => Draw} */
export const asTable = (heads, rows, advice, most) => (_, title) => table(title, heads, rows, advice, most);
