import assert from 'node:assert/strict';
import {test} from 'node:test';
import {model, seeded} from './model.js';

const {overdue, updatesOf} = await model('convergence');
const NODES = ['a', 'b', 'c', 'd', 'e'];

/** An update every second, for two minutes. From `splitAt` on, it reaches only its origin's side. */
function gossip(random, minority, splitAt, healAt = Infinity) {
  return Array.from({length: 120}, (_, second) => {
    const origin = NODES[(second + 5 * random(9)) % 5];
    const span = (name, node, delay) => {
      const at = 1000 * second + delay;
      return {name, node, at, trace: `${second}`, linkedTraces: [], attributes: {'crdt.key': 'users'}};
    };
    const isSplit = second >= splitAt && second < healAt;
    const reached = NODES.filter(
      node => node !== origin && (!isSplit || minority.includes(node) === minority.includes(origin)),
    );
    return [span('crdt.broadcast', origin, 0), ...reached.map(node => span('crdt.merge', node, 1 + random(900)))];
  })
    .flat()
    .sort((a, b) => a.at - b.at);
}

const distinct = names => [...new Set(names)].sort();

for (const seed of [1, 2, 3, 4, 5, 6]) {
  test(`the smaller side of a partition is behind, and its updates are stuck (seed ${seed})`, () => {
    const random = seeded(seed);
    const minority = distinct([NODES[random(5)], NODES[random(5)]]);
    const splitAt = 10 + random(80);

    const {gaps, stuck} = overdue(updatesOf(gossip(random, minority, splitAt)), 120_000);

    assert.deepEqual(distinct(gaps.map(gap => gap.node)), minority);
    assert.deepEqual(distinct(stuck.map(update => update.origin.node)), minority);
    assert.ok(gaps[0].update.origin.at >= 1000 * splitAt);
  });
}

test('nobody is behind after a partition has healed', () => {
  assert.deepEqual(overdue(updatesOf(gossip(seeded(1), ['d'], 20, 90)), 120_000), {gaps: [], stuck: []});
});

test('an update that may be on its way is not overdue', () => {
  assert.deepEqual(overdue(updatesOf(gossip(seeded(1), ['d'], 112)), 120_000), {gaps: [], stuck: []});
});
