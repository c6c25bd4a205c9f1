// @ts-check
// A panel for each cluster with replicated partitions: the state of its partitions, and its picture.
import {html} from 'lit';
import {timeOfDay} from '../charts/frame.js';
import {boxesOf, topicsView, viewOf} from '../model/cluster-graph.js';
import {summarized} from '../model/cluster-summary.js';
import {GONE} from '../model/protocols.js';
import {calm} from '../model/replication.js';
import {pathTo} from '../model/route.js';
import {millis} from '../model/sums.js';
import './cluster-map.js';

/** @typedef {import('../model/cluster-graph.js').Facts} Facts */

const MOST_PICTURES = 3;

/** @param {Facts} facts */
const hasFault = ({open, cluster}) => open.length + cluster.problems.length > 0;

/** Faulty clusters first. @param {Facts[]} clusters */
export const clusterPanels = clusters =>
  clusters
    .toSorted((a, b) => Number(hasFault(b)) - Number(hasFault(a)))
    .map((facts, index) => {
      const {cluster, isStale, range} = facts;
      return html`<section class="panel cluster">
        <h2>Cluster <bdi>${cluster.mesh}</bdi></h2>
        <p>
          <a href=${viewOf(facts, 'replication')}>Partitions</a>${isStale
            ? `, last heard at ${timeOfDay(millis(cluster.lastReportUnixNano ?? '0'))}`
            : ''}:
          ${cluster.problems.length === 0
            ? withoutProblems(facts)
            : html`<span class="error">${cluster.problems.map(problem => problem.sentence).join(' ')}</span>`}
        </p>
        ${index < MOST_PICTURES
          ? picture(facts)
          : html`<p><a href=${pathTo('/', {...range, mesh: cluster.mesh})}>Show this cluster</a></p>`}
      </section>`;
    });

/** Brokers notice a missing peer some seconds after the diagnosis. @param {Facts} facts */
function withoutProblems({cluster, open, isStale}) {
  if (isStale) return 'no data, so their state is unknown.';
  return open.some(({kind}) => GONE.includes(kind)) ? 'no problem is reported so far.' : calm(cluster);
}

/** @param {Facts} facts */
function picture(facts) {
  const paths = {
    producers: pathTo('/services', facts.range),
    topics: topicsView(facts),
    brokers: viewOf(facts, 'replication'),
    controllers: viewOf(facts, 'raft'),
    groups: viewOf(facts, 'consumer_group'),
    faults: pathTo('/diagnosis', facts.range),
  };
  const totals = {groups: facts.consumers?.groupCount, topics: facts.consumers?.topicCount};
  return html`<cluster-map .graph=${summarized(boxesOf(facts), paths, totals)}></cluster-map>`;
}
