// @ts-check
// A chart for each group, with a lane for each node in the color of the leader that it names.
import {html} from 'lit';
import {lanes} from '../charts/lanes.js';
import {shortIds} from '../model/incidents.js';
import {localName} from '../model/meshes.js';
import {outvotedIn} from '../model/protocols.js';
import {tracePath} from '../model/route.js';
import {stylesOf} from '../model/series-colors.js';
import {byName, counted, groups, millis} from '../model/sums.js';

/**
 * @typedef {{node: string, silent: boolean, lag: number, periods: any[], positions: any[]}} Member
 * @typedef {{name: string, periodic: boolean, leader?: string, term?: number, protocol?: string, members: Member[],
 *   sides: Array<{leader: string, nodes: string[]}>, lastReportUnixNano: string}} Group of /api/meshspan/groups
 * @typedef {{node: string, from: number, to: number, href: string, state: string, leader: string, leads: boolean,
 *   colour: string, size: number, term?: number, protocol?: string}} Period
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('./panel-page.js').Panel} Panel
 */

const MOST_CHARTS = 6;
const MOST_LINKS = 50;
const BAR = {alpha: 1, isRound: false, isHollow: false};

/** @param {Group[]} all */
export const lastReports = all => all.map(group => ({at: millis(group.lastReportUnixNano)}));

/** @param {Period} period */
const isReported = period => period.state !== 'silent';

/** @param {Group} group @returns {Period[]} */
function periodsOf(group) {
  const all = group.members.flatMap(({node, periods}) => periods.map(period => ({...period, node})));
  const styles = stylesOf(
    all.flatMap(period => period.leader ?? []),
    false,
  );
  return all.map(({fromUnixNano, toUnixNano, traceId, leader = '', ...period}) => ({
    ...period,
    from: millis(fromUnixNano),
    to: millis(toUnixNano),
    href: traceId ? tracePath(traceId) : '',
    leader,
    leads: leader === period.node,
    colour: styles.get(leader)?.colour ?? '',
    protocol: group.protocol,
  }));
}

/**
 * A leader has a tall bar, and its followers thin ones.
 * @param {Period} period with a leader @param {string} role @returns {Pick<Item, 'tone' | 'state' | 'symbol' | 'legend'>}
 */
export const sideOf = ({leads, leader, colour}, role) => ({
  tone: leads ? 'strong' : 'usual',
  state: role,
  symbol: {...BAR, colour, height: leads ? 14 : 6, isHollow: role === 'observer'},
  legend: `${leads ? role : role === 'observer' ? 'observes' : 'follows'} ${leader}`,
});

/**
 * Groups whose leader has changed or was missing come first. The others beyond a limit are links.
 * @param {Omit<Panel, 'draw'>} panel
 * @param {object} content
 * @param {string} content.key the attribute with a group's ID
 * @param {Group[]} content.all
 * @param {(periods: Period[]) => Item[]} content.itemsOf of one group
 * @param {Array<Item & {group: string}>} [content.others] what the lanes show besides
 * @param {import('./panel-page.js').Selection['pathWith']} pathWith
 * @returns {Panel[]} at least one
 */
export function leaderPanels(panel, {key, all: reported, itemsOf, others = []}, pathWith) {
  const besides = groups(others, item => item.group);
  const all = [
    ...reported.map(group => ({name: group.name, periods: periodsOf(group)})).filter(each => each.periods.length > 0),
    ...[...besides.keys()].map(name => ({name, periods: []})),
  ]
    .filter(
      (each, index, found) => each.periods.length > 0 || found.findIndex(({name}) => name === each.name) === index,
    )
    .map(each => ({...each, isSteady: groups(each.periods.filter(isReported), period => period.leader).size < 2}))
    .sort((a, b) => Number(a.isSteady) - Number(b.isSteady) || byName(a.name, b.name));
  if (all.length === 0) return [{...panel, draw: () => null}];
  const hidden = all.slice(MOST_CHARTS).map(({name}) => name);
  const link = (/** @type {string} */ name) =>
    html`<a href=${pathWith({filter: `{ span.${key} = ${JSON.stringify(name)} }`})}>${name}</a> `;
  return all.slice(0, MOST_CHARTS).map(({name, periods}, index) => ({
    ...panel,
    title: all.length > 1 && name ? `${panel.title} of ${shortIds(name)}` : panel.title,
    draw(frame, title) {
      const silences = periods.filter(period => !isReported(period)).map(silence);
      // Two groups may have one name.
      const isOwn = (/** @type {string} */ node) =>
        periods.some(period => period.node === node) ||
        !all.some(other => other.name === name && other.periods.some(period => period.node === node));
      const events = (besides.get(name) ?? []).filter(item => isOwn(item.lane));
      const items = [...itemsOf(periods.filter(isReported)), ...silences, ...events];
      const chart = lanes(title, items, {
        ...frame,
        findings: (all.length > 1 ? ofGroup(frame.findings, name, isOwn) : frame.findings).map(onCulprits),
      });
      return index === MOST_CHARTS - 1 && hidden.length > 0
        ? html`${chart}
            <p class="small">${counted(hidden.length, 'more group')}: ${hidden.slice(0, MOST_LINKS).map(link)}</p>`
        : chart;
    },
  }));
}

/**
 * A finding about a group shades all of its lanes, as one about a mesh does, and none of another group.
 * @param {import('../model/incidents.js').Finding[]} findings @param {string} name @param {(node: string) => boolean} isOwn
 */
const ofGroup = (findings, name, isOwn) =>
  findings.flatMap(finding => {
    if (finding.evidence.length > 0 && !finding.evidence.some(({node}) => isOwn(localName(node, finding.mesh))))
      return [];
    const group = finding.about.find(subject => subject.type === 'group');
    if (!group) return [finding];
    return group.names.some(each => each.replace(/ ?#\d+$/, '') === name)
      ? [{...finding, about: [{...group, type: 'mesh'}]}]
      : [];
  });

/** @param {import('../model/incidents.js').Finding} finding */
export const divergedIn = finding => (finding.kind === 'diverged-replica' ? outvotedIn(finding) : []);

/** @param {import('../model/incidents.js').Finding} finding */
function onCulprits(finding) {
  const names = divergedIn(finding).map(claim => claim.node);
  return names.length > 0 ? {...finding, subjects: names, about: [{type: 'node', names}]} : finding;
}

/** It is no fault by itself: the node may have been stopped. @param {Period} period @returns {Item} */
const silence = period => ({
  ...period,
  lane: period.node,
  tone: 'usual',
  state: 'not reporting',
  caption: 'not reporting',
  symbol: {...BAR, colour: 'muted', height: 2},
});
