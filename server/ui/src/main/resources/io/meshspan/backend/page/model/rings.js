// @ts-check
// The answer of /api/meshspan/rings, as the view of a ring reads it, and the findings of rings.
import {nodesOf} from './service-findings.js';
import {byName, epochNanos, millis} from './sums.js';

/**
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {object} Report
 * @property {string} atUnixNano @property {string} traceId
 * @property {string} [datacenter] @property {string} [rack] @property {string} [address]
 * @property {string} [schemaVersion] @property {string} [usualWaitNano] @property {string} [syncNano]
 * @property {number} [failedRequests] @property {number} [droppedWrites] @property {number} [blockedWrites]
 * @typedef {{id: string, state: string, report?: Report}} RingNode
 * @typedef {object} Problem
 * @property {string} kind @property {string} sentence @property {string[]} subjects @property {string[]} observers
 * @property {boolean} secondary @property {string} traceId
 * @typedef {object} Relation
 * @property {string} observer @property {string} peer @property {string} opinion
 * @property {number} timeouts @property {number} createdHints @property {number} [pendingRequests]
 * @property {string} [waitNano] @property {string} [hintAgeNano] @property {string} [hintWindowNano]
 * @property {string} [clockLeadNano]
 * @typedef {object} Ring
 * @property {string} mesh @property {string} lastReportUnixNano @property {string} staleAtUnixNano @property {string} summary
 * @property {RingNode[]} nodes @property {Problem[]} problems @property {Relation[]} relations
 * @property {Array<{step: number, atUnixNano: string, kind: string, sentence: string}>} history
 * @property {(step: number) => number} startOf a step, in epoch milliseconds
 */

/** Of problems, opinions and states, the worst first. @type {ReadonlyMap<string, [Tone, string]>} */
export const LABELS = new Map([
  ['down', ['failure', 'down']],
  ['silent', ['failure', 'unresponsive']],
  ['no_reports', ['failure', 'no reports']],
  ['no_quorum', ['failure', 'no quorum']],
  ['stalled_log', ['failure', 'commit log stalled']],
  ['slow', ['warning', 'slow']],
  ['expiring_hints', ['warning', 'hints expiring']],
  ['schema', ['warning', 'schema mismatch']],
  ['tombstones', ['warning', 'tombstones']],
  ['hot_partition', ['warning', 'hot partition']],
  ['large_partition', ['warning', 'large partition']],
  ['compactions', ['warning', 'compaction backlog']],
  ['unknown', ['warning', 'no reports']],
  ['stopped', ['strong', 'stopped']],
  ['left', ['usual', 'left']],
  ['up', ['usual', 'up']],
]);

/** Their subjects are tables, so they mark the nodes that report them. */
const OF_TABLES = ['tombstones', 'hot_partition', 'large_partition', 'compactions'];

/** @param {string} key @returns {[Tone, string]} */
export const labelOf = key => LABELS.get(key) ?? ['strong', key];

/** The IDs of the nodes that have a problem. Those that miss a quorum are healthy. @param {Problem} problem */
export const nodesWith = ({kind, subjects, observers, secondary}) =>
  secondary || kind === 'no_quorum' ? [] : OF_TABLES.includes(kind) ? observers : subjects;

/** What is unusual about a node. @param {RingNode} node @param {Ring} ring */
export function labelsOf({id, state}, {problems}) {
  const kinds = problems.filter(problem => nodesWith(problem).includes(id)).map(({kind}) => kind);
  return [...new Set([...kinds, state])].filter(key => key !== 'normal').map(labelOf);
}

/** Nodes without a place come first, since they are known only by their problems. @param {RingNode} node */
const sortKey = ({id, report}) =>
  report ? `1 ${report.datacenter} ${report.rack} ${report.address} ${id}` : `0 ${id}`;

/** @param {any} answer @returns {Array<Ring & {node: string}>} */
export const readRings = answer =>
  answer.rings.map((/** @type {Ring} */ ring) => ({
    ...ring,
    node: '',
    nodes: ring.nodes.toSorted((a, b) => byName(sortKey(a), sortKey(b))),
    startOf: (/** @type {number} */ step) => millis(answer.startUnixNano) + step * millis(answer.stepNano),
  }));

/** Only rings and consumer groups have members. @param {import('./incidents.js').Finding} finding */
export const isOfRing = ({about, notes = [], evidence}) =>
  (notes.some(({type}) => type === 'member') && about.every(({type}) => type !== 'consumer-group')) ||
  evidence.some(({span}) => /^replication\.(ring|peer|table)_status/.test(span));

/**
 * The parameters of the ring's view that show a finding. The view shows the end of its range, and a finding outlasts its
 * fault.
 * @param {import('./incidents.js').Finding} finding @param {Record<string, string>} range
 */
export function ringStateOf(finding, range) {
  const {since, until} = finding;
  const to = until === null ? '' : `${epochNanos(Math.min(Date.parse(since) + 6000, Date.parse(until)))}`;
  return {...range, to, node: nodesOf(finding)[0] ?? ''};
}
