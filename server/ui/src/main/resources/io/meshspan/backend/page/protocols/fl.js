// @ts-check
import {grid} from '../charts/tables.js';
import {byName, figure, groups, last, named} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asCurves} from './drawings.js';
import {culprits, keyFigures} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../model/sums.js').State} State
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  results: {state: 'rounds'},
  rounds: {
    q: '{ name = "fl.aggregation" || name = "fl.local_training" || (name = "fl.model_upload" && kind != server) }',
    limit: 300,
  },
  sums: {name: ['fl.aggregation', 'fl.local_training'], value: ['fl.loss', 'fl.accuracy', 'fl.round']},
};

const MOST_ROUNDS = 14;

// A client is slow against the median of the others. A shorter delay holds up no round.
const SLOW_FACTOR = 3;
const MIN_DELAY_NANOS = 0.5e9;

/** @param {{results: State[], rounds: Span[], sums: Cell[]}} data @returns {Panel[]} */
export function panels({results, rounds, sums}) {
  const byRound = groups(rounds, span => String(span.attributes['fl.round']));
  const clients = [
    ...new Set(rounds.flatMap(span => (span.name === 'fl.aggregation' ? missing(span) : clientOf(span)))),
  ].sort(byName);
  const ofModel = (/** @type {string} */ key) =>
    named(sums, 'fl.aggregation').map(cell => ({
      ...cell,
      series: 'Model',
      value: cell.values[key]?.last,
      detail: `Round ${figure(cell.values['fl.round']?.last)}`,
    }));
  const result = results.find(each => each.aggregated);
  /** @param {string} client @param {string} round */
  const partOf = (client, round) =>
    part(client, byRound.get(round) ?? [], results.find(each => `${each.round}` === round)?.outvoted ?? []);
  return [
    keyFigures('results', results, () => [
      result && {label: 'Last round', value: result.round},
      progress('Accuracy', 'accuracy', results),
      progress('Loss', 'loss', results),
      result &&
        (byRound.has(`${result.round}`) || result.outvoted.length > 0) &&
        culprits(
          'Clients with problems',
          [
            ...result.outvoted,
            ...clients.filter(client => (partOf(client, `${result.round}`)?.tone ?? 'usual') !== 'usual'),
          ],
          'warn',
        ),
    ]),
    {
      title: 'Clients by round',
      shows: ['stale-model'],
      source: 'rounds',
      draw: () => grid('client \\ round', clients, [...byRound.keys()].slice(-MOST_ROUNDS), partOf),
    },
    {
      title: 'Training time',
      shows: ['straggler'],
      source: 'sums',
      draw: asCurves(
        named(sums, 'fl.local_training').map(cell => ({...cell, series: cell.node, value: cell.max})),
        {format: duration},
      ),
    },
    {title: 'Model loss', source: 'sums', draw: asCurves(ofModel('fl.loss'))},
    {
      title: 'Model accuracy',
      source: 'sums',
      draw: asCurves(ofModel('fl.accuracy')),
    },
  ];
}

/** @param {string} label @param {string} key @param {State[]} results the highest round first */
function progress(label, key, results) {
  const known = results.filter(each => key in each);
  const notes = [
    known[0] !== results.find(each => each.aggregated) && `in round ${known[0]?.round}`,
    known.length > 1 && `from ${figure(last(known)[key])} in round ${last(known).round}`,
  ];
  return known.length > 0 && {label, value: figure(known[0][key]), note: notes.filter(Boolean).join(', ')};
}

/** @param {Span} span */
const clientOf = span => String(span.attributes['fl.client.id'] ?? span.node);

/** @param {Span} aggregation @returns {string[]} */
const missing = aggregation => [aggregation.attributes['fl.missing.ids'] ?? []].flat().map(String);

/** @param {string} client @param {Span[]} spans of a round @param {string[]} outvoted @returns {ReturnType<Parameters<typeof grid>[3]>} */
function part(client, spans, outvoted) {
  const [aggregation] = named(spans, 'fl.aggregation');
  const [training, upload] = ['fl.local_training', 'fl.model_upload'].map(name =>
    named(spans, name).findLast(span => clientOf(span) === client),
  );
  const detail = training && duration(training.nanos);
  if (aggregation?.events.some(event => event.name === 'fl.outlier' && event.attributes['fl.client.id'] === client))
    return {tone: 'failure', text: 'outlier', detail, href: aggregation.href};
  const isMissed = aggregation && missing(aggregation).includes(client);
  if (training && (isMissed || upload?.error)) return {tone: 'warning', text: 'late', detail, href: training.href};
  if (isMissed) return {tone: 'failure', text: 'missing', href: aggregation.href};
  const peers = named(spans, 'fl.local_training').filter(span => span !== training);
  if (training && outvoted.includes(client)) return {tone: 'failure', text: 'other model', detail, href: training.href};
  const usual = peers.map(span => span.nanos).sort((a, b) => a - b)[peers.length >> 1];
  if (training && training.nanos > Math.max(SLOW_FACTOR * usual, usual + MIN_DELAY_NANOS))
    return {tone: 'warning', text: 'slow', detail, href: training.href};
  const latest = upload ?? training;
  return (
    latest && {
      tone: latest.error ? 'failure' : 'usual',
      text: latest.error ? 'failed' : upload ? 'uploaded' : 'trained',
      detail,
      href: latest.href,
    }
  );
}
