import assert from 'node:assert/strict';
import {test} from 'node:test';
import {model} from './model.js';

const {warningsOf} = await model('warnings');
const kindsOf = (answer, route) => warningsOf(answer, `/api/meshspan/${route}`).map(each => each.kind);

test('a partial answer is incomplete, and one from a sample an estimate', () => {
  assert.deepEqual(kindsOf({partial: true}, 'sums?name=x'), ['partial']);
  assert.deepEqual(kindsOf({partial: true, readShare: 0.2}, 'service-map?start=1'), ['sampled']);
});

test('a complete answer, and a list that has more entries, need no warning', () => {
  assert.deepEqual(kindsOf({partial: false, readShare: 1}, 'service?name=x'), []);
  assert.deepEqual(kindsOf(null, 'silences'), []);
  assert.deepEqual(kindsOf({partial: true}, 'spans?q=x'), []);
  assert.deepEqual(kindsOf({partial: true}, 'file/search?limit=20'), []);
});

test("the store's warning is not repeated, and does not hide another", () => {
  const warnings = [{kind: 'partial', message: 'A shard is missing.'}];
  assert.deepEqual(kindsOf({partial: true, warnings}, 'sums?'), ['partial']);
  assert.deepEqual(kindsOf({partial: true, readShare: 0.2, warnings}, 'service?'), ['partial', 'sampled']);
});
