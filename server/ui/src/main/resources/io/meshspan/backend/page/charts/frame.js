// @ts-check
// The time axis that the charts of a view share, so that what is above each other happened at the same time.
import {epochNanos} from '../model/sums.js';
import {clockTicks, shortTime} from '../model/time.js';

/**
 * @typedef {object} Frame times are epoch milliseconds
 * @property {number} from @property {number} to
 * @property {number} readFrom the time before which there were too many spans to read
 * @property {number} [maxSilence] a last span that is older does not describe the end
 * @property {string} colour of data without a state
 * @property {import('../model/incidents.js').Finding[]} findings
 * @property {string[]} [highlighted] in the chart of one finding: the curves that stand out from the others
 */

const AXIS = 20;
const NARROW = 560;
const BANDS = Object.freeze({critical: 'error', warning: 'notice-line', info: 'muted'});

/** With the date, unless it is today. @param {number} time */
export const timeOfDay = time => shortTime(epochNanos(time));

/** Only the time whose spans were read. @param {Frame} frame @returns {Frame} */
export const narrowed = frame => ({
  ...frame,
  from: Math.max(frame.from, frame.readFrom),
  findings: frame.findings.filter(({until}) => until === null || Date.parse(until) > frame.readFrom),
});

/** The room for labels, left of a chart. @param {number} width */
export const marginOf = width => (width < NARROW ? 76 : 132);

/** An empty chart with its axis. @param {Frame} frame @param {number} width @param {number} height without the axis */
export function framed({from, to, readFrom}, width, height) {
  const [left, right] = [marginOf(width), width - (width < NARROW ? 6 : 16)];
  /** @param {number} time */
  const x = time => left + Math.min(1, Math.max(0, (time - from) / Math.max(1, to - from))) * (right - left);
  /** @type {import('./scene.js').Scene} */
  const scene = {
    height: height + AXIS,
    areas: [],
    lines: [],
    marks: [],
    texts: [],
    timeAt: at => from + Math.min(1, Math.max(0, (at - left) / (right - left))) * (to - from),
    xAt: time => (time >= from && time <= to ? x(time) : undefined),
  };
  for (const {time, label} of clockTicks({start: epochNanos(from), end: epochNanos(to)}, (right - left) / 90)) {
    const at = Math.round(x(Number(time) / 1e6)) + 0.5;
    scene.lines.push({
      points: [
        [at, 0],
        [at, height + 3],
      ],
      colour: 'line',
    });
    scene.texts.push({x: Math.min(at, width - 30), y: height + 12, text: label, colour: 'muted', align: 'center'});
  }
  if (readFrom > from) {
    scene.areas.push({x: left, y: 0, width: x(readFrom) - left, height, colour: 'raised'});
    scene.texts.push({
      x: left + 6,
      y: height / 2,
      width: x(readFrom) - left - 10,
      text: 'Not loaded: too many spans. Drag to select a time.',
      colour: 'muted',
    });
  }
  return {scene, x, left, right};
}

/**
 * Shades the time of a finding.
 * @param {import('../model/incidents.js').Finding} finding
 * @param {(time: number) => number} x
 * @param {number} y
 * @param {number} height
 */
export function band({since, until, severity = 'critical'}, x, y, height) {
  const [from, to] = [x(Date.parse(since)), x(until === null ? Infinity : Date.parse(until))];
  return {
    x: from,
    y,
    width: Math.max(2, to - from),
    height,
    colour: BANDS[severity],
    alpha: severity === 'warning' ? 0.16 : 0.1,
  };
}
