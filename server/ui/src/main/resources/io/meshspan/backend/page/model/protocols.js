// @ts-check
// The families that have a view, and which view shows a finding.
import {groupPath, selectionOf, topicPath} from './consumers.js';
import {localName, namedMesh, nodePath} from './meshes.js';
import {isOfRing, ringStateOf} from './rings.js';
import {pathTo, servicePath, tracePath} from './route.js';
import {affectedNodes, servicesOf} from './service-findings.js';
import {epochNanos, groups} from './sums.js';

/** @typedef {import('./incidents.js').Finding} Finding */

/** Short titles of the built-in families. @type {Readonly<Record<string, string>>} */
const PROTOCOLS = Object.freeze({
  raft: 'Raft',
  replication: 'Replication',
  consumer_group: 'Consumers',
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

/** The titles of all families with a view. @param {import('./registry.js').Registry} registry */
export function protocols({families}) {
  const titles = {...PROTOCOLS};
  for (const [id, {own, charts, displayName = id}] of families) if (own || charts) titles[id] ??= displayName;
  return titles;
}

/** Of `replication`, only rings have a view under Protocols. @param {string} family @param {import('./registry.js').Registry} registry */
export const viewTitle = (family, registry) => (family === 'replication' ? 'Rings' : protocols(registry)[family]);

/** The kinds of a node that sends no spans. */
export const GONE = ['silent', 'kill', 'pause'];

/** The nodes that these open findings report as gone. @param {Finding[]} open */
export const goneNodes = open =>
  open.filter(({kind}) => GONE.includes(kind)).flatMap(({about}) => about.flatMap(({names}) => names));

/**
 * The nodes outside the largest side, in the latest violation of an invariant; all, if no side is the largest.
 * Each of its nodes has a criterion "TIME KEY IS-SHARED VALUE".
 * @param {Finding} finding
 */
export function outvotedIn({criteria = [], mesh}) {
  const claims = criteria.flatMap(({node, value: text = ''}) => {
    const [, time, value] = text.match(/^(\d+) \S+ (?:true|false) (.*)/s) ?? [];
    return time ? {node: localName(node, mesh), at: Number(time), value} : [];
  });
  const latest = claims.filter(({at}) => claims.every(other => other.at <= at));
  const sides = [...groups(latest, claim => claim.value).values()].sort((a, b) => b.length - a.length);
  return sides.slice(sides[0]?.length > (sides[1]?.length ?? 0) ? 1 : 0).flat();
}

/** The kinds that the view of their family does not show. */
const WITHOUT_VIEW = [
  'clock-skew',
  'slow-replica',
  'failing-requests',
  'failed-login',
  'oversized-batch',
  'throttled-client',
  'dead-cleaner',
  'saturated-handlers',
  'lost-cluster',
];

/**
 * Whether a finding is about a family, or may cause one that is.
 * @param {Finding} finding
 * @param {string} family
 * @param {import('./registry.js').Registry} registry
 */
export function concerns(finding, family, {findings}) {
  const {kind} = finding;
  return (
    (family === 'replication' && isOfRing(finding)) ||
    GONE.includes(kind) ||
    kind === 'partition' ||
    kind === 'no-data' ||
    [kind, ...(findings.get(kind)?.explains ?? [])].some(each => findings.get(each)?.family === family)
  );
}

/**
 * The family whose view shows a finding. A slow disk may show in Raft's log, or in those of partitions.
 * @param {Finding} finding
 * @param {import('./registry.js').Registry} registry
 */
export const familyOf = ({kind, evidence}, {findings}) =>
  kind === 'slow-disk' && evidence.some(({span}) => span === 'replication.slow_io')
    ? 'replication'
    : (findings.get(kind)?.family ?? '');

/**
 * The view that shows a finding, around its time.
 * @param {Finding} finding
 * @param {import('./registry.js').Registry} registry
 */
export function pictureOf(finding, registry) {
  const {kind, traces} = finding;
  if (kind === 'no-data') return pathTo('/health'); // it shows what the backend receives and refuses
  const family = familyOf(finding, registry);
  const [service] = servicesOf(finding);
  if (service !== undefined) return pageOf(service, finding);
  const scope = {...rangeAround(finding, 60_000), mesh: namedMesh(finding)};
  if (isOfRing(finding)) return pathTo('/protocols/replication', ringStateOf(finding, scope));
  const [node] = affectedNodes(finding);
  if (family === 'runtime' && node !== undefined) return nodePageOf(node, finding);
  if (!Object.hasOwn(protocols(registry), family) || WITHOUT_VIEW.includes(kind))
    return traces.length > 0 ? tracePath(traces[traces.length - 1]) : pathTo('/incidents');
  if (family !== 'consumer_group') return familyPath(family, scope);
  const {name, filter: topic} = selectionOf(finding);
  if (name) return groupPath(name, scope);
  return topic ? topicPath(topic, scope) : familyPath(family, scope);
}

/** The families with pages outside of the protocols. @type {Readonly<Record<string, string>>} */
const PAGES = Object.freeze({replication: '/brokers', consumer_group: '/consumers'});

/** The page that shows a family's spans, except those of rings. @param {string} family @param {Record<string, string>} [scope] */
export const familyPath = (family, scope = {}) => pathTo(PAGES[family] ?? `/protocols/${family}`, scope);

/** The page of a node, around the time of a finding. @param {string} name @param {Finding} finding */
export const nodePageOf = (name, finding, mesh = finding.mesh) => nodePath(name, {...rangeAround(finding), mesh});

/** The page of a service or dependency, around the time of a finding. @param {string} name @param {Finding} finding */
export const pageOf = (name, finding) => servicePath(name, {...rangeAround(finding), mesh: namedMesh(finding)});

/**
 * The time range of a finding, with some time before it to compare with.
 * @param {Finding} finding
 * @param {number} [millisBefore]
 * @returns {Record<string, string>}
 */
export function rangeAround({since, until}, millisBefore = 300_000) {
  const start = Date.parse(since) - millisBefore;
  return until === null
    ? {range: `${Math.ceil((Date.now() - start) / 60_000) + 1}m`}
    : {from: `${epochNanos(start)}`, to: `${epochNanos(Date.parse(until) + 45_000)}`};
}

/** The name that findings give to a link. @param {string} one @param {string} other */
export const linkName = (one, other) => (one < other ? `${one}--${other}` : `${other}--${one}`);

/** @param {Finding} finding @param {number} time in epoch milliseconds */
export const isOpenAt = ({since, until}, time) =>
  Date.parse(since) <= time && (until === null || Date.parse(until) >= time);
