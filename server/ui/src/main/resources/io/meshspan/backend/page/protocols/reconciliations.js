// @ts-check
// The panels of the MAPE-K view for controllers, which run one loop for each resource.
import {html} from 'lit';
import {toned} from '../charts/tables.js';
import {counted, figure, groups, last, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asCurves, asLanes, asTable} from './drawings.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {{reconciliations: Cell[], backlog: Cell[]}} Data
 * @typedef {Cell & {tone: Tone, state: string, detail: string}} State
 */

const [CONTROLLER, RESOURCE] = ['mape_k.controller', 'mape_k.resource.name'];
const [OUTCOME, QUEUE_TIME] = ['mape_k.reconcile.outcome', 'mape_k.reconcile.queue_time'];
const [REPEATS, RIVAL] = ['mape_k.repeat.count', 'mape_k.repeat.rival'];
const [STATE, AGE, STARVED] = ['mape_k.backlog.state', 'mape_k.backlog.age', 'mape_k.backlog.starved'];

/** A shorter series is usual while a resource converges. */
const MANY_REPEATS = 20;

/** The milliseconds between two reports of a backlog. */
const REPORT_INTERVAL = 5_000;

export const sources = {
  reconciliations: {
    name: ['mape_k.reconcile'],
    by: [CONTROLLER, RESOURCE, OUTCOME, RIVAL],
    value: [REPEATS, QUEUE_TIME],
  },
  backlog: {name: ['mape_k.backlog'], by: [CONTROLLER, RESOURCE, STATE], value: [AGE, STARVED]},
};

/** @param {Data} data @returns {import('./panel-page.js').Panel[]} */
export function panels({reconciliations, backlog}) {
  const byResource = groups(reconciliations, resourceOf);
  const reports = backlog.map(cell => ofBacklog(cell, byResource.get(resourceOf(cell)) ?? []));
  const states = [...reconciliations.map(ofReconciliations), ...reports].sort((a, b) => a.at - b.at);
  const steps = [...groups(reconciliations, cell => `${cell.from} ${cell.by[CONTROLLER]}`).values()];
  /** @param {(cell: Cell) => number} valueOf @returns the highest value of each controller and step */
  const highest = valueOf =>
    steps
      .map(cells => cells.reduce((a, b) => (valueOf(b) > valueOf(a) ? b : a)))
      .map(cell => ({
        ...cell,
        series: cell.by[CONTROLLER] ?? cell.node,
        value: valueOf(cell),
        detail: resourceOf(cell),
      }));
  return [
    {
      title: 'Reconciliations',
      source: 'reconciliations',
      shows: ['reconcile-loop', 'contested-resource', 'exhausted-retries', 'stuck-reconcile'],
      draw: asLanes(
        states.map(each => ({...each, lane: resourceOf(each), shortLane: last(resourceOf(each).split(/[ /]/))})),
      ),
    },
    {
      title: 'Resources',
      source: 'reconciliations',
      isSummary: true,
      draw: asTable(
        ['Resource', 'Controller', 'Latest state', '#Reconciliations', '#Failed', '#Longest'],
        rows(states),
        'Use the filter.',
      ),
    },
    {
      title: 'Reconcile duration',
      source: 'reconciliations',
      draw: asCurves(
        highest(cell => cell.max),
        {format: duration},
      ),
    },
    {
      title: 'Queue time',
      source: 'reconciliations',
      draw: asCurves(
        highest(cell => (cell.values[QUEUE_TIME]?.max ?? 0) * 1e9),
        {format: duration},
      ),
    },
  ];
}

/** @param {Cell} cell */
const resourceOf = cell => cell.by[RESOURCE] ?? 'unknown';

/** @param {Cell} cell @returns {State} */
function ofReconciliations(cell) {
  const detail = `${counted(cell.count, 'reconciliation')} of up to ${duration(cell.max)}`;
  /** @param {Tone} tone @param {string} state */
  const as = (tone, state) => ({...cell, tone, state, detail});
  if (cell.by[OUTCOME] === 'exhausted') return as('failure', 'retries exhausted');
  if (cell.by[OUTCOME] === 'failed' || cell.errors > 0) return as('warning', 'failed');
  if (cell.by[RIVAL]) return as('warning', `overwrote ${cell.by[RIVAL]}`);
  return (cell.values[REPEATS]?.max ?? 0) >= MANY_REPEATS ? as('warning', 'in a loop') : as('usual', 'succeeded');
}

/**
 * A report covers the time since the report or reconciliation before it, and counts as no reconciliation.
 * @param {Cell} cell @param {Cell[]} reconciliations of its resource @returns {State}
 */
function ofBacklog(cell, reconciliations) {
  const seconds = cell.values[AGE]?.last ?? 0;
  const previous = reconciliations.findLast(each => each.at < cell.at)?.at ?? 0;
  const from = Math.min(cell.from, Math.max(previous, cell.at - REPORT_INTERVAL));
  const starved = cell.values[STARVED]?.last;
  const caption = starved ? `${counted(starved, 'resource')} waiting` : '';
  const report = {...cell, from, caption, count: 0, detail: `For ${duration(seconds * 1e9)}`};
  return cell.by[STATE] === 'exhausted'
    ? {...report, max: 0, tone: 'failure', state: 'retries exhausted'}
    : {...report, max: seconds * 1e9, tone: 'strong', state: 'still running'};
}

/** Resources in trouble come first, then the busiest. @param {State[]} states oldest first */
function rows(states) {
  return [...groups(states, each => `${each.by[CONTROLLER]} ${resourceOf(each)}`).values()]
    .map(all => ({all, latest: latestOf(all), count: sum(all, each => each.count)}))
    .sort((a, b) => Number(a.latest.tone === 'usual') - Number(b.latest.tone === 'usual') || b.count - a.count)
    .map(({all, latest, count}) => [
      html`<a class="clipped" href=${latest.href}>${resourceOf(latest)}</a>`,
      latest.by[CONTROLLER],
      toned(latest.tone, latest.state),
      figure(count),
      figure(sum(all, each => each.errors)),
      duration(Math.max(...all.map(each => each.max))),
    ]);
}

/** A long reconciliation has begun before the reports that it runs, and may have ended since. @param {State[]} all */
function latestOf(all) {
  const latest = last(all);
  const ended = all.findLast(each => each.count > 0);
  return ended && ended.at + ended.max / 1e6 > latest.at ? ended : latest;
}
