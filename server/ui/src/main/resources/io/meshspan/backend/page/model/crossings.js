// @ts-check
// The second step of the layered map: an order within each layer in which few edges cross.
import {sum} from './sums.js';

/**
 * @typedef {object} Slot a place in a layer: a node's box, or a gap through which long edges pass
 * @property {string} key
 * @property {boolean} isBox
 * @property {Slot[]} left its neighbours in the layer before
 * @property {Slot[]} right its neighbours in the next layer
 * @property {number} rank its position in the layer, from the top
 * @property {number} y of its middle, in pixels
 */

const SWEEPS = 24;

/** Bounds the time for tangled graphs: pairs of slots compared, in all sweeps but the first two. */
const MOST_COMPARISONS = 1_000_000;

/**
 * Sorts each layer by the mean rank of its neighbours, back and forth, sifts each slot, and keeps the best order.
 * @param {Slot[][]} layers sorted in place
 * @returns {number} the crossings that remain
 */
export function reduceCrossings(layers) {
  layers.forEach(renumber);
  let best = {order: layers.map(layer => [...layer]), count: crossings(layers)};
  const sweeps = Math.min(SWEEPS, 2 + MOST_COMPARISONS / sum(layers, layer => layer.length ** 2));
  for (let sweep = 0; sweep < sweeps && best.count > 0; sweep++) {
    const side = sweep % 2 === 0 ? 'left' : 'right';
    for (const layer of side === 'left' ? layers : layers.toReversed()) {
      sortBy(layer, slot => meanRank(slot[side]) ?? NaN);
    }
    for (const layer of layers) for (const slot of [...layer]) sift(layer, slot, sweep % 4 < 2);
    const count = crossings(layers);
    if (count < best.count) best = {order: layers.map(layer => [...layer]), count};
  }
  best.order.forEach((order, index) => renumber((layers[index] = order)));
  return best.count;
}

/**
 * Restores the order of an earlier layout. New slots go where they cross the fewest edges.
 * @param {Slot[][]} layers sorted in place
 * @param {Map<string, number>} earlier the places of slots, by key; lower ones come first
 * @returns {number} the crossings of that order
 */
export function keepOrder(layers, earlier) {
  for (const layer of layers) sortBy(layer, slot => earlier.get(slot.key) ?? NaN);
  for (const layer of layers) for (const slot of layer.filter(each => !earlier.has(each.key))) sift(layer, slot, true);
  return crossings(layers);
}

/** @param {Slot[]} layer */
function renumber(layer) {
  layer.forEach((slot, rank) => (slot.rank = rank));
}

/** @param {Slot[]} slots */
const meanRank = slots => (slots.length === 0 ? undefined : sum(slots, slot => slot.rank) / slots.length);

/** Slots whose value is NaN keep their positions. @param {Slot[]} layer @param {(slot: Slot) => number} valueOf */
function sortBy(layer, valueOf) {
  const values = layer.map(slot => ({slot, value: valueOf(slot)}));
  const sorted = values.filter(({value}) => !Number.isNaN(value)).sort((a, b) => a.value - b.value);
  let next = 0;
  values.forEach(({slot, value}, index) => (layer[index] = Number.isNaN(value) ? slot : sorted[next++].slot));
  renumber(layer);
}

/**
 * Moves a slot to where its edges cross the fewest others.
 * @param {Slot[]} layer
 * @param {Slot} slot
 * @param {boolean} prefersLow among equally good places; changing this gets a search out of ties
 */
function sift(layer, slot, prefersLow) {
  layer.splice(slot.rank, 1);
  let [cost, least, place] = [0, 0, 0];
  layer.forEach((other, index) => {
    cost += crossingsOf(other, slot) - crossingsOf(slot, other);
    if (cost < least || (prefersLow && cost === least)) [least, place] = [cost, index + 1];
  });
  layer.splice(place, 0, slot);
  renumber(layer);
}

/** Between the edges of two slots of a layer. @param {Slot} upper @param {Slot} lower */
const crossingsOf = (upper, lower) => inversions(upper.left, lower.left) + inversions(upper.right, lower.right);

/** @param {Slot[]} ofUpper @param {Slot[]} ofLower */
function inversions(ofUpper, ofLower) {
  let count = 0;
  for (const one of ofUpper) for (const other of ofLower) if (one.rank > other.rank) count++;
  return count;
}

/** @param {Slot[][]} layers */
function crossings(layers) {
  let count = 0;
  for (const layer of layers) {
    for (let lower = 1; lower < layer.length; lower++) {
      for (let upper = 0; upper < lower; upper++) count += inversions(layer[upper].right, layer[lower].right);
    }
  }
  return count;
}
