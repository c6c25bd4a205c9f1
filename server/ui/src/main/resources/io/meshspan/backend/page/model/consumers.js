// @ts-check
// The answer of /api/meshspan/consumers, and the findings of its groups.
import {shortened} from './meshes.js';
import {pathTo} from './route.js';
import {groups} from './sums.js';
import {duration} from './time.js';

/**
 * @typedef {import('./incidents.js').Finding} Finding
 * @typedef {{atUnixNano: string, lagSeconds: number, lagRecords: number, traceId: string}} Step
 * @typedef {object} Lag of a group or partition; without figures if it is unknown
 * @property {string} name @property {number} [lagSeconds] @property {number} [lagRecords]
 * @property {boolean} lagEstimated @property {boolean} lagLowerBound
 * @property {number} [peakLagSeconds] @property {Step[]} [steps]
 * @typedef {Lag & {state: string, inactive: boolean, protocol?: string, coordinator: string, memberCount: number,
 *   partitionCount: number, topics: string[], idleSeconds?: number, lastReportUnixNano: string, staleAtUnixNano: string, traceId: string}} Group
 * @typedef {{name: string, host: string, number?: number}} Member
 * @typedef {Lag & {member?: Member, leader?: string, committedOffset?: number, endOffset?: number,
 *   atOpenTransaction: boolean}} Partition
 * @typedef {{state: string, fromUnixNano: string, toUnixNano: string, traceId: string}} Period
 * @typedef {object} Detail
 * @property {Partition[]} partitions @property {number} partitionCount @property {Period[]} states
 * @property {Array<Member & {current: boolean, partitionCount: number, periods: Period[]}>} members
 * @property {Array<Member & {change: string, atUnixNano: string, traceId: string}>} changes
 * @property {number} changeCount
 * @typedef {object} Topic
 * @property {string} name @property {number} partitionCount @property {number} recordsPerSecond
 * @property {Array<{broker: string, partitionCount: number}>} leaders
 * @typedef {object} Cluster
 * @property {string} mesh @property {string} lastReportUnixNano @property {string} staleAtUnixNano @property {Topic[]} topics
 * @property {number} topicCount @property {Group[]} groups @property {number} groupCount @property {Detail} [group]
 */

/** @param {string} name @param {Record<string, string>} [scope] */
export const groupPath = (name, scope = {}) => pathTo('/group', {name, ...scope});

/** @param {string} name of a topic or partition @param {Record<string, string>} [scope] */
export const topicPath = (name, scope = {}) => pathTo('/topic', {name, ...scope});

/** @param {Finding} finding @param {string} type of a subject */
export const named = ({about}, type) => about.filter(subject => subject.type === type).map(subject => subject.names[0]);

/** The consumer groups that a finding names. @param {Finding} finding */
export const groupsOf = finding => named(finding, 'consumer-group');

/** The parameters that show a finding: its group, or else the readers of its topic. @param {Finding} finding */
export function selectionOf(finding) {
  const [name = ''] = groupsOf(finding);
  return {name, filter: name ? '' : (named(finding, 'topic')[0] ?? '')};
}

/**
 * What an incident's chart and link show. An open transaction names no group, so it gets one that it holds up.
 * @param {Finding} cause @param {Finding[]} consequences @returns {Finding}
 */
export function withAffectedGroup(cause, consequences) {
  const group = consequences.flatMap(each => each.about).find(({type}) => type === 'consumer-group');
  return group && cause.kind === 'open-transaction'
    ? {...cause, about: [...cause.about, group], subjects: [...cause.subjects, group.names[0]]}
    : cause;
}

/** Reports are seconds apart, so more digits would mean nothing. @param {number} [seconds] */
export function lagTime(seconds) {
  if (seconds === undefined) return '–';
  return seconds < 10 ? `${Number(seconds.toFixed(1))}\u202fs` : duration(Math.round(seconds) * 1e9);
}

/** A lower bound of 0 means that the unread offsets may hold no record. @param {Lag} lag */
export const lagText = ({lagSeconds, lagEstimated, lagLowerBound}) =>
  lagLowerBound && !lagSeconds
    ? 'maybe only markers'
    : `${lagLowerBound ? 'at least ' : lagEstimated ? 'about ' : ''}${lagTime(lagSeconds)}`;

/** @param {Member} member */
export const memberName = ({name, number}) => `${name || '(no name)'}${number ? ` #${number}` : ''}`;

/** @param {Member} member */
export const memberText = member => `${memberName(member)}${member.host ? ` on ${member.host}` : ''}`;

/** As many characters as fit before a lane. */
const LABEL = 16;

/**
 * Names each member by what tells it from the others: the end of its client ID, or else its host first.
 * @param {string} group which has a lane too @param {Member[]} members may repeat
 * @returns {(member: Member) => string}
 */
export function laneNames(group, members) {
  const namesakes = groups(members, member => shortened(member.name, LABEL));
  return ({name, host, number}) => {
    const label = shortened(name, LABEL);
    const isUnique =
      name && name !== group && namesakes.get(label)?.every(other => other.name === name && other.host === host);
    return `${number ? `#${number} ` : ''}${isUnique ? label : `${host} ${name}`}`;
  };
}
