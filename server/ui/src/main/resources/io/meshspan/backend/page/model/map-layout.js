// @ts-check
// A layered drawing of calls, from left to right (Sugiyama, Tagawa and Toda, 1981). It depends only on names and on who
// calls whom, so new figures move nothing. Lengths are CSS pixels.
import {keepOrder, reduceCrossings} from './crossings.js';
import {layersOf} from './layers.js';
import {byName, sum} from './sums.js';

/**
 * @typedef {import('./crossings.js').Slot} Slot
 * @typedef {import('./layers.js').Edge} Edge
 * @typedef {object} Arrangement the part of a layout that is the same at any size
 * @property {Slot[][]} layers
 * @property {Map<string, {slots: Slot[], layer: number, isBack: boolean}>} routes from left to right, by `edgeKey`
 * @property {string[]} unconnected
 * @typedef {{x: number, y: number, width: number, height: number}} Box by its upper left corner
 */

const BOX_GAP = 14;
const LINE_GAP = 7;
const MARGIN = 16;
const [MIN_LAYER_GAP, MAX_LAYER_GAP] = [28, 150];

/** Edges that lead back run below the middle of a box, so that calls in both directions are two lines. */
const BACK_OFFSET = 11;
const ALIGNMENT_ROUNDS = 24;

/** Keys that begin with a bracket are those of gaps. @param {string} name */
const boxKey = name => `:${name}`;

/** @param {Edge} edge */
export const edgeKey = ({from, to}) => JSON.stringify([from, to]);

/**
 * @param {Array<{name: string, isEntry?: boolean}>} nodes
 * @param {Edge[]} edges
 * @param {Arrangement} [earlier] its order is kept, unless a new one has far fewer crossings
 * @returns {Arrangement}
 */
export function arrange(nodes, edges, earlier) {
  const between = edges
    .filter(({from, to}) => from !== to)
    .sort((a, b) => byName(a.from, b.from) || byName(a.to, b.to));
  const ends = new Set(between.flatMap(({from, to}) => [from, to]));
  const sorted = nodes.toSorted((a, b) => byName(a.name, b.name));
  const {layers, routes} = slotsOf(
    sorted.filter(({name}) => ends.has(name)),
    between,
  );
  const fewest = reduceCrossings(layers);
  if (earlier) {
    const fresh = placesOf(layers);
    if (keepOrder(layers, placesOf(earlier.layers)) > 1.5 * fewest + 3) keepOrder(layers, fresh);
  }
  const unconnected = sorted.map(node => node.name).filter(name => !ends.has(name));
  return {layers, routes, unconnected};
}

/** From 0 at the top of a layer to 1 at its bottom, by key. @param {Slot[][]} layers */
const placesOf = layers =>
  new Map(layers.flatMap(layer => layer.map(slot => [slot.key, (slot.rank + 0.5) / layer.length])));

/**
 * An edge has a slot in each layer that it passes. Edges to the same callee share those: they join into one line, which
 * still leads to only one box.
 * @param {Array<{name: string, isEntry?: boolean}>} nodes
 * @param {Edge[]} edges
 */
function slotsOf(nodes, edges) {
  const layerOf = layersOf(nodes, edges);
  /** @type {Slot[][]} */
  const layers = [];
  /** @type {Map<string, Slot>} */
  const byKey = new Map();
  /** @param {string} key @param {number} layer @param {boolean} isBox */
  const slotAt = (key, layer, isBox) => {
    const slot = byKey.get(key) ?? {key, isBox, left: [], right: [], rank: 0, y: 0};
    if (!byKey.has(key)) (layers[layer] ??= []).push(slot);
    byKey.set(key, slot);
    return slot;
  };
  for (const {name} of nodes) slotAt(boxKey(name), layerOf.get(name) ?? 0, true);
  /** @type {Arrangement['routes']} */
  const routes = new Map();
  for (const edge of edges) {
    const [from, to] = [layerOf.get(edge.from) ?? 0, layerOf.get(edge.to) ?? 0];
    const [isBack, first] = [to < from, Math.min(from, to)];
    const slots = Array.from({length: Math.abs(to - from) + 1}, (_, step) => {
      const layer = first + step;
      if (layer === from || layer === to) return slotAt(boxKey(layer === from ? edge.from : edge.to), layer, true);
      return slotAt(JSON.stringify([edge.to, layer - to]), layer, false);
    });
    slots.slice(1).forEach((slot, index) => {
      if (slot.left.includes(slots[index])) return;
      slot.left.push(slots[index]);
      slots[index].right.push(slot);
    });
    routes.set(edgeKey(edge), {slots, layer: first, isBack});
  }
  return {layers, routes};
}

/**
 * The distance of each slot from the top of its layer, if all are as close as they may be.
 * @param {Slot[]} layer
 * @param {number} boxHeight
 */
function packed(layer, boxHeight) {
  let y = 0;
  return layer.map((slot, index) => {
    const above = layer[index - 1];
    const gap = !above ? 0 : above.isBox || slot.isBox ? BOX_GAP : LINE_GAP;
    return (y += gap + ((Number(above?.isBox ?? true) + Number(slot.isBox)) * boxHeight) / 2);
  });
}

/**
 * Moves slots towards their neighbours, within little more than the height of the fullest layer.
 * @param {Slot[][]} layers
 * @param {number} boxHeight
 * @returns {number} the height
 */
function align(layers, boxHeight) {
  if (layers.length === 0) return 0;
  const offsets = layers.map(layer => packed(layer, boxHeight));
  const room = 1.15 * Math.max(...offsets.flat()) + boxHeight;
  const slack = offsets.map(some => room - some[some.length - 1]);
  layers.forEach((layer, index) => layer.forEach((slot, rank) => (slot.y = offsets[index][rank] + slack[index] / 2)));
  const indices = [...layers.keys()];
  for (let round = 0; round < ALIGNMENT_ROUNDS; round++) {
    for (const index of indices.reverse()) alignLayer(layers[index], offsets[index], slack[index]);
  }
  const slots = layers.flat();
  const top = Math.min(...slots.map(slot => slot.y)) - boxHeight / 2;
  for (const slot of slots) slot.y = Math.round(slot.y - top + MARGIN);
  return Math.max(...slots.map(slot => slot.y)) + boxHeight / 2 + MARGIN;
}

/**
 * The least-squares positions that keep order and distances: slots that would overlap are pooled into a block.
 * @param {Slot[]} layer
 * @param {number[]} offsets
 * @param {number} slack how far a slot may be below its offset
 */
function alignLayer(layer, offsets, slack) {
  /** @type {Array<{weight: number, shift: number, size: number}>} */
  const blocks = [];
  layer.forEach((slot, rank) => {
    const near = [...slot.left, ...slot.right];
    const pull = (/** @type {Slot} */ other) => (slot.isBox || other.isBox ? 1 : 4); // straightens long edges
    const weight = sum(near, pull);
    let block = {weight, shift: sum(near, other => pull(other) * other.y) / weight - offsets[rank], size: 1};
    for (let above = blocks.at(-1); above && above.shift > block.shift; above = blocks.at(-1)) {
      const total = above.weight + block.weight;
      const shift = (above.shift * above.weight + block.shift * block.weight) / total;
      block = {weight: total, shift, size: above.size + block.size};
      blocks.pop();
    }
    blocks.push(block);
  });
  blocks
    .flatMap(({shift, size}) => Array(size).fill(Math.min(slack, Math.max(0, shift))))
    .forEach((shift, rank) => (layer[rank].y = offsets[rank] + shift));
}

/** Many steep lines need more room to be told apart. @param {Slot[]} layer */
function gapAfter(layer) {
  const climb = sum(layer, slot => sum(slot.right, other => Math.abs(other.y - slot.y)));
  return Math.min(MAX_LAYER_GAP, MIN_LAYER_GAP + 0.5 * Math.sqrt(climb));
}

/**
 * Spreads the layers over a width, or over more if they need it. Nodes without edges are in rows below.
 * @param {Arrangement} arrangement
 * @param {{widthOf: (name: string) => number, boxHeight: number}} sizes of the boxes
 * @param {number} available
 */
export function place({layers, routes, unconnected}, {widthOf, boxHeight}, available) {
  const height = align(layers, boxHeight);
  const nameOf = (/** @type {Slot} */ slot) => slot.key.slice(1);
  const widths = layers.map(layer => Math.max(...layer.filter(slot => slot.isBox).map(slot => widthOf(nameOf(slot)))));
  const least = layers.slice(0, -1).map(gapAfter);
  const free = available - 2 * MARGIN - sum(widths, each => each);
  const stretch = Math.max(
    1,
    free /
      Math.max(
        1,
        sum(least, each => each),
      ),
  );
  const gaps = least.map(gap => Math.floor(Math.min(MAX_LAYER_GAP, gap * stretch)));
  const spare = free - sum(gaps, each => each);
  const lefts = [MARGIN + Math.max(0, Math.floor(spare / 2))];
  gaps.forEach((gap, index) => lefts.push(lefts[index] + widths[index] + gap));
  const width = available - Math.min(0, spare);
  /** From left to right, then from the top. @type {Map<string, Box>} */
  const boxes = new Map();
  layers.forEach((layer, index) => {
    for (const slot of layer.filter(each => each.isBox)) {
      boxes.set(nameOf(slot), {x: lefts[index], y: slot.y - boxHeight / 2, width: widths[index], height: boxHeight});
    }
  });
  const cell = Math.max(0, ...unconnected.map(widthOf));
  const perRow = Math.max(1, Math.floor((width - 2 * MARGIN + BOX_GAP) / (cell + BOX_GAP)));
  unconnected.forEach((name, index) => {
    const y = height + MARGIN + Math.floor(index / perRow) * (boxHeight + MARGIN);
    boxes.set(name, {x: MARGIN + (index % perRow) * (cell + BOX_GAP), y, width: cell, height: boxHeight});
  });

  /** The line of an edge, from caller to callee, as x and y. Each pair of points is a gap between two layers. @param {Edge} edge */
  const pointsOf = edge => {
    const route = routes.get(edgeKey(edge));
    if (!route) return [];
    const points = route.slots.flatMap((slot, step) => {
      const [layer, y] = [route.layer + step, slot.y + (route.isBack && slot.isBox ? BACK_OFFSET : 0)];
      return [lefts[layer], lefts[layer] + widths[layer]].map(x => [x, y]);
    });
    return route.isBack ? points.slice(1, -1).reverse() : points.slice(1, -1);
  };
  return {
    width,
    height: Math.max(height, ...[...boxes.values()].map(box => box.y + boxHeight + MARGIN)),
    boxes,
    pointsOf,
    pathOf: (/** @type {Edge} */ edge) => curve(pointsOf(edge)),
  };
}

/** @param {number[][]} points pairs that are joined by a curve, with a straight line to the next pair @returns {string} an SVG path */
const curve = points =>
  points
    .map(([x, y], index) => {
      if (index % 2 === 0) return `${index === 0 ? 'M' : 'L'}${x} ${y}`;
      const [fromX, fromY] = points[index - 1];
      const end = index === points.length - 1 ? x - 7 * Math.sign(x - fromX) : x; // the arrow's head is level
      return `C${(fromX + end) / 2} ${fromY} ${(fromX + end) / 2} ${y} ${end} ${y}`;
    })
    .join('');
