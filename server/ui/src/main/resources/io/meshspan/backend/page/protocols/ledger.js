// @ts-check
import {html} from 'lit';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {byName, counted, figure, groups, last, named, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {culprits, keyFigures, latestBy, listed} from './key-figures.js';
import * as clients from './ledger-clients.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/sums.js').Span} Span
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
  newest: {q: '{ name = "ledger.block_create" || name = "ledger.status" }', limit: 300},
  work: {
    name: ['ledger.transaction_commit', 'ledger.merkle_proof'],
    by: ['ledger.transaction.outcome', 'ledger.merkle.valid'],
  },
  syncs: {q: '{ name = "ledger.state_sync" && kind != server }', limit: 30},
  ...clients.sources,
};

/** @type {Record<string, Tone>} */
const TONES = {reverted: 'warning', rejected: 'failure'};

/** Longer than a block takes to all nodes, and a span to the backend. */
const IN_FLIGHT_MILLIS = 10_000;

/** @param {Cell} cell */
const heightOf = cell => cell.values['ledger.block.height']?.max ?? NaN;

/**
 * Each node's height, how far that is behind, and who has another block than its newest.
 * @param {Cell[]} cells with heights, oldest first @param {Span[]} spans the newest, with hashes
 */
function tipsOf(cells, spans) {
  const blocks = spans
    .filter(span => span.attributes['ledger.block.hash'])
    .map(({node, attributes}) => ({
      node,
      height: attributes['ledger.block.height'],
      hash: String(attributes['ledger.block.hash']),
    }));
  const known = cells.filter(cell => heightOf(cell) >= 0);
  const settled = known.filter(cell => last(known).at - cell.at > IN_FLIGHT_MILLIS);
  // If only its producer records a block, the other nodes' heights are unknown.
  const isShared = [...groups(known, heightOf).values()].some(same => groups(same, cell => cell.node).size > 1);
  const head = isShared ? Math.max(...settled.map(heightOf)) : 0;
  return latestBy(known, cell => cell.node)
    .sort((a, b) => byName(a.node, b.node))
    .map(cell => {
      const own = blocks.findLast(block => block.node === cell.node);
      const peers = latestBy(
        blocks.filter(block => block.height === own?.height),
        block => block.node,
      );
      const rivals = peers.filter(block => block.hash !== own?.hash).map(block => block.node);
      const height = Math.max(heightOf(cell), Number(own?.height) || 0);
      const isOutvoted = rivals.length > 0 && 2 * rivals.length >= peers.length;
      return {...cell, height, hash: own?.hash ?? '', behind: Math.max(0, head - height), rivals, isOutvoted};
    });
}

/** @param {Record<'blocks' | 'heights' | 'work', Cell[]> & Record<'newest' | 'syncs', Span[]> & clients.Data} data @returns {Panel[]} */
export function panels({blocks, heights, newest, work, syncs, ...ofClients}) {
  // Every node creates each block, and one that catches up does so late.
  let highest = -1;
  const strip = blocks.filter(cell => heightOf(cell) > highest && (highest = heightOf(cell)) >= 0);
  // Heights of different chains cannot be compared.
  const isOneChain = groups(newest, span => span.attributes['ledger.chain.id']).size < 2;
  const tips = isOneChain ? tipsOf(heights.length > 0 ? heights : blocks, newest) : [];
  const isFinal = newest.some(span => String(span.attributes['ledger.block.final']) === 'true');
  const behind = tips.filter(tip => tip.behind > 0);
  const forked = tips.filter(tip => tip.isOutvoted);
  const proofs = named(work, 'ledger.merkle_proof');
  const invalid = sum(proofs, cell => (cell.by['ledger.merkle.valid'] === 'false' ? cell.count : 0));
  const namesOf = (/** @type {Cell[]} */ some) => some.map(tip => tip.node);
  return [
    keyFigures('blocks', newest, () => [
      tips.length > 0 && {label: 'Height', value: figure(Math.max(...tips.map(tip => tip.height)))},
      tips.some(tip => tip.hash) && culprits('On another chain', namesOf(forked), isFinal ? 'bad' : 'warn'),
      tips.length > 0 &&
        culprits(
          'Behind',
          namesOf(behind),
          'warn',
          `by up to ${counted(Math.max(...behind.map(tip => tip.behind)), 'block')}`,
        ),
      proofs.length > 0 && {label: 'Invalid proofs', value: figure(invalid), tone: invalid > 0 ? 'bad' : ''},
    ]),
    {
      title: 'Newest block of each node',
      source: 'blocks',
      shows: ['ledger-fork'],
      isSummary: true,
      draw: (_, title) =>
        table(
          title,
          ['Node', 'Time', '#Height', '#Blocks behind', 'Hash', 'Differs from'],
          tips.map(tip => [
            nodeLink(tip),
            when(tip),
            figure(tip.height),
            toned(tip.behind > 0 ? 'warning' : 'usual', figure(tip.behind)),
            html`<code title=${tip.hash}>${tip.hash.slice(0, 12)}</code>`,
            tip.rivals.length > 0 ? toned(isFinal ? 'failure' : 'warning', listed(tip.rivals)) : '',
          ]),
        ),
    },
    ...clients.panels(ofClients),
    {
      title: 'Block height',
      source: 'blocks',
      shows: ['stalled-chain'],
      draw: (frame, title) =>
        curves(
          title,
          (heights.length > 0 ? heights : blocks).map(cell => ({...cell, series: cell.node, value: heightOf(cell)})),
          frame,
          {fitsRange: true},
        ),
    },
    {
      title: 'Transactions per block',
      source: 'blocks',
      draw: (frame, title) =>
        curves(
          title,
          strip.map(cell => ({
            ...cell,
            series: 'Transactions',
            value: cell.values['ledger.block.transactions']?.last,
            detail: `Block ${heightOf(cell)}, ${figure(cell.values['ledger.block.size']?.last)} bytes`,
          })),
          frame,
          {asColumns: true},
        ),
    },
    {
      title: 'Block time',
      source: 'blocks',
      draw: (frame, title) =>
        curves(
          title,
          strip.slice(1).map((cell, index) => ({
            ...cell,
            series: 'Interval',
            value: ((cell.at - strip[index].at) * 1e6) / (heightOf(cell) - heightOf(strip[index])),
            detail: `Block ${heightOf(cell)}`,
          })),
          frame,
          {format: duration},
        ),
    },
    {
      title: 'Transactions',
      source: 'work',
      draw: (frame, title) =>
        lanes(
          title,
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
          frame,
        ),
    },
    {
      title: 'Merkle proofs',
      shows: ['invalid-proof'],
      source: 'work',
      draw: (frame, title) =>
        lanes(
          title,
          proofs.map(cell => {
            const isInvalid = cell.by['ledger.merkle.valid'] === 'false';
            return {
              ...cell,
              lane: cell.node,
              tone: isInvalid ? 'failure' : 'usual',
              state: isInvalid ? 'invalid' : 'created or valid',
            };
          }),
          frame,
        ),
    },
    {
      title: 'Block sync',
      source: 'syncs',
      draw: (_, title) =>
        table(
          title,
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
