// @ts-check
// Peers that call each other have no layers, so they are drawn on a ring. Lengths are CSS pixels.
import {edgeKey} from './map-layout.js';
import {byName} from './sums.js';

/**
 * @typedef {import('./layers.js').Edge} Edge
 * @typedef {import('./map-layout.js').Box} Box
 */

const MOST_ON_RING = 12;
const MARGIN = 24;

/** Whether there are few nodes, and most calls have one in the opposite direction. @param {{nodes: unknown[], edges: Edge[]}} graph */
export function isOfPeers({nodes, edges}) {
  const between = edges.filter(({from, to}) => from !== to);
  const keys = new Set(between.map(edgeKey));
  const mutual = between.filter(({from, to}) => keys.has(edgeKey({from: to, to: from})));
  return nodes.length <= MOST_ON_RING && mutual.length > 2 && 2 * mutual.length > between.length;
}

/**
 * Clockwise from the top and by name, so that replicas of a service are neighbours.
 * @param {string[]} names
 * @param {{widthOf: (name: string) => number, boxHeight: number}} sizes of the boxes
 * @param {number} available width
 */
export function ring(names, {widthOf, boxHeight}, available) {
  const box = {width: Math.max(...names.map(widthOf)), height: boxHeight};
  const step = (2 * Math.PI) / names.length;
  const radius = {x: (box.width + 70) / Math.sin(Math.min(step, 1.2)), y: 70 + 18 * names.length};
  const width = Math.max(available, Math.ceil(2 * (radius.x + MARGIN) + box.width));
  /** @type {Map<string, Box>} */
  const boxes = new Map(
    names.toSorted(byName).map((name, index) => {
      const x = Math.round((width - box.width) / 2 + radius.x * Math.sin(index * step));
      return [name, {...box, x, y: Math.round(MARGIN + radius.y * (1 - Math.cos(index * step)))}];
    }),
  );
  /** Bent to its right, so that calls in both directions are two lines. @param {Edge} edge @returns {string} an SVG path */
  const pathOf = edge => {
    const [from, to] = [edge.from, edge.to].map(name => {
      const {x = 0, y = 0} = boxes.get(name) ?? {};
      return {x: x + box.width / 2, y: y + box.height / 2};
    });
    const bend = 20 / Math.hypot(to.x - from.x, to.y - from.y);
    const middle = {x: (from.x + to.x) / 2 - (to.y - from.y) * bend, y: (from.y + to.y) / 2 + (to.x - from.x) * bend};
    /** Where the line leaves a box. @param {{x: number, y: number}} centre @param {number} gap */
    const border = ({x, y}, gap) => {
      const [dx, dy] = [middle.x - x, middle.y - y];
      const share = Math.min(box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy)) + gap / Math.hypot(dx, dy);
      return `${Math.round(x + dx * share)} ${Math.round(y + dy * share)}`;
    };
    return `M${border(from, 0)}Q${Math.round(middle.x)} ${Math.round(middle.y)} ${border(to, 8)}`;
  };
  return {width, height: Math.max(...[...boxes.values()].map(({y}) => y)) + boxHeight + MARGIN, boxes, pathOf};
}
