// @ts-check
// The answer of /api/meshspan/topic, and the findings of a topic.
import {named} from './consumers.js';
import {concerns} from './protocols.js';
import {nodesOf} from './service-findings.js';

/**
 * @typedef {import('./incidents.js').Finding} Finding
 * @typedef {import('./consumers.js').Lag & {state: string, inactive: boolean, memberCount: number,
 *   lastReportUnixNano: string, staleAtUnixNano: string}} Reader
 * @typedef {object} Partition
 * @property {string} name @property {string} state @property {string} [lastReportUnixNano] @property {string} [traceId]
 * @property {string} [leader] @property {string[]} [replicas] @property {string[]} [inSync]
 * @property {number} [startOffset] @property {number} [endOffset] @property {number} [recordsPerSecond]
 * @typedef {object} Topic
 * @property {string} name @property {string} state @property {number} partitionCount
 * @property {number} [underReplicatedCount] @property {number} [replicationFactor] @property {number} [recordsPerSecond]
 * @property {number} readerCount @property {Reader} [slowestReader]
 * @property {Partition[]} [partitions] @property {Reader[]} [readers]
 * @typedef {object} Cluster
 * @property {string} mesh @property {string} lastReportUnixNano @property {string} staleAtUnixNano @property {number} offlineCount
 * @property {number} topicCount @property {Topic[]} topics
 */

/** Of a topic or partition. @type {ReadonlyMap<string, [string, import('../parts/stats.js').Tone]>} */
const STATES = new Map([
  ['offline', ['Offline', 'bad']],
  ['stalled', ['Stalled', 'bad']],
  ['silent', ['No data', 'none']],
  ['under_replicated', ['Under-replicated', 'warn']],
  ['unknown', ['ISR not reported', 'none']],
  ['in_sync', ['In sync', 'ok']],
]);

/** @param {string} state @returns {[string, import('../parts/stats.js').Tone]} */
export const labelOf = state => STATES.get(state) ?? [state, 'none'];

/** The types of subjects whose faults affect replicas. */
const SERVERS = ['node', 'link', 'group', 'mesh'];

/**
 * Whether a finding is about a topic, a group that reads it, or a broker that may have a replica of it.
 * @param {Finding} finding @param {Topic} topic @param {import('./registry.js').Registry} registry
 */
export function affects(finding, {name, partitions = [], partitionCount, readers = []}, registry) {
  if (finding.kind === 'no-data' || named(finding, 'topic').includes(name)) return true;
  if (readers.some(reader => named(finding, 'consumer-group').includes(reader.name))) return true;
  if (!concerns(finding, 'replication', registry) || !finding.about.some(({type}) => SERVERS.includes(type)))
    return false;
  const nodes = nodesOf(finding);
  return (
    nodes.length === 0 ||
    partitions.length < partitionCount ||
    partitions.some(({replicas}) => !replicas || replicas.some(broker => nodes.includes(broker)))
  );
}
