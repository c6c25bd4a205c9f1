// @ts-check
// A chart for each group, with a lane for each node in the color of the leader that it names.
import {html} from 'lit';
import {lanes} from '../charts/lanes.js';
import {disputedSteps, reportsOf, silencesOf} from '../model/leaders.js';
import {byName, counted, groups} from '../model/sums.js';

/**
 * @typedef {import('../model/leaders.js').Report} Report
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('./panel-page.js').Panel} Panel
 */

const MOST_CHARTS = 6;
const MOST_LINKS = 50;
const BAR = {alpha: 1, isRound: false, isHollow: false};

/**
 * A leader has a tall bar, and its followers thin ones.
 * @param {Report} report with a leader @param {string} role @returns {Pick<Item, 'tone' | 'state' | 'symbol' | 'legend'>}
 */
export const sideOf = ({leads, leader, colour}, role) => ({
  tone: leads ? 'strong' : 'usual',
  state: role,
  symbol: {...BAR, colour, height: leads ? 14 : 6, isHollow: role === 'observer'},
  legend: `${leads ? role : role === 'observer' ? 'observes' : 'follows'} ${leader}`,
});

/**
 * Groups whose nodes disagree come first. The others beyond a limit are links.
 * @param {Omit<Panel, 'draw'>} panel
 * @param {object} content
 * @param {string} content.key the attribute with a group's ID
 * @param {import('../model/sums.js').Cell[]} content.cells statuses or views
 * @param {(reports: Report[]) => Item[]} content.itemsOf of one group
 * @param {Array<Item & {group: string}>} [content.others] what the lanes show besides
 * @param {import('./panel-page.js').Selection['pathWith']} pathWith
 * @returns {Panel[]} at least one
 */
export function leaderPanels(panel, {key, cells, itemsOf, others = []}, pathWith) {
  const [byGroup, besides] = [groups(cells, cell => cell.by[key] ?? ''), groups(others, item => item.group)];
  const all = [...new Set([...byGroup.keys(), ...besides.keys()])]
    .map(name => {
      const reports = reportsOf(byGroup.get(name) ?? []);
      return {name, reports, disputed: disputedSteps(reports)};
    })
    .sort((a, b) => Number(b.disputed > 1) - Number(a.disputed > 1) || byName(a.name, b.name));
  if (all.length === 0) return [{...panel, draw: () => null}];
  const hidden = all.slice(MOST_CHARTS).map(({name}) => name);
  const link = (/** @type {string} */ name) =>
    html`<a href=${pathWith({filter: `{ span.${key} = ${JSON.stringify(name)} }`})}>${name}</a> `;
  return all.slice(0, MOST_CHARTS).map(({name, reports}, index) => ({
    ...panel,
    title: all.length > 1 && name ? `${panel.title} of ${name}` : panel.title,
    draw(frame, title) {
      const silences = silencesOf(reports, Math.min(frame.to, Date.now())).map(silence);
      const items = [...itemsOf(reports), ...silences, ...(besides.get(name) ?? [])];
      const chart = lanes(title, items, {
        ...frame,
        findings: all.length > 1 ? ofGroup(frame.findings, name) : frame.findings,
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
 * @param {import('../model/incidents.js').Finding[]} findings @param {string} name
 */
const ofGroup = (findings, name) =>
  findings.flatMap(finding => {
    const group = finding.about.find(subject => subject.type === 'group');
    if (!group) return [finding];
    return group.names.includes(name) ? [{...finding, about: [{...group, type: 'mesh'}]}] : [];
  });

/** It is no fault by itself: the node may have been stopped. @param {import('../model/sums.js').Cell} cell @returns {Item} */
const silence = cell => ({
  ...cell,
  lane: cell.node,
  tone: 'usual',
  state: 'not reporting',
  caption: 'not reporting',
  symbol: {...BAR, colour: 'muted', height: 2},
});
