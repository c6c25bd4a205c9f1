// @ts-check
// Consumer groups by how far they are behind; or one group's lag, partitions, members and rebalances on one time line.
import {html} from 'lit';
import * as api from '../api.js';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {table} from '../charts/tables.js';
import {findingsOf, lagTime, laneNames, memberText, readConsumers} from '../model/consumers.js';
import {tracePath} from '../model/route.js';
import {counted, figure, millis} from '../model/sums.js';
import {changeTable, groupSummary, groupTable, memberTable, partitionTable, stateOf} from './consumer-tables.js';
import {loadedFrom} from './sources.js';

/**
 * @typedef {import('../model/consumers.js').Cluster} Cluster
 * @typedef {import('../model/consumers.js').Detail} Detail
 * @typedef {import('../model/consumers.js').Lag} Lag
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('./protocol-view.js').Panel} Panel
 * @typedef {import('./protocol-view.js').Selection<typeof parameters>} Selection
 * @typedef {import('./family.js').Family} Family
 */

export {selectionOf} from '../model/consumers.js';

export const parameters = {topic: '', group: '', rows: ''};

/** @type {Family['load']} */
export async function load({group, topic}, scope, signal) {
  const answer = await api.within('consumers', {group, filter: topic}, scope, signal);
  return {clusters: loadedFrom(readConsumers(answer), answer)};
}

/** @type {Family['searchField']} */
export const searchField = ({group}) => ({
  name: 'topic',
  label: group ? 'Partition or member' : 'Group or topic',
  example: 'Part of a name',
});

/** @type {Family['selectedFindings']} */
export const selectedFindings = ({group}, all) => (group ? findingsOf(group, all) : null);

const source = 'clusters';

/** @param {{clusters: Cluster[]}} data @param {Selection} selection @returns {Panel[]} */
export function panels({clusters: [cluster]}, selection) {
  if (cluster?.group) return ofOneGroup(cluster.groups[0], cluster.group, selection);
  const drawn = cluster?.groups.filter(group => group.steps?.length) ?? [];
  const topics = (cluster?.topics ?? [])
    .filter(({name}) => name.toLowerCase().includes(selection.topic.toLowerCase()))
    .map(each => [each.name, figure(each.partitionCount), figure(each.recordsPerSecond)]);
  return [
    {
      title: drawn.length === 1 ? `Lag of ${drawn[0].name}` : `Lag of ${highest(drawn, cluster?.groupCount, 'group')}`,
      source,
      draw: (frame, title) =>
        lagCurves(title, drawn, {
          ...frame,
          findings: frame.highlighted ? frame.findings : [], // the shades of many groups would hide the curves
        }),
    },
    {
      title: 'Groups, worst first',
      source,
      isSummary: true,
      draw: (frame, title) =>
        cluster?.groupCount ? groupTable(title, cluster, frame, selection) : noGroups(selection),
    },
    {
      title: 'Topics',
      source,
      draw: (_, title) => table(title, ['Topic', '#Partitions', '#Records/s'], topics, 'Filter to see them.', 20),
    },
  ];
}

/** @param {Selection} selection */
const noGroups = ({group, topic, pathWith}) =>
  group || topic
    ? html`<p>
        ${group
          ? `The group "${group}" was not reported in this time range.`
          : `No group matches "${topic}", or reads such a topic.`}
        <a href=${pathWith({group: '', topic: ''})}>All groups</a>
      </p>`
    : html`<p>The cluster reports no consumer group.</p>`;

/**
 * @param {import('../model/consumers.js').Group} group @param {Detail} detail @param {Selection} selection
 * @returns {Panel[]}
 */
function ofOneGroup(group, detail, selection) {
  const drawn = detail.partitions.filter(partition => partition.steps?.length);
  const partitions = drawn.length === 1 ? drawn[0].name : highest(drawn, detail.partitionCount, 'partition');
  return [
    {title: `Group ${group.name}`, source, isSummary: true, draw: frame => groupSummary(group, frame, selection)},
    {title: `Lag of ${group.name}`, source, draw: (frame, title) => lagCurves(title, [group], frame)},
    {
      title: `Unread records of ${selection.topic ? partitions : group.name}`,
      source,
      draw: (frame, title) =>
        curves(
          title,
          points(selection.topic ? drawn : [group], step => step.lagRecords),
          frame,
        ),
    },
    {
      title: `Lag of ${partitions}`,
      source,
      draw: (frame, title) => group.partitionCount > 1 && lagCurves(title, drawn, frame),
    },
    {
      title: 'Members and rebalances',
      source,
      draw: (frame, title) => lanes(title, timeline(group.name, detail), frame, {keepsOrder: true}),
    },
    {
      title: 'Partitions, furthest behind first',
      source,
      isSummary: true,
      draw: (_, title) => partitionTable(title, detail, selection),
    },
    {title: 'Members', source, isSummary: true, draw: (_, title) => memberTable(title, detail, selection)},
    {title: 'Changes of members, newest first', source, draw: (_, title) => changeTable(title, detail, selection)},
  ];
}

/** @param {Lag[]} drawn @param {number} total @param {string} noun */
const highest = (drawn, total, noun) =>
  drawn.length < total ? `the ${counted(drawn.length, noun)} with the highest peak` : `each ${noun}`;

/** @param {Lag[]} series @param {(step: import('../model/consumers.js').Step) => number} valueOf */
const points = (series, valueOf) =>
  series.flatMap(({name, steps = []}) =>
    steps.map(step => ({
      series: name,
      at: millis(step.atUnixNano),
      value: valueOf(step),
      detail: `${counted(step.lagRecords, 'record')} unread, the oldest for ${lagTime(step.lagSeconds)}`,
      href: tracePath(step.traceId),
    })),
  );

/** In hours, minutes or seconds, so that the axis has round times. @param {string} title @param {Lag[]} series @param {Frame} frame */
function lagCurves(title, series, frame) {
  const unit = [3600, 60].find(size => series.some(({peakLagSeconds = 0}) => peakLagSeconds > 2 * size)) ?? 1;
  return curves(
    title,
    points(series, step => step.lagSeconds / unit),
    frame,
    {format: value => lagTime(value * unit)},
  );
}

/** A lane for the group, and one for each member. @param {string} group @param {Detail} detail */
function timeline(group, {states, members, changes}) {
  const laneOf = laneNames(group, [...members, ...changes]);
  /** @param {string} lane @param {import('../model/consumers.js').Period} period @param {string} detail */
  const bar = (lane, {state, fromUnixNano, toUnixNano, traceId}, detail) => ({
    ...stateOf(state),
    caption: stateOf(state).tone === 'strong' ? stateOf(state).state : '',
    lane,
    from: millis(fromUnixNano),
    to: millis(toUnixNano),
    detail,
    href: tracePath(traceId),
  });
  return [
    ...states.map(period => bar(group, period, '')),
    ...members.flatMap(member => member.periods.map(period => bar(laneOf(member), period, memberText(member)))),
    ...changes.map(each => ({
      ...stateOf(each.change),
      lane: laneOf(each),
      from: millis(each.atUnixNano),
      detail: memberText(each),
      href: tracePath(each.traceId),
    })),
  ];
}
