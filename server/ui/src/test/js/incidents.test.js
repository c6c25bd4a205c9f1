import assert from 'node:assert/strict';
import {test} from 'node:test';
import {model} from './model.js';

const {labelOf, titleOf} = await model('incidents');

test('a title has neither its mesh nor a whole UUID', () => {
  const incidentTitle = 'Replicas diverged: 02511d47-d67c-49a3-9011-abb3109a44c1@eu';
  assert.equal(titleOf({incidentTitle, mesh: 'eu'}), 'Replicas diverged: abb3109a44c1');
});

test('the label of a consequence has no whole UUID', () => {
  const about = [
    {type: 'mesh', names: []},
    {type: 'group', names: ['02511d47-d67c-49a3-9011-abb3109a44c1']},
  ];
  assert.equal(labelOf({title: 'No leader', about, mesh: 'eu'}), 'No leader: abb3109a44c1');
});
