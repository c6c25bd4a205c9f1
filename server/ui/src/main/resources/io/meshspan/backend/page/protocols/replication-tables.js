// @ts-check
// The parts of the view of partitions that are read: problems, brokers, commits, topics and partitions.
import {html} from 'lit';
import {timeOfDay} from '../charts/frame.js';
import {nodeLink, table, toned, when} from '../charts/tables.js';
import {calm, isSlowIo, isStale} from '../model/replication.js';
import {tracePath} from '../model/route.js';
import {counted, figure, millis, sum} from '../model/sums.js';
import {duration} from '../model/time.js';

/**
 * @typedef {import('../model/replication.js').Cluster} Cluster
 * @typedef {import('../model/replication.js').Timing} Timing
 * @typedef {import('../charts/lanes.js').Tone} Tone
 * @typedef {import('./protocol-view.js').Selection['pathWith']} PathWith
 */

/** Of a broker. Where they overlap, the later one is drawn on top. @type {ReadonlyMap<string, [Tone, string]>} */
export const STATES = new Map([
  ['active', ['usual', 'active']],
  ['shutting_down', ['strong', 'shutting down']],
  ['out_of_sync', ['warning', 'shrinks in-sync sets']],
  ['stalling', ['failure', 'stalls commits']],
  ['silent', ['failure', 'no reports']],
  ['fenced', ['failure', 'fenced']],
  ['missing', ['failure', 'missing']],
]);

/** Of a partition. @type {ReadonlyMap<string, string>} */
export const PROBLEMS = new Map([
  ['offline', 'offline'],
  ['below_minimum', 'too few in sync'],
  ['stalled', 'stalled'],
  ['under_replicated', 'under-replicated'],
]);

const MOST_BROKERS = 40;
const MOST_ROWS = 10;
const MOST_SUSPECTS = 4;

/** @param {string} kind of a problem @returns {Tone} */
const toneOf = kind => (kind === 'under_replicated' ? 'warning' : 'failure');

/** @param {Cluster} cluster @param {import('../charts/frame.js').Frame} frame */
export function problems(cluster, frame) {
  if (!cluster.lastReportUnixNano) return html`<p class="muted">No broker has reported its status.</p>`;
  const now = millis(cluster.lastReportUnixNano);
  const rows = cluster.problems.map(({kind, sentence, suspects, sinceUnixNano, older, traceId}) => [
    toned(toneOf(kind), sentence),
    html`<strong>${suspects.slice(0, MOST_SUSPECTS).join(', ')}</strong>${suspects.length > MOST_SUSPECTS
        ? ` and ${suspects.length - MOST_SUSPECTS} more`
        : ''}`,
    html`${when({at: millis(sinceUnixNano), href: tracePath(traceId)})}${older ? ' or earlier' : ''}`,
  ]);
  return html`${isStale(cluster, frame.to)
    ? html`<p class="notice">No broker has reported since ${timeOfDay(now)}. This was the state at that time.</p>`
    : ''}
  ${rows.length === 0
    ? html`<p>${calm(cluster)}</p>`
    : html`<div class="wrapping">${table('Problems', ['Problem', 'Check first', 'Since'], rows)}</div>`}`;
}

/** The median, and the 99th percentile, which opens the slowest trace. @param {Timing} [timing] */
const quantiles = timing =>
  timing
    ? [
        duration(Number(timing.p50Nano)),
        html`<a href=${tracePath(timing.traceId)}
          >${toned(timing.slow ? 'failure' : 'usual', duration(Number(timing.p99Nano)))}</a
        >`,
      ]
    : ['–', '–'];

/** @param {number | undefined} count @param {Tone} tone */
const bad = (count, tone) => toned(count ? tone : 'usual', figure(count));

/** @param {string} name of a topic or partition @param {PathWith} pathWith */
const narrowing = (name, pathWith) => html`<a href=${pathWith({topic: name})}>${name}</a>`;

/** @param {number} shown @param {number} total @param {string} noun @param {string} advice */
const cut = (shown, total, noun, advice) =>
  total > shown ? html`<p class="muted small">${shown} of ${counted(total, noun)}. ${advice}</p>` : '';

/** Suspects and brokers that are not active come first. @param {string} title @param {Cluster} cluster */
export function brokerTable(title, {brokers, problems, mesh}) {
  const suspects = new Set(problems.flatMap(problem => problem.suspects));
  const weight = (/** @type {typeof brokers[0]} */ {name, state}) =>
    2 * Number(suspects.has(name)) + Number(state !== 'active');
  return table(
    title,
    [
      'Broker',
      'State',
      '#Leads',
      '#Follows',
      '#Stalled',
      '#Under-replicated',
      '#Commit, median',
      '#p99',
      '#Slow commits',
      '#Slow disk operations',
    ],
    brokers
      .toSorted((a, b) => weight(b) - weight(a))
      .map(({name, state, partitions, commits, slowCount, events}) => [
        nodeLink({node: name, mesh}),
        state ? toned(...(STATES.get(state) ?? ['strong', state])) : '–',
        figure(partitions?.leading),
        figure(partitions?.following),
        bad(partitions?.stalled, 'failure'),
        bad(partitions?.underReplicated, 'warning'),
        ...quantiles(commits),
        slowCount === undefined ? 'needs the agent' : figure(slowCount),
        bad(slowCount === undefined ? undefined : sum(events.filter(isSlowIo), event => event.count), 'warning'),
      ]),
    '',
    MOST_BROKERS,
  );
}

/** @param {string} title @param {Cluster} cluster @param {PathWith} pathWith */
export function commitTable(title, {slowCommits, slowCount}, pathWith) {
  const rows = slowCommits
    .slice(0, MOST_ROWS)
    .map(({atUnixNano, partition, leader, durationNano, outcome, waitedFor, traceId}) => [
      when({at: millis(atUnixNano), href: tracePath(traceId)}),
      narrowing(partition, pathWith),
      leader,
      waitedFor,
      toned(outcome === 'completed' || !outcome ? 'usual' : 'failure', outcome),
      duration(Number(durationNano)),
    ]);
  return (
    rows.length > 0 &&
    html`${table(title, ['Time', 'Partition', 'Leader', 'Waited for', 'Outcome', '#Took'], rows)}
    ${cut(rows.length, slowCount, 'slow commit', 'Select a time or a topic to see others.')}`
  );
}

/** @param {string} title @param {Cluster} cluster @param {PathWith} pathWith */
export function topicTable(title, {topics, topicCount}, pathWith) {
  const rows = topics
    .slice(0, MOST_ROWS)
    .map(({name, partitionCount, commits, slowCount}) => [
      narrowing(name, pathWith),
      figure(partitionCount),
      figure(commits?.count ?? 0),
      ...quantiles(commits),
      figure(commits || slowCount ? slowCount : undefined),
    ]);
  return (
    rows.length > 0 &&
    html`${table(title, ['Topic', '#Partitions seen', '#Probes', '#Commit, median', '#p99', '#Slow commits'], rows)}
    ${cut(rows.length, topicCount, 'topic', 'Enter a name above to see another.')}`
  );
}

/** @param {string} title @param {Cluster} cluster @param {PathWith} pathWith */
export function partitionTable(title, {partitions, partitionCount}, pathWith) {
  const rows = partitions
    .slice(0, MOST_ROWS)
    .map(({name, problem, leader, commits, slowCount, longest}) => [
      narrowing(name, pathWith),
      problem && toned(toneOf(problem), PROBLEMS.get(problem)),
      leader,
      figure(commits?.count ?? 0),
      commits ? duration(Number(commits.p50Nano)) : '–',
      figure(longest && slowCount),
      longest ? html`<a href=${tracePath(longest.traceId)}>${duration(Number(longest.durationNano))}</a>` : '–',
    ]);
  const heads = ['Partition', 'Problem', 'Last leader', '#Probes', '#Commit, median', '#Slow commits', '#Longest'];
  return (
    rows.length > 0 &&
    html`${table(title, heads, rows)}
    ${cut(rows.length, partitionCount, 'traced partition', 'Enter a name above to see another.')}`
  );
}
