// @ts-check
import {html} from 'lit';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {counted, groups, last} from '../model/sums.js';
import {duration} from '../model/time.js';
import {culprits, keyFigures, latestBy} from './key-figures.js';
import * as controllers from './reconciliations.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  ...controllers.sources,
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

/** @param {{cycles: Cell[], phases: Span[]} & controllers.Data} data @returns {Panel[]} */
export const panels = ({cycles, phases, ...ofControllers}) => [
  keyFigures('cycles', cycles, () => figures(cycles)),
  {
    title: 'Anomalies and actions',
    source: 'phases',
    shows: ['futile-action', 'flapping-action'],
    isSummary: true,
    draw: (_, title) =>
      table(
        title,
        ['Since', 'Node', 'Anomalies', 'Actions', 'Result'],
        [...groups(phases, span => `${span.node} ${healthyAfter(span, cycles)?.at}`).values()]
          .reverse()
          .map(spans => episode(spans, cycles)),
        undefined,
        MOST_EPISODES,
      ),
  },
  {
    title: 'Cycles',
    source: 'cycles',
    draw: (frame, title) =>
      lanes(
        title,
        cycles.map(cell => ({
          ...cell,
          lane: cell.node,
          tone: TONES[outcomeOf(cell)] ?? 'usual',
          state: outcomeOf(cell),
          detail: `Duration ${duration(cell.max)}`,
        })),
        frame,
      ),
  },
  {
    title: 'Time to recover',
    source: 'cycles',
    draw: (frame, title) => curves(title, healings(cycles), frame, {format: duration, asColumns: true}),
  },
  {
    title: 'Cycle duration',
    source: 'cycles',
    draw: (frame, title) =>
      curves(
        title,
        cycles.map(cell => ({...cell, series: cell.node, value: cell.max})),
        frame,
        {format: duration},
      ),
  },
  ...controllers.panels(ofControllers),
];

/** @param {Cell[]} cycles @returns {Array<import('../parts/stats.js').Stat | false>} */
function figures(cycles) {
  const times = healings(cycles).map(each => each.value);
  const unwell = latestBy(cycles, cell => cell.node).filter(cell => outcomeOf(cell) !== 'healthy');
  return [
    cycles.length > 0 &&
      culprits(
        'Not healthy',
        unwell.map(cell => cell.node),
        'warn',
      ),
    cycles.length > 0 && {label: 'Recoveries', value: times.length},
    times.length > 0 && {label: 'Longest time to recover', value: duration(Math.max(...times))},
  ];
}

/** @param {Span} span @param {Cell[]} cycles */
const healthyAfter = ({node, at}, cycles) =>
  cycles.find(cell => cell.node === node && cell.at > at && outcomeOf(cell) === 'healthy');

/** A row for a node's cycles between two healthy ones. @param {Span[]} spans @param {Cell[]} cycles */
function episode(spans, cycles) {
  const [first] = spans;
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
  const healthy = healthyAfter(last(spans), cycles);
  return [
    when(first),
    nodeLink(first),
    lines('mape_k.anomaly', each => [
      'usual',
      `${each['mape_k.anomaly.kind']} ${each['mape_k.anomaly.subject'] ?? ''}`,
    ]),
    actions.length > 0 ? actions : 'none',
    healthy
      ? `healthy after ${duration((healthy.at - first.at) * 1e6)}`
      : toned('warning', `not healthy after ${counted(groups(spans, span => span.trace).size, 'cycle')}`),
  ];
}

/** From the first cycle that is not healthy to the next that is. @param {Cell[]} cycles */
function healings(cycles) {
  /** @type {Map<string, Cell>} */
  const unhealthy = new Map();
  return cycles.flatMap(cell => {
    const first = unhealthy.get(cell.node);
    if (outcomeOf(cell) !== 'healthy') {
      unhealthy.set(cell.node, first ?? cell);
      return [];
    }
    unhealthy.delete(cell.node);
    return first ? [{...first, series: cell.node, value: (cell.at - first.at) * 1e6}] : [];
  });
}
