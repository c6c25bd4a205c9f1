// @ts-check
// The row of figures with which the view of a family answers its first question.
import {html} from 'lit';
import {timeOfDay} from '../charts/frame.js';
import {isOpenAt, outvotedIn} from '../model/protocols.js';
import {byName, groups, last} from '../model/sums.js';
import {stats} from '../parts/stats.js';

const MOST_NAMES = 3;

/** The end of the time range, or the present. @param {import('../charts/frame.js').Frame} frame */
export const endOf = frame => Math.min(frame.to, Date.now());

/**
 * @param {string | string[]} sources those that limit its time
 * @param {Array<{at: number}>} evidence what figures of the present rest on. If it is old, the row says so
 * @param {(frame: import('../charts/frame.js').Frame) => Parameters<typeof stats>[0]} figuresOf
 * @returns {import('./panel-page.js').Panel}
 */
export const keyFigures = (sources, evidence, figuresOf) => ({
  title: 'Key figures',
  source: [sources].flat()[0],
  sources: [sources].flat(),
  isSummary: true,
  isBare: true,
  draw(frame) {
    const figures = figuresOf(frame).filter(Boolean);
    const newest = newestOf(evidence);
    const isStale = evidence.length > 0 && endOf(frame) - newest > (frame.maxSilence ?? Infinity);
    return (
      figures.length > 0 &&
      html`${stats(figures)}
      ${isStale ? html`<p class="muted small">As of the last span, at ${timeOfDay(newest)}</p>` : ''}
      ${frame.readFrom > 0 && frame.readFrom <= frame.from
        ? html`<p class="muted small">
            Reports before ${timeOfDay(frame.readFrom)} were not read: there are too many.
          </p>`
        : ''}`
    );
  },
});

/** @param {Array<{at: number}>} items */
export const newestOf = items => items.reduce((newest, item) => Math.max(newest, item.at), 0);

/** The last item with each key. @template T @param {T[]} items @param {(item: T) => unknown} keyOf */
export const latestBy = (items, keyOf) => [...groups(items, keyOf).values()].map(last);

/** For example "a, b, c and 2 more". @param {string[]} names */
export function listed(names) {
  const all = [...new Set(names)].sort(byName);
  return all.slice(0, MOST_NAMES).join(', ') + (all.length > MOST_NAMES ? ` and ${all.length - MOST_NAMES} more` : '');
}

/**
 * Names those that have a problem.
 * @param {string} label @param {string[]} names @param {'warn' | 'bad'} tone @param {string} [note]
 * @returns {import('../parts/stats.js').Stat}
 */
export const culprits = (label, names, tone, note) =>
  names.length > 0 ? {label, value: listed(names), tone, note} : {label, value: 'none'};

/** A figure for each invariant that is violated at the end. @param {import('../charts/frame.js').Frame} frame */
export const violations = frame =>
  frame.findings
    .filter(finding => isOpenAt(finding, endOf(frame)) && outvotedIn(finding).length > 0)
    .map(finding =>
      culprits(
        finding.title,
        outvotedIn(finding).map(claim => claim.node),
        'bad',
        'not in the majority',
      ),
    );
