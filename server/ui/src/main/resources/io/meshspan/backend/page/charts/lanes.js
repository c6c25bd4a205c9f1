// @ts-check
// One lane for each node, link or proposal, with its states over time.
import {html} from 'lit';
import {shortened} from '../model/meshes.js';
import {byName, counted, groups} from '../model/sums.js';
import {band, framed, marginOf, timeOfDay} from './frame.js';
import {legend, markSymbol} from './legend.js';
import './mark-chart.js';
import {rank, severity, symbolsOf} from './symbols.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {'usual' | 'strong' | 'warning' | 'failure'} Tone
 * @typedef {object} Item a state for a time, or without `to` an event
 * @property {string} lane @property {number} from @property {number} [to]
 * @property {Tone} tone @property {string} state its name in the legend
 * @property {string} [glyph] its sign, if that must not depend on the chart's other states
 * @property {import('./legend.js').Symbol} [symbol] instead of its tone's @property {string} [legend] instead of its state
 * @property {string} href @property {string} [detail] for the tooltip
 * @property {string} [caption] written where it begins or changes
 * @property {string} [shortLane] written instead of a lane's long name
 */

const LANE = 32;
const MOST_LANES = 40;

/** The line of a label that is too long to stand before its lane. */
const LABEL_LINE = 14;

/** The mean width of a character in a label, in pixels. */
const CHARACTER = 6.6;

/** A long name of a link would be cut before its ends differ, so it becomes "server-1--2". @param {string} lane */
const labelOf = lane => (lane.length > 18 ? lane.replace(/^((.+-)[^-]+--)\2/, '$1') : lane);

/**
 * @param {string} label
 * @param {Item[]} items
 * @param {import('./frame.js').Frame} frame
 * @param {{keepsOrder?: boolean}} [options]
 */
export function lanes(label, items, frame, {keepsOrder} = {}) {
  if (items.length === 0) return null;
  const all = [...groups(items, item => item.lane)];
  if (!keepsOrder) all.sort(([a], [b]) => byName(a, b));
  const worst = (/** @type {Item[]} */ lane) => Math.max(...lane.map(severity));
  const shown = new Set(all.toSorted(([, a], [, b]) => worst(b) - worst(a)).slice(0, MOST_LANES));
  const drawn = all.filter(lane => shown.has(lane));
  const {symbolOf, entries} = symbolsOf(
    drawn.flatMap(([, some]) => some),
    frame.colour,
  );
  return html`<mark-chart
      .label=${label}
      .layout=${(/** @type {number} */ width) => layout(drawn, frame, width, symbolOf)}
    ></mark-chart>
    ${legend(
      entries.map(([symbol, name]) => [markSymbol(symbol), name]),
      all.length > drawn.length ? `${counted(all.length - drawn.length, 'quieter lane')} not shown` : '',
    )}`;
}

/**
 * @param {Array<[string, Item[]]>} all @param {import('./frame.js').Frame} frame @param {number} width
 * @param {(item: Item) => import('./legend.js').Symbol} symbolOf
 */
function layout(all, frame, width, symbolOf) {
  const labels = all.map(([name, items]) => items[0].shortLane ?? labelOf(name));
  // Cut labels may all read the same.
  const areAbove = labels.some(label => label.length * CHARACTER > marginOf(width) - 8);
  const pitch = LANE + (areAbove ? LABEL_LINE : 0);
  const {scene, x, left, right} = framed(frame, width, all.length * pitch);
  const names = (/** @type {Finding} */ finding, /** @type {string} */ lane) => finding.subjects.includes(lane);
  const ofAll = frame.findings.filter(
    finding =>
      (frame.highlighted || finding.about.some(({type}) => type === 'mesh')) &&
      !all.some(([lane]) => names(finding, lane)),
  );
  all.forEach(([name, items], row) => {
    const top = (row + 1) * pitch - LANE;
    const middle = top + 22;
    if (areAbove && row > 0) scene.lines.push({points: [0, right].map(at => [at, row * pitch + 0.5]), colour: 'line'});
    scene.texts.push(
      areAbove
        ? {x: 0, y: top - 5, width, text: shortened(labels[row], Math.floor(width / CHARACTER)), colour: 'ink'}
        : {x: 0, y: middle, width: left - 4, text: labels[row], colour: 'ink'},
    );
    const captions = [];
    for (const finding of frame.findings.filter(each => names(each, name) || ofAll.includes(each))) {
      const area = band(finding, x, top, LANE);
      scene.areas.push(area);
      if (row === 0 || names(finding, name))
        captions.push({
          x: area.x + 2,
          text: finding.title ?? finding.kind,
          colour: area.colour === 'error' ? 'error' : 'ink',
          isBold: true,
        });
    }
    // Of several states in one step, the worst counts.
    const drawn = [...groups(items, item => (item.to === undefined ? item : item.from)).values()].map(same =>
      same.reduce((a, b) => (rank(b) > rank(a) ? b : a)),
    );
    drawn
      .filter(item => item.caption)
      .sort((a, b) => b.from - a.from)
      .forEach((item, index, captioned) => {
        if (item.caption !== captioned[index + 1]?.caption)
          captions.push({x: x(item.from), text: item.caption ?? '', colour: 'muted', isBold: false});
      });
    scene.texts.push(...spaced(captions, right).map(caption => ({...caption, y: top + 8})));
    for (const item of drawn.sort((a, b) => rank(a) - rank(b))) {
      const {from, to, state, href, detail} = item;
      const symbol = symbolOf(item);
      const {height} = symbol;
      const box =
        to === undefined
          ? {x: x(from) - height / 2, width: height}
          : {x: x(from), width: Math.max(symbol.glyph ? 7 : 2, x(to) - x(from) - (x(to) - x(from) > 4 ? 1 : 0))};
      scene.marks.push({
        ...symbol,
        ...box,
        y: middle - height / 2,
        row,
        href,
        label: `${name}, ${timeOfDay(from)}: ${state}${detail ? `. ${detail}` : ''}`,
      });
    }
  });
  return scene;
}

/**
 * Moves a caption behind that of a finding; others that overlap are left out.
 * @template {{x: number, text: string, isBold: boolean}} T
 * @param {T[]} captions
 * @param {number} right
 */
function spaced(captions, right) {
  /** @type {T[]} */
  const kept = [];
  const length = (/** @type {T} */ caption) => (caption.isBold ? 7.2 : 6.4) * caption.text.length + 6;
  // Far left of its place, a caption would describe an earlier state.
  const near = captions.filter(caption => caption.isBold || caption.x + length(caption) < right + 60);
  for (const each of near.map(caption => ({...caption, x: Math.min(caption.x, right - length(caption))}))) {
    const overlaps = (/** @type {T} */ other) => each.x < other.x + length(other) && other.x < each.x + length(each);
    const finding = kept.find(overlaps);
    if (finding?.isBold && !each.isBold) each.x = finding.x + length(finding);
    if (!kept.some(overlaps) && each.x + length(each) <= right + 1) kept.push(each);
  }
  return kept;
}
