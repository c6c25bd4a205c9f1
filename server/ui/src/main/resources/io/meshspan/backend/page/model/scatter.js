// @ts-check
// The layout of the scatter plot: start against duration, on a logarithmic scale.

/**
 * @typedef {import('./summaries.js').Summary} Summary
 * @typedef {{trace: Summary, x: number, y: number, radius: number}} Point
 * @typedef {{x0: number, y0: number, x1: number, y1: number}} Drag pixels
 */

const EDGE = Object.freeze({left: 68, right: 14, top: 12, bottom: 24});

/**
 * @param {Summary[]} traces
 * @param {{start: bigint, end: bigint}} range epoch nanoseconds
 * @param {{width: number, height: number}} size pixels
 */
export function plot(traces, range, size) {
  const [low, high] = decades(traces);
  const area = {
    x: EDGE.left, y: EDGE.top,
    width: Math.max(1, size.width - EDGE.left - EDGE.right),
    height: Math.max(1, size.height - EDGE.top - EDGE.bottom),
  };
  const nanos = Math.max(1, Number(range.end - range.start));
  const scale = {
    /** @param {bigint} time */
    x: time => area.x + (Number(time - range.start) / nanos) * area.width,
    /** @param {number} duration */
    y: duration => area.y + area.height * (1 - (log(duration) - low) / (high - low)),
    /** @param {number} x */
    time: x => range.start + BigInt(Math.round(clamp((x - area.x) / area.width) * nanos)),
    /** @param {number} y */
    duration: y => 10 ** (low + clamp(1 - (y - area.y) / area.height) * (high - low)),
  };
  const points = traces.map(trace => ({
    trace,
    x: scale.x(trace.start),
    y: scale.y(trace.duration),
    radius: Math.min(11, 3 + Math.sqrt(trace.spanCount) * 0.55),
  }));
  return {area, scale, points, low, high};
}

/** @param {number} nanos */
const log = nanos => Math.log10(Math.max(1, nanos));
/** @param {number} share */
const clamp = share => Math.min(1, Math.max(0, share));

/** The powers of ten between which the durations are. @param {Summary[]} traces */
function decades(traces) {
  if (traces.length === 0) return [5, 9];
  const logs = traces.map(({duration}) => log(duration));
  const low = Math.floor(Math.min(...logs));
  return [low, Math.max(low + 1, Math.ceil(Math.max(...logs)))];
}

/** The topmost point at a position. @param {Point[]} points @param {number} x @param {number} y */
export const hit = (points, x, y) =>
  points.findLast(point => Math.hypot(point.x - x, point.y - y) <= Math.max(7, point.radius + 2));

/** The times and durations in a rectangle. @param {ReturnType<plot>['scale']} scale @param {Drag} box */
export function selection(scale, box) {
  const [left, right] = [Math.min(box.x0, box.x1), Math.max(box.x0, box.x1)];
  const [top, bottom] = [Math.min(box.y0, box.y1), Math.max(box.y0, box.y1)];
  return {
    start: scale.time(left), end: scale.time(right),
    shortest: Math.floor(scale.duration(bottom)), longest: Math.ceil(scale.duration(top)),
  };
}
