// @ts-check
import {html} from 'lit';
import {nodeLink, toned, when} from '../charts/tables.js';
import {byName, counted, figure, named} from '../model/sums.js';
import {duration} from '../model/time.js';
import {asCurves, asLanes, asTable} from './drawings.js';
import {culprits, keyFigures, listed} from './key-figures.js';
import * as clients from './ledger-clients.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../model/sums.js').State} State
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  blocks: {
    name: ['ledger.block_create'],
    value: ['ledger.block.height', 'ledger.block.transactions', 'ledger.block.size'],
    steps: 300,
  },
  heights: {name: ['ledger.status'], value: ['ledger.block.height'], shortestStep: 5000},
  tips: {state: 'chain-tips'},
  invalid: {state: 'invalid-proofs'},
  work: {
    name: ['ledger.transaction_commit', 'ledger.merkle_proof'],
    by: ['ledger.transaction.outcome', 'ledger.merkle.valid'],
  },
  syncs: {q: '{ name = "ledger.state_sync" && kind != server }', limit: 30},
  ...clients.sources,
};

/** @type {Record<string, Tone>} */
const TONES = {reverted: 'warning', rejected: 'failure'};

/** @param {Cell} cell */
const heightOf = cell => cell.values['ledger.block.height']?.max ?? NaN;

/** To reject a proof is no fault. @param {Cell} cell @returns {import('../charts/lanes.js').Item} */
const proofStep = cell => ({
  ...cell,
  lane: cell.node,
  tone: 'usual',
  state: cell.by['ledger.merkle.valid'] === 'false' ? 'checked: invalid' : 'created or valid',
});

/** @param {State} proof @returns {import('../charts/lanes.js').Item} */
const invalidProof = ({node, at, href, maker}) => ({
  lane: node,
  from: at,
  href,
  tone: maker ? 'failure' : 'warning',
  state: maker ? 'made an invalid proof' : 'invalid, maker unknown',
});

/** @param {Record<'blocks' | 'heights' | 'work', Cell[]> & Record<'tips' | 'invalid', State[]> & {syncs: Span[]} & clients.Data} data @returns {Panel[]} */
export function panels({blocks, heights, tips, invalid, work, syncs, ...ofClients}) {
  // Every node creates each block, and one that catches up does so late.
  let highest = -1;
  const strip = blocks.filter(cell => heightOf(cell) > highest && (highest = heightOf(cell)) >= 0);
  const isFinal = tips.some(tip => tip.final);
  const behind = tips.filter(tip => tip.behind > 0);
  const forked = tips.filter(tip => tip.outvoted);
  const proofs = named(work, 'ledger.merkle_proof');
  const makers = invalid.flatMap(proof => proof.maker ?? []);
  const namesOf = (/** @type {State[]} */ some) => some.map(tip => tip.node);
  return [
    keyFigures(['tips', 'invalid'], tips, () => [
      tips.length > 0 && {label: 'Height', value: figure(Math.max(...tips.map(tip => tip.height)))},
      tips.some(tip => tip.hash) && culprits('On another chain', namesOf(forked), isFinal ? 'bad' : 'warn'),
      tips.length > 0 &&
        culprits(
          'Behind',
          namesOf(behind),
          'warn',
          `by up to ${counted(Math.max(...behind.map(tip => tip.behind)), 'block')}`,
        ),
      proofs.length + invalid.length > 0 && {
        label: 'Invalid proofs',
        value: figure(invalid.length),
        tone: invalid.length > 0 ? 'bad' : '',
        note: makers.length > 0 && `made by ${listed(makers)}`,
      },
    ]),
    {
      title: 'Newest block of each node',
      source: 'tips',
      shows: ['ledger-fork'],
      isSummary: true,
      draw: asTable(
        ['Node', 'Time', '#Height', '#Blocks behind', 'Hash', 'Differs from'],
        tips
          .toSorted((a, b) => Number(b.outvoted) - Number(a.outvoted) || b.behind - a.behind || byName(a.node, b.node))
          .map(tip => [
            nodeLink(tip),
            when(tip),
            figure(tip.height),
            toned(tip.behind > 0 ? 'warning' : 'usual', figure(tip.behind)),
            html`<code title=${tip.hash}>${tip.hash.slice(0, 12)}</code>`,
            tip.rivals.length > 0
              ? toned(!tip.outvoted ? 'usual' : isFinal ? 'failure' : 'warning', listed(tip.rivals))
              : '',
          ]),
      ),
    },
    ...clients.panels(ofClients),
    {
      title: 'Block height',
      source: 'blocks',
      shows: ['stalled-chain'],
      draw: asCurves(
        (heights.length > 0 ? heights : blocks).map(cell => ({...cell, series: cell.node, value: heightOf(cell)})),
        {fitsRange: true},
      ),
    },
    {
      title: 'Transactions per block',
      source: 'blocks',
      draw: asCurves(
        strip.map(cell => ({
          ...cell,
          series: 'Transactions',
          value: cell.values['ledger.block.transactions']?.last,
          detail: `Block ${heightOf(cell)}, ${figure(cell.values['ledger.block.size']?.last)} bytes`,
        })),
        {asColumns: true},
      ),
    },
    {
      title: 'Block time',
      source: 'blocks',
      draw: asCurves(
        strip.slice(1).map((cell, index) => ({
          ...cell,
          series: 'Interval',
          value: ((cell.at - strip[index].at) * 1e6) / (heightOf(cell) - heightOf(strip[index])),
          detail: `Block ${heightOf(cell)}`,
        })),
        {format: duration},
      ),
    },
    {
      title: 'Transactions',
      source: 'work',
      draw: asLanes(
        named(work, 'ledger.transaction_commit').map(cell => {
          const state = cell.by['ledger.transaction.outcome'] ?? 'committed';
          return {
            ...cell,
            lane: cell.node,
            tone: TONES[state] ?? 'usual',
            state,
            detail: counted(cell.count, 'transaction'),
          };
        }),
      ),
    },
    {
      title: 'Merkle proofs',
      shows: ['invalid-proof'],
      source: 'work',
      draw: asLanes([...proofs.map(proofStep), ...invalid.map(invalidProof)]),
    },
    {
      title: 'Block sync',
      source: 'syncs',
      draw: asTable(
        ['Time', 'Node', 'Peer', 'Heights', '#Blocks', '#Duration', 'Error'],
        syncs
          .toReversed()
          .map(span => [
            when(span),
            nodeLink(span),
            span.attributes['ledger.sync.peer'],
            `${figure(span.attributes['ledger.sync.from_height'])} to ${figure(span.attributes['ledger.sync.to_height'])}`,
            figure(span.attributes['ledger.sync.blocks']),
            duration(span.nanos),
            span.error && toned('failure', span.error),
          ]),
      ),
    },
  ];
}
