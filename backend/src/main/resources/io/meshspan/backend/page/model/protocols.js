// @ts-check
// The families that have a view, and which view shows a finding.
import {namedMesh} from './meshes.js';
import {pathTo, tracePath} from './route.js';
import {epochNanos} from './sums.js';

/** @typedef {import('./incidents.js').Finding} Finding */

/** Titles by family. @type {Readonly<Record<string, string>>} */
export const PROTOCOLS = Object.freeze({
  raft: 'Raft',
  mesh: 'Mesh',
  mape_k: 'MAPE-K',
  crdt: 'CRDT',
  ledger: 'Ledger',
  contract: 'Contracts',
  dao: 'DAO',
  spiffe: 'SPIFFE',
  fl: 'Federated learning',
  ml: 'ML',
  ebpf: 'eBPF',
});

/** The kinds of a node that sends no spans. */
export const GONE = ['silent', 'kill', 'pause'];

/**
 * Whether a finding is about a family, or may cause one that is.
 * @param {Finding} finding
 * @param {string} family
 * @param {import('./registry.js').Registry} registry
 */
export function concerns({kind}, family, {findings}) {
  return (
    GONE.includes(kind) ||
    kind === 'partition' ||
    [kind, ...(findings.get(kind)?.explains ?? [])].some(each => findings.get(each)?.family === family)
  );
}

/**
 * The view that shows a finding, around its time.
 * @param {Finding} finding
 * @param {import('./registry.js').Registry} registry
 */
export function pictureOf(finding, registry) {
  const {kind, since, until, traces} = finding;
  const family = registry.findings.get(kind)?.family ?? '';
  if (!Object.hasOwn(PROTOCOLS, family) || ['clock-skew', 'slow-replica', 'failing-requests'].includes(kind))
    return traces.length > 0 ? tracePath(traces[traces.length - 1]) : '/diagnosis';
  const start = Date.parse(since) - 60_000;
  const range =
    until === null
      ? {range: `${Math.ceil((Date.now() - start) / 60_000) + 1}m`}
      : {from: `${epochNanos(start)}`, to: `${epochNanos(Date.parse(until) + 45_000)}`};
  return pathTo(`/protocols/${family}`, /** @type {any} */ ({...range, mesh: namedMesh(finding)}));
}

/** The name that findings give to a link. @param {string} one @param {string} other */
export const linkName = (one, other) => (one < other ? `${one}--${other}` : `${other}--${one}`);

/** @param {Finding} finding @param {number} time in epoch milliseconds */
export const isOpenAt = ({since, until}, time) =>
  Date.parse(since) <= time && (until === null || Date.parse(until) >= time);
