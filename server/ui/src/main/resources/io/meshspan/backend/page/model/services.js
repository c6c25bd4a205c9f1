// @ts-check
// Services and dependencies: their figures as text, their addresses, and the part of a large map that is drawn.
import {distances, neighbours} from './layers.js';
import {tracePath} from './route.js';
import {byName, counted, figure, groups, sum} from './sums.js';
import {duration} from './time.js';

/**
 * @typedef {object} Figures of requests or calls. Those between nodes have only a count.
 * @property {number} count
 * @property {number} [rate] per second
 * @property {number} [errors]
 * @property {number} [errorShare] 0 to 1
 * @property {string} [p50Nano]
 * @property {string} [p95Nano]
 * @property {string} [slowTrace]
 * @property {string} [failedTrace]
 * @typedef {'service' | 'database' | 'queue' | 'server' | 'node'} Type
 * @typedef {Figures & {name: string, mesh?: string, type: Type, isEntry?: boolean, replicas?: number, trend?: Record<string, number[]>}} Node
 * @typedef {import('./meshes.js').Located} Located
 * @typedef {Figures & import('./layers.js').Edge} Call
 * @typedef {{nodes: Node[], edges: Call[]}} Graph
 * @typedef {import('./time-range.js').TimeRange & {mesh: string}} Scope
 */

/** @type {Readonly<Record<Type, string>>} */
export const TYPES = Object.freeze({
  service: 'Service',
  database: 'Database',
  queue: 'Queue',
  server: 'Server without spans',
  node: 'Node',
});

/** More cannot be read, and their layout would stall the page. */
export const [MOST_NODES, MOST_EDGES] = [100, 400];

/** The calls, in each direction, that a focus reaches. */
const REACH = 2;

/** Most systems have a few errors at all times. @param {Figures} figures */
export const isFailing = ({errorShare = 0}) => errorShare >= 0.01;

/** @param {number} value */
const rough = value => figure(value < 10 ? value.toPrecision(2) : Math.round(value));

/** For example 12/s or 3.5/min. @param {number} perSecond */
export function rateText(perSecond) {
  if (perSecond === 0 || perSecond >= 0.1) return `${rough(perSecond)}/s`;
  return perSecond * 60 >= 0.1 ? `${rough(perSecond * 60)}/min` : `${rough(perSecond * 3600)}/h`;
}

/** Only none is 0 %, and only all are 100 %. @param {number} share */
export function shareText(share) {
  if (share > 0 && share < 0.001) return '<0.1\u202f%';
  return share < 1 && share >= 0.995 ? '>99\u202f%' : `${rough(100 * share)}\u202f%`;
}

/** @param {Figures} figures @param {'p50Nano' | 'p95Nano'} [quantile] */
export const latencyText = (figures, quantile = 'p95Nano') =>
  figures.count > 0 ? duration(Number(figures[quantile])) : '–';

/** @param {Figures} figures */
export const figuresText = figures =>
  figures.rate === undefined
    ? counted(figures.count, 'call')
    : `${rateText(figures.rate)}, ${shareText(figures.errorShare ?? 0)} errors, p95 ${latencyText(figures)}`;

/** @param {string | undefined} id */
export const hrefOf = id => (id ? tracePath(id) : '');

/** A failed trace if many fail, otherwise a slow one; '' if there is none. @param {Figures} figures */
export const exampleOf = figures =>
  hrefOf((isFailing(figures) && figures.failedTrace) || figures.slowTrace || figures.failedTrace);

/** What a link to another service keeps of a view's state. @param {Scope} state */
export const scopeOf = ({range, from, to, mesh}) => ({range, from, to, mesh});

/**
 * @param {{calls: Array<{caller: Located, callee: Located, callCount: number}>}} answer of /api/meshspan/calls
 * @returns {Graph} in which the count of a node is that of the calls to it
 */
export function graphOfNodes({calls}) {
  const edges = calls.map(({caller, callee, callCount}) => ({from: caller.node, to: callee.node, count: callCount}));
  const meshes = new Map(calls.flatMap(({caller, callee}) => [caller, callee]).map(({node, mesh}) => [node, mesh]));
  const incoming = groups(edges, edge => edge.to);
  const countOf = (/** @type {string} */ name) => sum(incoming.get(name) ?? [], edge => edge.count);
  return {nodes: [...meshes].map(([name, mesh]) => ({name, mesh, type: 'node', count: countOf(name)})), edges};
}

/**
 * The node of a name, or all whose name contains it, with their callers and callees up to two calls away.
 * @param {Graph} graph
 * @param {string} text '' for the whole graph
 * @returns {Graph & {steps: Map<string, number>}} with the distance of each node from the focus
 */
export function focused(graph, text) {
  if (!text) return {...graph, steps: new Map()};
  const names = graph.nodes.map(node => node.name);
  const starts = names.includes(text) ? [text] : names.filter(name => name.toLowerCase().includes(text.toLowerCase()));
  const down = distances(starts, neighbours(graph.edges, 'from', 'to'));
  const up = distances(starts, neighbours(graph.edges, 'to', 'from'));
  const steps = new Map(names.map(name => [name, Math.min(down.get(name) ?? Infinity, up.get(name) ?? Infinity)]));
  const nodes = graph.nodes.filter(({name}) => (steps.get(name) ?? Infinity) <= REACH);
  return {...among(nodes, graph.edges), steps};
}

/**
 * What fits on the map: the nodes of the highest priority, then the busiest; the failing edges, then the busiest.
 * @param {Graph} graph
 * @param {(name: string) => number} priorityOf
 * @returns {Graph}
 */
export function drawable(graph, priorityOf, mostNodes = MOST_NODES) {
  const {nodes, edges} = among(
    graph.nodes
      .toSorted((a, b) => priorityOf(b.name) - priorityOf(a.name) || b.count - a.count || byName(a.name, b.name))
      .slice(0, mostNodes),
    graph.edges,
  );
  edges.sort((a, b) => Number(isFailing(b)) - Number(isFailing(a)) || b.count - a.count);
  return {nodes, edges: edges.slice(0, MOST_EDGES)};
}

/** @param {Node[]} nodes @param {Call[]} edges */
function among(nodes, edges) {
  const names = new Set(nodes.map(node => node.name));
  return {nodes, edges: edges.filter(({from, to}) => names.has(from) && names.has(to))};
}
