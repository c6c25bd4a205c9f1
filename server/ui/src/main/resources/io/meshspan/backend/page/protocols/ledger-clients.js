// @ts-check
// The panels of the ledger's view about clients, which send transactions and wait for their receipts.
import {html} from 'lit';
import {nodeLink, toned, when} from '../charts/tables.js';
import {counted, figure, groups, last, named} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asCurves, asLanes, asTable} from './drawings.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {{requests: Cell[], transactions: Span[]}} Data
 */

const SUBMIT = 'ledger.transaction_submit';
const POLL = 'ledger.receipt_poll';
const OUTCOME = 'ledger.transaction.outcome';
const AGE = 'ledger.transaction.age';

export const sources = {
  requests: {name: [SUBMIT, POLL], by: [OUTCOME], value: [AGE]},
  transactions: {q: `{ name = "${SUBMIT}" || name = "${POLL}" }`, limit: 200},
};

/** @type {Record<string, import('../charts/lanes.js').Tone>} */
const TONES = {rejected: 'failure', failed: 'failure', reverted: 'warning'};

/** @param {unknown} value */
const words = value => String(value ?? '').replaceAll('_', ' ');

/** @param {unknown} outcome */
const isInBlock = outcome => outcome === 'committed' || outcome === 'reverted';

/** @param {Span} span the latest of its transaction */
function reasonOf({attributes}) {
  const nonce = attributes['ledger.blocker.nonce'];
  const rejection = attributes['ledger.blocker.rejection'];
  if (nonce === undefined) return words(attributes['ledger.transaction.rejection']);
  if (rejection) return `waits for nonce ${nonce}, rejected: ${words(rejection)}`;
  return `waits for nonce ${nonce}${attributes['ledger.blocker.id'] ? '' : ', which is missing'}`;
}

/** @param {Span} span the latest of its transaction */
function row(span) {
  const {attributes} = span;
  const outcome = String(attributes[OUTCOME] ?? 'unknown');
  const id = attributes['ledger.transaction.id'] ?? '';
  return [
    when(span),
    nodeLink(span),
    html`<code title=${id}>${String(id).slice(0, 10)}</code>`,
    figure(attributes['ledger.transaction.nonce']),
    figure(attributes['ledger.transaction.fee']),
    AGE in attributes ? duration(Number(attributes[AGE]) * 1e9) : '–',
    toned(TONES[outcome] ?? 'usual', outcome),
    reasonOf(span),
  ];
}

/** @param {Data} data @returns {import('./panel-page.js').Panel[]} */
export const panels = ({requests, transactions}) => [
  {
    title: 'Transactions without a receipt',
    source: 'transactions',
    draw: asTable(
      ['Last seen', 'Client', 'Transaction', '#Nonce', '#Fee', '#Waited', 'Outcome', 'Reason'],
      [...groups(transactions, span => String(span.attributes['ledger.transaction.id'] ?? span.href)).values()]
        .filter(spans => !spans.some(span => isInBlock(span.attributes[OUTCOME])))
        .reverse()
        .map(spans => row(last(spans))),
    ),
  },
  {
    title: 'Receipt wait, max',
    shows: ['nonce-gap', 'low-fee', 'stuck-transaction'],
    source: 'requests',
    draw: asCurves(
      [
        ...groups(
          named(requests, POLL).filter(cell => cell.by[OUTCOME] !== 'replaced'),
          cell => `${cell.from} ${cell.node}`,
        ).values(),
      ].map(cells => ({
        ...last(cells),
        series: last(cells).node,
        value: Math.max(...cells.map(cell => cell.values[AGE]?.max ?? -Infinity)) * 1e9,
      })),
      {format: duration},
    ),
  },
  {
    title: 'Client transactions',
    shows: ['nonce-race', 'no-funds'],
    source: 'requests',
    draw: asLanes(
      requests
        .filter(cell => cell.name === SUBMIT || isInBlock(cell.by[OUTCOME]))
        .map(cell => {
          const outcome = cell.by[OUTCOME] ?? (cell.errors > 0 ? 'failed' : 'pending');
          return {
            ...cell,
            lane: `${cell.node}: ${cell.name === SUBMIT ? 'sent' : 'receipts'}`,
            tone: TONES[outcome] ?? 'usual',
            state: outcome === 'pending' ? 'accepted' : outcome,
            detail: counted(cell.count, 'transaction'),
          };
        }),
    ),
  },
];
