// @ts-check
import {html} from 'lit';
import {nodeLink, toned, when} from '../charts/tables.js';
import {counted, groups} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asCurves, asLanes, asTable} from './drawings.js';
import {culprits, keyFigures} from './key-figures.js';
import * as controllers from './reconciliations.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../model/sums.js').State} State
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  ...controllers.sources,
  periods: {state: 'loops'},
  cycles: {name: ['mape_k.cycle'], by: ['mape_k.cycle.outcome'], steps: 400},
  phases: {
    q: '{ span.mape_k.cycle.outcome = "failed" || span.mape_k.anomalies.count > 0 || span.mape_k.actions.executed > 0 || span.mape_k.actions.failed > 0 }',
    limit: 120,
  },
};

/** @type {Record<string, Tone>} */
const TONES = {healed: 'strong', degraded: 'warning', failed: 'failure', succeeded: 'usual', skipped: 'warning'};

/** So that the cycles are on the screen too. */
const MOST_EPISODES = 6;

/** @param {Cell} cell */
const outcomeOf = cell => cell.by['mape_k.cycle.outcome'] ?? (cell.errors > 0 ? 'failed' : 'healthy');

/** @param {{periods: State[], cycles: Cell[], phases: Span[]} & controllers.Data} data @returns {Panel[]} */
export const panels = ({periods, cycles, phases, ...ofControllers}) => [
  keyFigures('periods', cycles, () => figures(periods)),
  {
    title: 'Anomalies and actions',
    source: 'phases',
    shows: ['futile-action', 'flapping-action'],
    isSummary: true,
    draw: asTable(
      ['Since', 'Node', 'Anomalies', 'Actions', 'Result'],
      episodes(periods, phases),
      '',
      Math.max(MOST_EPISODES, periods.filter(isUnwell).length),
    ),
  },
  {
    title: 'Cycles',
    source: 'cycles',
    draw: asLanes(
      cycles.map(cell => ({
        ...cell,
        lane: cell.node,
        tone: TONES[outcomeOf(cell)] ?? 'usual',
        state: outcomeOf(cell),
        detail: `Duration ${duration(cell.max)}`,
      })),
    ),
  },
  {
    title: 'Time to recover',
    source: 'periods',
    draw: asCurves(healings(periods), {format: duration, asColumns: true}),
  },
  {
    title: 'Cycle duration',
    source: 'cycles',
    draw: asCurves(
      cycles.map(cell => ({...cell, series: cell.node, value: cell.max})),
      {format: duration},
    ),
  },
  ...controllers.panels(ofControllers),
];

/** @param {State} period */
const isUnwell = ({healthy, until}) => !healthy && !until;

/** @param {State[]} periods @returns {Array<import('../parts/stats.js').Stat | false>} */
function figures(periods) {
  const times = healings(periods).map(each => each.value);
  return [
    periods.length > 0 &&
      culprits(
        'Not healthy',
        periods.filter(isUnwell).map(each => each.node),
        'warn',
      ),
    periods.length > 0 && {label: 'Recoveries', value: times.length},
    times.length > 0 && {label: 'Longest time to recover', value: duration(Math.max(...times))},
  ];
}

/** A row for each period with trouble, the current ones first. @param {State[]} periods @param {Span[]} phases */
const episodes = (periods, phases) =>
  periods.flatMap(period => {
    const spans = phases.filter(
      ({node, at}) => node === period.node && at >= period.at && at < (period.until ?? Infinity),
    );
    return period.healthy && spans.length === 0 ? [] : [episode(period, spans)];
  });

/** @param {State} period @param {Span[]} spans */
function episode(period, spans) {
  /** @param {string} name @param {(attributes: Record<string, any>) => [Tone, string]} lineOf */
  const lines = (name, lineOf) =>
    [
      ...groups(
        spans.flatMap(span => span.events.filter(it => it.name === name).map(it => lineOf(it.attributes))),
        String,
      ).values(),
    ].map(
      same =>
        html`<div>
          ${toned(...same[0])} ${same.length > 1 ? html`<span class="muted">× ${same.length}</span>` : ''}
        </div>`,
    );
  const actions = lines('mape_k.action', ({'mape_k.action.outcome': outcome = 'succeeded', ...each}) => [
    TONES[outcome] ?? 'usual',
    `${each['mape_k.action.kind']} ${each['mape_k.action.target'] ?? ''}${outcome === 'succeeded' ? '' : `: ${outcome}`}`,
  ]);
  const failure = spans.find(span => span.attributes['mape_k.cycle.outcome'] === 'failed');
  if (failure) actions.push(html`${toned('failure', `Cycle failed${failure.error ? `: ${failure.error}` : ''}`)}`);
  return [
    when(period.healthy ? spans[0] : period),
    nodeLink(period),
    lines('mape_k.anomaly', each => [
      'usual',
      `${each['mape_k.anomaly.kind']} ${each['mape_k.anomaly.subject'] ?? ''}`,
    ]),
    actions.length > 0 ? actions : spans.length > 0 ? 'none' : '',
    period.healthy
      ? 'healthy'
      : period.until
        ? `healthy after ${duration((period.until - period.at) * 1e6)}`
        : toned('warning', `not healthy after ${counted(period.cycles, 'cycle')}`),
  ];
}

/** From the first cycle that is not healthy to the next that is. @param {State[]} periods */
const healings = periods =>
  periods.flatMap(({healthy, node, at, until, href}) =>
    healthy || !until ? [] : {series: node, at, href, value: (until - at) * 1e6},
  );
