// @ts-check
// The color of a node, a group or any other series. A name keeps it in all charts and traces of a tab,
// unless another name in the same chart has it too.
import {byName} from './sums.js';

/** Their names in tokens.css. None is red or amber, which are for states. */
export const SERIES_COLORS = Object.freeze([0, 1, 2, 3, 4, 5].map(number => `series-${number}`));

/** More series than colors differ in their dashes. */
const DASHES = [[], [6, 3]];
export const MOST_SERIES = SERIES_COLORS.length * DASHES.length;

/** The style that each name had first. @type {Map<string, number>} */
const remembered = new Map();

/** Numbered names, such as node-1 to node-6, never compete for a color. @param {string} name */
function preferred(name) {
  const [, stem, number] = /** @type {string[]} */ (/^(.*?)(\d{0,6})(?:@.*)?$/s.exec(name));
  return [...stem].reduce((hash, letter) => (31 * hash + letter.charCodeAt(0)) % 1009, 0) + Number(number);
}

/**
 * In the order of the names. Two share a style only if there are more names than styles.
 * @param {Iterable<string>} names @param {boolean} [hasDashes] @returns {Map<string, {colour: string, dash: number[]}>}
 */
export function stylesOf(names, hasDashes = true) {
  const all = [...new Set(names)].sort(byName);
  const colors = SERIES_COLORS.length;
  /** @type {Map<string, number>} */
  const chosen = new Map();
  const taken = new Set();
  const styles = [...Array(hasDashes ? MOST_SERIES : colors).keys()];
  /** @param {string} name @param {number} style */
  const choose = (name, style) => {
    taken.add(style);
    chosen.set(name, style);
    if (!remembered.has(name)) remembered.set(name, style);
  };
  const usual = (/** @type {string} */ name) => (remembered.get(name) ?? preferred(name) % colors) % styles.length;
  for (const name of all.toSorted((a, b) => Number(remembered.has(b)) - Number(remembered.has(a))))
    if (!taken.has(usual(name))) choose(name, usual(name));
  for (const name of all) if (!chosen.has(name)) choose(name, styles.find(each => !taken.has(each)) ?? usual(name));
  const styleOf = (style = 0) => ({colour: SERIES_COLORS[style % colors], dash: DASHES[Math.floor(style / colors)]});
  return new Map(all.map(name => [name, styleOf(chosen.get(name))]));
}
