// @ts-check
// The symbols of the states in a chart of lanes. States differ in shape or sign, not only in color.
import {byName, groups} from '../model/sums.js';

/**
 * @typedef {import('./lanes.js').Item} Item
 * @typedef {import('./legend.js').Symbol} Symbol
 */

const TONES = ['usual', 'strong', 'warning', 'failure'];

/** @type {Readonly<Record<string, string>>} */
export const GLYPHS = Object.freeze({warning: '!', failure: '×'});

/** Usual states are too thin for a letter. Any further ones share the last shape, and its entry in the legend. */
const USUAL_SHAPES = [
  {height: 7, alpha: 0.5, isHollow: false},
  {height: 7, alpha: 1, isHollow: true},
  {height: 3, alpha: 1, isHollow: false},
];

/** @param {Item} item */
export const severity = item => TONES.indexOf(item.tone);

/** The order of drawing: events above states, and the worst on top. @param {Item} item */
export const rank = item => severity(item) + (item.to === undefined ? TONES.length : 0);

/**
 * Of each tone, the state of most lanes has the tone's sign, and each other a letter of its name.
 * @param {Item[]} items @param {string} colour of states that are no problem
 * @returns {{symbolOf: (item: Item) => Symbol, entries: Array<[Symbol, string]>}}
 */
export function symbolsOf(items, colour) {
  /** @type {Map<string, Symbol>} */
  const symbols = new Map();
  const keyOf = (/** @type {Item} */ item) => `${rank(item)} ${item.legend ?? item.state}`;
  const lanes = (/** @type {Item[]} */ same) => new Set(same.map(item => item.lane)).size;
  const states = [...groups(items, keyOf).values()]
    .sort((a, b) => rank(a[0]) - rank(b[0]) || lanes(b) - lanes(a) || byName(a[0].state, b[0].state))
    .map(([item]) => item);
  /** @type {Set<string | undefined>} */
  const letters = new Set();
  for (const sameTone of groups(
    states.filter(item => !item.symbol),
    rank,
  ).values()) {
    sameTone.forEach((item, index) => {
      const {tone, state} = item;
      const isRound = item.to === undefined;
      if (tone === 'usual') {
        symbols.set(keyOf(item), {...USUAL_SHAPES[Math.min(index, USUAL_SHAPES.length - 1)], colour, isRound});
        return;
      }
      const glyph = item.glyph ?? (index === 0 ? GLYPHS[tone] : lettersOf(state).find(each => !letters.has(each)));
      letters.add(glyph);
      const ofTone = {warning: 'notice-line', failure: 'error', strong: isRound ? 'ink' : colour}[tone];
      symbols.set(keyOf(item), {height: 14, alpha: 1, isHollow: false, colour: ofTone, isRound, glyph});
    });
  }
  const symbolOf = (/** @type {Item} */ item) => item.symbol ?? /** @type {Symbol} */ (symbols.get(keyOf(item)));
  const alike = [...groups(states, item => JSON.stringify(symbolOf(item))).values()];
  return {
    symbolOf,
    entries: alike.map(same => [symbolOf(same[0]), same.map(item => item.legend ?? item.state).join(', ')]),
  };
}

/** The initials first. @param {string} state */
const lettersOf = state =>
  [...(state.match(/\b\w/g) ?? []), ...(state.match(/\w/g) ?? [])].map(each => each.toUpperCase());
