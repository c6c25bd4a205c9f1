// @ts-check
// The graph of calls between processes, laid out on a ring.
import {shortened} from './meshes.js';

/**
 * @typedef {import('./meshes.js').Located} Process
 * @typedef {object} Call
 * @property {string} from @property {string} to names of processes @property {number} count
 * @typedef {object} Place
 * @property {string} name @property {string} label the name, shortened @property {number} x @property {number} y the middle, in pixels
 * @property {number} width of the box around the name
 */

/** Of the box around a name, in pixels. */
export const HEIGHT = 28;

/** The box of a longer one would leave the graph. */
const LONGEST_LABEL = 20;

/**
 * @param {{calls?: Array<{caller: Process, callee: Process, callCount: number}>}} answer of /api/meshspan/calls
 * @returns {Call[]}
 */
export function readCalls(answer) {
  return (answer.calls ?? []).map(({caller, callee, callCount}) => ({
    from: caller.node,
    to: callee.node,
    count: callCount,
  }));
}

/**
 * Places on an ellipse, clockwise from the top and by name, so that replicas of a service are neighbours.
 * @param {Call[]} calls @param {{width: number, height: number, margin: number}} size
 * @returns {Map<string, Place>}
 */
export function ring(calls, {width, height, margin}) {
  const names = [...new Set(calls.flatMap(({from, to}) => [from, to]))].sort();
  return new Map(
    names.map((name, index) => {
      const angle = (index / names.length) * 2 * Math.PI - Math.PI / 2;
      const label = shortened(name, LONGEST_LABEL);
      return [
        name,
        {
          name,
          label,
          width: 24 + 7.6 * label.length,
          x: width / 2 + Math.cos(angle) * (width / 2 - margin),
          y: height / 2 + Math.sin(angle) * (height / 2 - margin / 2),
        },
      ];
    }),
  );
}

/**
 * A line between boxes, bent to its right: calls in both directions are then two lines.
 * @param {Place} from @param {Place} to @returns {string} an SVG path
 */
export function curve(from, to) {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const middle = {x: (from.x + to.x) / 2 - dy * 0.12, y: (from.y + to.y) / 2 + dx * 0.12};
  /** Where the line leaves a box. @param {Place} box */
  const edge = box => {
    const [mx, my] = [middle.x - box.x, middle.y - box.y];
    const share = Math.min(
      (box.width / 2 + 3) / Math.max(1, Math.abs(mx)),
      (HEIGHT / 2 + 3) / Math.max(1, Math.abs(my)),
      0.9,
    );
    return `${round(box.x + mx * share)} ${round(box.y + my * share)}`;
  };
  return `M ${edge(from)} Q ${round(middle.x)} ${round(middle.y)} ${edge(to)}`;
}

/** @param {number} value */
const round = value => Math.round(value * 10) / 10;
