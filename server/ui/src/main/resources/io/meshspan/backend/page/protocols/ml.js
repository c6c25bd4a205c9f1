// @ts-check
import {curves} from '../charts/curves.js';
import {counted, figure, mean, named} from '../model/sums.js';
import {duration} from '../model/time.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('./protocol-view.js').Panel} Panel
 */

export const sources = {
  sums: {
    name: ['ml.inference', 'ml.evaluation', 'ml.training'],
    by: ['ml.model.name'],
    value: ['ml.evaluation.accuracy', 'ml.evaluation.examples', 'ml.training.loss'],
  },
};

/** @param {{sums: Cell[]}} data @returns {Panel[]} */
export function panels({sums}) {
  const hasSeveral = new Set(sums.map(cell => cell.by['ml.model.name'])).size > 1;
  /**
   * @param {string} name
   * @param {(cell: Cell) => number | undefined} valueOf
   * @param {(cell: Cell) => string} detailOf
   */
  const points = (name, valueOf, detailOf) =>
    named(sums, name).map(cell => ({
      ...cell,
      series: hasSeveral ? `${cell.by['ml.model.name']} on ${cell.node}` : cell.node,
      value: valueOf(cell),
      detail: detailOf(cell),
    }));
  const examples = (/** @type {Cell} */ cell) => `${figure(cell.values['ml.evaluation.examples']?.last)} examples`;
  return [
    {
      title: 'Time of an inference',
      source: 'sums',
      draw: (frame, title) =>
        curves(
          title,
          points(
            'ml.inference',
            cell => cell.mean,
            cell => counted(cell.count, 'inference'),
          ),
          frame,
          {format: duration},
        ),
    },
    {
      title: 'Accuracy',
      source: 'sums',
      draw: (frame, title) =>
        curves(
          title,
          points('ml.evaluation', cell => cell.values['ml.evaluation.accuracy']?.last, examples),
          frame,
        ),
    },
    {
      title: 'Examples in an evaluation',
      source: 'sums',
      draw: (frame, title) =>
        curves(
          title,
          points(
            'ml.evaluation',
            cell => cell.values['ml.evaluation.examples']?.last,
            () => '',
          ),
          frame,
        ),
    },
    {
      title: 'Loss in training',
      source: 'sums',
      draw: (frame, title) =>
        curves(
          title,
          points(
            'ml.training',
            cell => mean(cell.values['ml.training.loss']),
            () => '',
          ),
          frame,
        ),
    },
  ];
}
