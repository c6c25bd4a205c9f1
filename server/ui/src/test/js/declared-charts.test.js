import assert from 'node:assert/strict';
import {test} from 'node:test';
import {model, seeded} from './model.js';

const {combined, sourcesOf} = await model('declared-charts');
const total = numbers => numbers.reduce((a, b) => a + b, 0);

test('a statistic of cells is that of their spans', () => {
  const random = seeded(7);
  const steps = Array.from({length: 30}, () => Array.from({length: 1 + random(20)}, () => random(1000)));
  const cells = steps.map(own => ({
    count: own.length,
    values: {
      size: {count: own.length, sum: total(own), min: Math.min(...own), max: Math.max(...own), last: own.at(-1)},
    },
  }));
  const all = steps.flat();

  const found = ['sum', 'mean', 'min', 'max', 'last'].map(statistic => combined({value: 'size', statistic}, cells));

  assert.deepEqual(found, [total(all), total(all) / all.length, Math.min(...all), Math.max(...all), all.at(-1)]);
});

test('only states and last values are read from before the range', () => {
  const attributes = new Map([
    ['size', {type: 'int'}],
    ['role', {type: 'string'}],
  ]);
  const chart = (value, statistic) => ({span: 'own.report', value, statistic, by: ['node']});

  const {sources, names} = sourcesOf([chart('size', 'sum'), chart('size', 'last'), chart('role', 'mean')], {
    attributes,
  });

  assert.deepEqual(
    names.map(name => 'lookback' in sources[name]),
    [false, true, true],
  );
});
