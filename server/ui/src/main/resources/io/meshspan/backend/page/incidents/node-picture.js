// @ts-check
// The chart of a finding about a JVM: the resources and counters that it names, or else those that rose the most.
import * as api from '../api.js';
import {byImportance, chartedTrends, riseOf} from '../model/node-details.js';
import {chartsOf} from '../nodes/resource-charts.js';
import {loadedFrom} from '../protocols/sources.js';

/** As many as fit beside the incident's summary. */
const MOST_CHARTS = 2;

/** A queue that grows from 0 to 1, or a first short pause, explains nothing. */
const [FEW, BRIEF_SECONDS] = [20, 2];

/** @param {string} name @param {import('../model/incidents.js').Finding} finding @returns {import('./pictures.js').Picture} */
export const nodePicture = (name, {sentence, since}) => ({
  async load(scope, signal) {
    const answer = await api.within('node', {name}, scope, signal);
    return {nodes: loadedFrom(answer.node ? [{...answer.node, node: name}] : [], answer)};
  },
  panel: (/** @type {{nodes: import('../model/node-details.js').Node[]}} */ {nodes: [node]}) => ({
    title: `Resources of ${name}`,
    source: 'nodes',
    draw(frame) {
      if (!node) return null;
      const isNamed = (/** @type {string} */ title) => sentence.toLowerCase().includes(title.toLowerCase());
      const resources = node.resources.filter(each => isNamed(each.title));
      const counterTrends = node.counterTrends.filter(each => isNamed(each.name));
      const named = chartsOf({...node, resources, counterTrends, pauses: []}, frame);
      const {main, others} = byImportance(node.resources);
      const none = {...node, resources: [], counterTrends: [], pauses: []};
      const risen = [
        ...[...main, ...others].map(each => ({
          rise: riseOf(each.series, since, FEW),
          part: {...none, resources: [each]},
        })),
        ...chartedTrends(node.counterTrends).map(each => ({
          rise: riseOf(each.series, since, FEW),
          part: {...none, counterTrends: [each]},
        })),
        {
          rise: riseOf([{atUnixNano: '0', value: 0}, ...node.pauses], since, BRIEF_SECONDS),
          part: {...none, pauses: node.pauses},
        },
      ].sort((a, b) => b.rise - a.rise);
      const charts = named.length > 0 ? named : risen.flatMap(({part}) => chartsOf(part, frame));
      return charts.length > 0 ? charts.slice(0, MOST_CHARTS) : null;
    },
  }),
});
