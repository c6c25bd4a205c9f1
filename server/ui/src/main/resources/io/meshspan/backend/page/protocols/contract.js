// @ts-check
import {html} from 'lit';
import {toned, when} from '../charts/tables.js';
import {figure, groups, last, splitByStatus, sum} from '../model/sums.js';
import {asLanes, asTable} from './drawings.js';
import {culprits, keyFigures, violations} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./panel-page.js').Panel} Panel
 */

const OUTCOME = 'contract.call.outcome';

export const sources = {
  calls: {name: ['contract.call'], by: ['contract.function', OUTCOME], steps: 90},
  // In one step, or thousands of contracts would be more sums than an answer has.
  gas: {
    name: ['contract.call'],
    by: ['contract.address', 'contract.function', OUTCOME],
    value: ['contract.gas.used'],
    steps: 1,
  },
  failures: {
    q: '{ span.contract.call.outcome = "reverted" || span.contract.call.outcome = "out_of_gas" || span.contract.call.outcome = "rejected" }',
    limit: 150,
  },
};

/** @type {Record<string, Tone>} */
const TONES = {reverted: 'failure', out_of_gas: 'warning', rejected: 'failure', failed: 'failure', pending: 'warning'};

/** So that the table of gas is on the screen too. */
const MOST_FAILURES = 5;

/** @param {unknown} signature */
const shortName = signature => `${String(signature ?? 'fallback').replace(/\(.*/, '')}()`;

/** @param {Cell} cell */
const outcomeOf = cell =>
  cell.by[OUTCOME] ?? (cell.errors === 0 ? 'success' : cell.kind === 'CLIENT' ? 'failed' : 'reverted');

/** @param {Cell} cell */
const isExecuted = cell => !['pending', 'rejected', 'failed'].includes(outcomeOf(cell));

/** Every node executes a transaction, while a client records each call once. @param {Span} span */
const callOf = span => ('contract.call.mode' in span.attributes ? span.href : span.trace);

/** @param {Cell[]} cells */
const gasOf = cells => sum(cells, cell => cell.values['contract.gas.used']?.sum);

/** @param {Cell[]} cells @returns {Array<import('../parts/stats.js').Stat | false>} */
function figures(cells) {
  if (cells.length === 0) return [];
  const failed = cells.filter(cell => !['success', 'pending'].includes(outcomeOf(cell)));
  const nameOf = (/** @type {Cell} */ cell) => shortName(cell.by['contract.function']);
  const [[name, costliest]] = [...groups(cells, nameOf)].sort(([, a], [, b]) => gasOf(b) - gasOf(a));
  const [all, failures] = [cells, failed].map(some => figure(sum(some, cell => cell.count)));
  return [
    {label: 'Failed executions', value: `${failures} of ${all}`},
    culprits('Failing functions', failed.map(nameOf), 'warn'),
    gasOf(cells) > 0 && {label: 'Most gas', value: name, note: `${figure(gasOf(costliest))} with its inner calls`},
  ];
}

/** A client is the caller, unless its span names an account. @param {Span} span */
const callerOf = ({kind, node, attributes}) => attributes['contract.caller'] ?? (kind === 'CLIENT' ? node : '');

/** @param {{calls: Cell[], gas: Cell[], failures: Span[]}} data @returns {Panel[]} */
export const panels = ({calls, gas, failures}) => [
  keyFigures('gas', [], frame => [...violations(frame), ...figures(splitByStatus(gas, OUTCOME))]),
  {
    title: 'Failed calls',
    source: 'failures',
    draw: asTable(
      ['Time', 'Function', 'Outcome', 'Reason', '#Gas used', '#Gas limit', 'Caller'],
      [...groups(failures, callOf).values()].reverse().map(spans => {
        const [span] = spans;
        const outcome = String(span.attributes[OUTCOME]);
        return [
          when(span),
          shortName(span.attributes['contract.function']),
          toned(TONES[outcome], outcome.replaceAll('_', ' ')),
          span.error || span.attributes['contract.error'],
          figure(span.attributes['contract.gas.used']),
          figure(span.attributes['contract.gas.limit']),
          spans.map(callerOf).find(Boolean) ?? 'unknown',
        ];
      }),
      undefined,
      MOST_FAILURES,
    ),
  },
  {
    title: gas.every(cell => cell.kind === 'CLIENT') ? 'Gas' : 'Gas, all nodes',
    source: 'gas',
    draw: asTable(
      ['Function', 'Contract', '#Executions', '#Failed', '#Mean gas', '#Max gas', '#Total gas'],
      [
        ...groups(
          splitByStatus(gas, OUTCOME).filter(isExecuted),
          cell => `${cell.by['contract.address']} ${cell.by['contract.function']}`,
        ).values(),
      ]
        .sort((a, b) => gasOf(b) - gasOf(a))
        .map(cells => {
          const used = cells.flatMap(cell => cell.values['contract.gas.used'] ?? []);
          const {by, href} = last(cells);
          return [
            html`<a href=${href}>${shortName(by['contract.function'])}</a>`,
            html`<code>${by['contract.address']?.slice(0, 10)}</code>`,
            figure(sum(cells, cell => cell.count)),
            figure(sum(cells, cell => (outcomeOf(cell) === 'success' ? 0 : cell.count))),
            figure(sum(used, each => each.sum) / sum(used, each => each.count)),
            figure(Math.max(...used.map(each => each.max))),
            figure(gasOf(cells)),
          ];
        }),
    ),
  },
  {
    title: 'Calls by function',
    shows: ['revert', 'out-of-gas'],
    source: 'calls',
    draw: asLanes(
      calls.map(cell => ({
        ...cell,
        lane: shortName(cell.by['contract.function']),
        tone: TONES[outcomeOf(cell)] ?? 'usual',
        state: outcomeOf(cell).replaceAll('_', ' '),
      })),
    ),
  },
];
