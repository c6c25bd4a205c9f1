// @ts-check
// The first step of the layered map: each node gets a layer, so that calls lead from lower layers to higher ones.
import {groups} from './sums.js';

/** @typedef {{from: string, to: string}} Edge */

/**
 * Layers by the longest path from a node that nothing calls. Of a cycle, the edge that leads back towards the entry
 * points is reversed: it is the only kind whose callee is in a lower layer than its caller.
 * @param {Array<{name: string, isEntry?: boolean}>} nodes
 * @param {Edge[]} edges between different nodes; their order decides between equal choices
 * @returns {Map<string, number>}
 */
export function layersOf(nodes, edges) {
  const depths = depthsOf(nodes, edges);
  const advance = (/** @type {Edge} */ {from, to}) => (depths.get(to) ?? 0) - (depths.get(from) ?? 0);
  /** @type {Edge[]} */
  const acyclic = [];
  /** @type {Map<string, string[]>} */
  const successors = new Map(nodes.map(({name}) => [name, []]));
  for (const edge of edges.toSorted((a, b) => advance(b) - advance(a))) {
    const closesCycle = distances([edge.to], name => successors.get(name) ?? []).has(edge.from);
    const {from, to} = closesCycle ? {from: edge.to, to: edge.from} : edge;
    successors.get(from)?.push(to);
    acyclic.push({from, to});
  }
  const incoming = groups(acyclic, edge => edge.to);
  /** @type {Map<string, number>} */
  const layers = new Map();
  /** @param {string} name @returns {number} */
  const layerOf = name => {
    const layer = layers.get(name) ?? Math.max(0, ...(incoming.get(name) ?? []).map(({from}) => layerOf(from) + 1));
    layers.set(name, layer);
    return layer;
  };
  for (const {name} of nodes) layerOf(name);
  return layers;
}

/**
 * The fewest calls from an entry point, or from a node that nothing calls.
 * @param {Array<{name: string, isEntry?: boolean}>} nodes
 * @param {Edge[]} edges
 */
function depthsOf(nodes, edges) {
  const called = new Set(edges.map(edge => edge.to));
  const starts = nodes.filter(({name, isEntry}) => isEntry || !called.has(name)).map(node => node.name);
  return distances(starts, neighbours(edges, 'from', 'to'));
}

/**
 * @param {Edge[]} edges
 * @param {keyof Edge} near
 * @param {keyof Edge} far
 * @returns {(name: string) => string[]} the far ends of the edges whose near end has a name
 */
export function neighbours(edges, near, far) {
  const byEnd = groups(edges, edge => edge[near]);
  return name => (byEnd.get(name) ?? []).map(edge => edge[far]);
}

/**
 * A breadth-first search.
 * @param {string[]} starts
 * @param {(name: string) => string[]} next
 * @returns {Map<string, number>} the steps to each node that it reaches
 */
export function distances(starts, next) {
  const found = new Map(starts.map(name => [name, 0]));
  for (const [name, steps] of found) {
    for (const other of next(name)) if (!found.has(other)) found.set(other, steps + 1);
  }
  return found;
}
