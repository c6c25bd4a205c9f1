// @ts-check
// The panels of consumer groups by how far they are behind; or of one group's lag, partitions, members and rebalances.
import {html} from 'lit';
import * as api from '../api.js';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {duration} from '../model/time.js';
import {groupsOf, lagTime, laneNames, memberText} from '../model/consumers.js';
import {isOpenAt} from '../model/protocols.js';
import {tracePath} from '../model/route.js';
import {counted, millis} from '../model/sums.js';
import {loadedClusters} from '../protocols/sources.js';
import {changeTable, groupTable, memberTable, partitionTable, stateOf} from './consumer-tables.js';

/**
 * @typedef {import('../model/consumers.js').Cluster} Cluster
 * @typedef {import('../model/consumers.js').Detail} Detail
 * @typedef {import('../model/consumers.js').Lag} Lag
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('../protocols/panel-page.js').Panel} Panel
 * @typedef {import('../protocols/panel-page.js').Selection<typeof parameters>} Selection
 */

export {selectionOf} from '../model/consumers.js';

export const parameters = {name: '', filter: '', rows: ''};

/** For one group, only the clusters that have it. @type {import('../protocols/family.js').Family['load']} */
export async function load({name, filter}, scope, signal) {
  const answer = await api.within('consumers', {group: name, filter}, scope, signal);
  const clusters = /** @type {Cluster[]} */ (answer.clusters).filter(cluster => !name || cluster.group);
  return {clusters: loadedClusters(clusters, answer)};
}

const source = 'clusters';

/** @param {{clusters: Cluster[]}} data @param {Selection} selection @returns {Panel[]} */
export function panels({clusters: [cluster]}, selection) {
  if (cluster?.group) return ofOneGroup(cluster.groups[0], cluster.group, selection);
  const drawn = cluster?.groups.filter(group => group.steps?.length) ?? [];
  return [
    {
      title: drawn.length === 1 ? `Lag of ${drawn[0].name}` : `Lag ${highest(drawn, cluster?.groupCount, 'group')}`,
      source,
      draw: (frame, title) => lagCurves(title, drawn, frame.highlighted ? frame : withoutShades(frame)),
    },
    {
      title: 'Groups',
      source,
      isSummary: true,
      draw: (frame, title) =>
        groupTable(title, cluster, frame, selection) ||
        html`<p class="muted">
          ${selection.filter ? `No group or topic matches "${selection.filter}".` : 'None reported.'}
        </p>`,
    },
  ];
}

/** The shades of many groups' findings would hide the curves, so those curves stand out instead. @param {Frame} frame */
function withoutShades(frame) {
  const names = frame.findings.filter(finding => isOpenAt(finding, frame.to)).flatMap(groupsOf);
  return {...frame, findings: [], highlighted: names.length > 0 ? names : undefined};
}

/**
 * @param {import('../model/consumers.js').Group} group @param {Detail} detail @param {Selection} selection
 * @returns {Panel[]}
 */
function ofOneGroup(group, detail, selection) {
  const drawn = detail.partitions.filter(partition => partition.steps?.length);
  const partitions = drawn.length === 1 ? `of ${drawn[0].name}` : highest(drawn, detail.partitionCount, 'partition');
  return [
    {title: `Lag of ${group.name}`, source, draw: (frame, title) => lagCurves(title, [group], frame)},
    {title: 'Partitions', source, isSummary: true, draw: (_, title) => partitionTable(title, detail, selection)},
    {
      title: `Lag ${partitions}`,
      source,
      draw: (frame, title) => group.partitionCount > 1 && lagCurves(title, drawn, frame),
    },
    {
      title: selection.filter ? `Unread records ${partitions}` : 'Unread records',
      source,
      draw: (frame, title) =>
        curves(
          title,
          points(selection.filter ? drawn : [group], step => step.lagRecords),
          frame,
        ),
    },
    {
      title: 'Members and rebalances',
      source,
      draw: (frame, title) => lanes(title, timeline(group.name, detail), frame, {keepsOrder: true}),
    },
    {title: 'Members', source, isSummary: true, draw: (_, title) => memberTable(title, detail, selection)},
    {title: 'Member changes', source, draw: (_, title) => changeTable(title, detail, selection)},
  ];
}

/** @param {Lag[]} drawn @param {number} total @param {string} noun */
const highest = (drawn, total, noun) => (drawn.length < total ? `by ${noun}, top ${drawn.length}` : `by ${noun}`);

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
    // Below a second, ticks are closer together than a lag's precision.
    {format: value => (value * unit < 1 ? duration(value * unit * 1e9) : lagTime(value * unit))},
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
