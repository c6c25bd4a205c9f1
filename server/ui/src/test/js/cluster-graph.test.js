import assert from 'node:assert/strict';
import {test} from 'node:test';
import {model} from './model.js';

const {boxesOf} = await model('cluster-graph');

/** What the box of a topic with six partitions says while only the broker b1 is in service. */
function detailOf(leaders) {
  const cluster = {
    mesh: 'eu',
    brokers: [{name: 'b1', partitions: {leading: 6}}, {name: 'b2'}],
    partitions: [],
    problems: [],
  };
  const consumers = {groups: [], topics: [{name: 'orders', partitionCount: 6, leaders}]};
  const boxes = boxesOf({cluster, consumers, nodes: [], open: [], writers: [], range: {}});
  return boxes.find(box => box.part === 'topics').details[0];
}

test('a topic says how many partitions have a leader, unless all do', () => {
  const led = (broker, partitionCount) => ({broker, partitionCount});
  assert.equal(detailOf([led('b1', 6)]), '6 partitions, led by b1');
  assert.equal(detailOf([led('b1', 4)]), '6 partitions, 4 led by b1');
  assert.equal(detailOf([led('b1', 4), led('b2', 2)]), '6 partitions, 4 led by b1');
});
