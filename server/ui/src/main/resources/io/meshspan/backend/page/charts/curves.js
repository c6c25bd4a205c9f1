// @ts-check
// Values over time: a curve for each series, or columns.
import {html} from 'lit';
import {shortened} from '../model/meshes.js';
import {isHint} from '../model/incidents.js';
import {MOST_SERIES, stylesOf} from '../model/series-colors.js';
import {byName, counted, figure, groups, last} from '../model/sums.js';
import {ticks} from '../model/time.js';
import {band, framed, timeOfDay} from './frame.js';
import {legend, lineSymbol} from './legend.js';
import './mark-chart.js';

/**
 * @typedef {{series: string, at: number, value: number | undefined, href: string, detail?: string}} Point left out
 *   without a value
 * @typedef {object} Options
 * @property {(value: number) => string} [format] @property {boolean} [asColumns]
 * @property {boolean} [asSteps] a value holds until the next one
 * @property {boolean} [fitsRange] the scale need not start at 0
 * @property {number} [limit] a value that the scale reaches, drawn as a dashed line
 * @property {number} [height] in pixels, without the axis
 */

const HEIGHT = 130;
const TOP = 20;
const TICK_DISTANCE = 32;

/** More dots would fill the gaps of a dashed curve. */
const MOST_DOTS = 40;

/** The crosshair takes a value that is up to this many pixels beyond the end of its curve. */
const REACH = 8;

/** @param {string} label @param {Point[]} all @param {import('./frame.js').Frame} frame @param {Options} [options] */
export function curves(label, all, frame, options = {}) {
  const points = /** @type {Array<Point & {value: number}>} */ (all.filter(point => Number.isFinite(point.value))).sort(
    (a, b) => a.at - b.at,
  );
  if (points.length === 0) return null;
  const found = [...groups(points, point => point.series)];
  const highest = (/** @type {typeof points} */ some) => Math.max(...some.map(point => point.value));
  const faulty =
    frame.highlighted ?? frame.findings.flatMap(each => (each.until === null && !isHint(each) ? each.subjects : []));
  const isHighlighted = (/** @type {string} */ name) => Number(faulty.includes(name));
  const series = found
    .sort(([a, ofA], [b, ofB]) => isHighlighted(b) - isHighlighted(a) || highest(ofB) - highest(ofA))
    .slice(0, MOST_SERIES)
    .sort(([a], [b]) => byName(a, b));
  const named = stylesOf(series.map(([name]) => name));
  const styles = series.map(([name]) => ({
    colour: isHighlighted(name) ? 'error' : frame.colour,
    dash: [],
    ...(series.length > 1 && named.get(name)),
    width: isHighlighted(name) ? 2.5 : 1.5,
  }));
  // Among several, a faulty series keeps its color, and its name turns red.
  const entry = (/** @type {string} */ name) => (isHighlighted(name) ? html`<b class="error">${name}</b>` : name);
  return html`<mark-chart
      .label=${label}
      .layout=${(/** @type {number} */ width) => layout(series, frame, width, options, styles)}
    ></mark-chart>
    ${series.length === 1
      ? ''
      : legend(
          series.map(([name], row) => [lineSymbol(styles[row]), entry(name)]),
          found.length > series.length ? `${counted(found.length - series.length, 'lower curve')} not shown` : '',
        )}`;
}

/**
 * @param {Array<[string, Array<Point & {value: number}>]>} series
 * @param {import('./frame.js').Frame} frame
 * @param {number} width
 * @param {Options} options @param {Array<{colour: string, dash: number[], width: number}>} styles
 */
function layout(
  series,
  frame,
  width,
  {format = figure, fitsRange, asColumns, asSteps, limit, height = HEIGHT},
  styles,
) {
  const {scene, x, left, right} = framed(frame, width, height);
  const points = series.flatMap(([, some]) => some);
  const peak = points.reduce((a, b) => (b.value > a.value ? b : a));
  const low = points.reduce((least, point) => Math.min(least, point.value), fitsRange ? peak.value : 0);
  const top = Math.max(peak.value, limit ?? -Infinity);
  const high = top > low ? top : low + 1;
  const y = (/** @type {number} */ value) => height - 4 - ((value - low) / (high - low)) * (height - 4 - TOP);
  scene.areas.push(...frame.findings.map(finding => band(finding, x, 0, height)));
  const areWhole = points.every(point => Number.isInteger(point.value));
  for (const value of ticks(low, high, Math.round(height / TICK_DISTANCE)).filter(
    tick => !areWhole || Number.isInteger(tick),
  )) {
    scene.lines.push({
      points: [
        [left, y(value)],
        [right, y(value)],
      ],
      colour: 'line',
    });
    scene.texts.push({
      x: left - 8,
      y: y(value),
      width: left - 8,
      text: value === 0 ? '0' : format(value),
      colour: 'muted',
      align: 'right',
    });
  }
  if (limit !== undefined) {
    scene.lines.push({points: [left, right].map(at => [at, y(limit)]), colour: 'muted', dash: [4, 4]});
    scene.texts.push({x: right, y: y(limit) - 8, text: 'limit', colour: 'muted', align: 'right'});
  }
  series.forEach(([name, some], row) => {
    const {colour} = styles[row];
    const runs = unbroken(some);
    const isolated = new Set(runs.filter(run => run.length === 1).map(([point]) => point.at));
    if (!asColumns)
      scene.lines.push(
        ...runs.map(run => ({
          points: run.flatMap((point, index) =>
            run.slice(asSteps && index > 0 ? index - 1 : index, index + 1).map(({value}) => [x(point.at), y(value)]),
          ),
          ...styles[row],
        })),
      );
    const thickness = Math.max(1.5, Math.min(10, (x(some[some.length - 1].at) - x(some[0].at)) / some.length / 2));
    scene.marks.push(
      ...some.map(({at, value, href, detail}) => ({
        ...(asColumns
          ? {x: x(at) - thickness / 2, y: y(value) - 1, width: thickness, height: y(low) - y(value) + 1}
          : {x: x(at) - 1.5, y: y(value) - 1.5, width: 3, height: 3, isRound: true}),
        row,
        colour,
        alpha: asColumns || some.length < MOST_DOTS || isolated.has(at) ? 1 : 0,
        href,
        label: `${name}, ${timeOfDay(at)}: ${format(value)}${detail ? `. ${detail}` : ''}`,
      })),
    );
  });
  const reach = (REACH * (frame.to - frame.from)) / (right - left);
  const parts = series.map(([, some]) => (asColumns ? some.map(point => [point]) : unbroken(some)));
  scene.valuesAt = time =>
    series.flatMap(([name], row) => {
      const near = parts[row].filter(run => run[0].at - reach <= time && time <= last(run).at + reach).flat();
      if (near.length === 0) return [];
      const held = asSteps ? near.findLast(point => point.at <= time) : undefined;
      const {value} = held ?? near.reduce((a, b) => (Math.abs(b.at - time) < Math.abs(a.at - time) ? b : a));
      return {name: series.length > 1 ? shortened(name, 24) : '', colour: styles[row].colour, text: format(value)};
    });
  if (series.length > 1 && !fitsRange && peak.value > 0 && (frame.highlighted?.includes(peak.series) ?? true)) {
    scene.texts.push({
      x: x(peak.at),
      y: TOP - 11,
      text: `${shortened(peak.series, 24)}: ${format(peak.value)}`,
      colour: 'ink',
      isBold: true,
      align: x(peak.at) > width / 2 ? 'right' : 'left',
    });
  }
  return scene;
}

/**
 * Splits a curve where it has no values for much longer than usual.
 * @template {{at: number}} T
 * @param {T[]} points
 * @returns {T[][]}
 */
function unbroken(points) {
  const gaps = points.slice(1).map((point, index) => point.at - points[index].at);
  const limit = 4 * (gaps.toSorted((a, b) => a - b)[Math.floor(gaps.length * 0.75)] ?? 0);
  let run = 0;
  return [
    ...groups(
      points.map((point, index) => ({point, run: (run += Number(gaps[index - 1] > limit))})),
      each => each.run,
    ).values(),
  ].map(some => some.map(each => each.point));
}
