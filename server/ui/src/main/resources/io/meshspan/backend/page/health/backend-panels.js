// @ts-check
// The backend's own figures: its store, receivers, queries, tasks and rules.
import {html} from 'lit';
import {table, toned} from '../charts/tables.js';
import {notWatched, watched} from '../incidents/coverage.js';
import {total} from '../model/senders.js';
import {byteSize, byName, counted, figure, millis} from '../model/sums.js';
import {ago, duration} from '../model/time.js';
import {stats} from '../parts/stats.js';
import {reasons} from './sender-panels.js';

/** @typedef {{name: string, healthy: boolean, failures: number, lastError: string}} Failures */

const MOST_ROWS = 50;
const FAILURE_HEADS = ['Now', '#Failures', 'Last error'];

/** What keeps the backend from storing or watching. @param {any} status */
export function backendProblems({disk, clickHouse, tasks, metricPointsDiscarded: points}) {
  const failures = [
    disk?.trouble && html`<strong>The store has a problem:</strong> ${disk.trouble}`,
    clickHouse?.trouble,
    .../** @type {Failures[]} */ (tasks)
      .filter(each => !each.healthy)
      .map(
        ({name, lastError}) =>
          html`<strong>The background task ${name} is failing.</strong> It is retried. Last error: ${lastError}`,
      ),
  ];
  return html`${failures.map(each => (each ? html`<p class="notice failure" role="alert">${each}</p>` : ''))}
  ${points > 0
    ? html`<p class="notice">
        <strong>Metrics are not stored.</strong> Data points discarded: ${figure(points)}. Set
        <code>OTEL_METRICS_EXPORTER=none</code> in your applications, or send their metrics to another backend.
      </p>`
    : ''}`;
}

/** @param {any} status @param {import('../incidents/coverage.js').Coverage | undefined} coverage */
export function backendPanels(status, coverage) {
  const received = status.protocols.filter((/** @type {any} */ each) => each.bytes > 0);
  return html`<section class="panel">
    <h2>Backend</h2>
    ${store(status)}
    <div>
      ${folded(
        'Protocols',
        received.map((/** @type {any} */ each) => each.name.replaceAll('_', ' ')).join(', '),
        ['Protocol', '#Spans', '#Size'],
        received.map((/** @type {any} */ each) => [each.name, figure(each.spanCount), byteSize(each.bytes)]),
      )}
      ${folded('Log records', figure(total(status.logRecords)), ['Outcome', '#Count'], logRecords(status.logRecords))}
      ${folded(
        'Exporters',
        figure(status.exporters.length),
        ['Process', 'Reported', '#Queued', 'Dropped'],
        exporters(status.exporters, millis(status.maxSilenceNano)),
      )}
      ${folded(
        'Queries',
        counted(status.queries.length, 'route'),
        ['Route', '#Count', '#Mean time'],
        queries(status.queries),
      )}
      ${folded('Background tasks', health(status.tasks), ['Task', ...FAILURE_HEADS], failures(status.tasks))}
      ${coverage
        ? folded(
            'Diagnosis rules',
            html`${health(coverage.rules)}. ${watched(coverage, '')}`,
            ['Rule', ...FAILURE_HEADS],
            failures(coverage.rules),
            notWatched(coverage),
          )
        : ''}
    </div>
  </section>`;
}

/** @param {string} title @param {unknown} summary @param {string[]} heads @param {unknown[][]} rows @param {unknown} [more] */
const folded = (title, summary, heads, rows, more) =>
  rows.length === 0
    ? ''
    : html`<details>
        <summary>${title} <span class="muted">${summary}</span></summary>
        ${more}
        ${table(title, heads, rows, 'See /api/meshspan/status.', heads.includes('#Failures') ? Infinity : MOST_ROWS)}
      </details>`;

/** @param {any} status */
function store(status) {
  const {disk, clickHouse, limitBytes, retentionSeconds, oldestUnixNano} = status;
  const limit = `of ${byteSize(limitBytes)}`;
  return stats([
    clickHouse
      ? {label: 'Store', value: 'ClickHouse', note: `database ${clickHouse.database}, at ${clickHouse.urls.join(', ')}`}
      : {label: 'Store', value: disk ? 'Disk' : 'Memory', note: disk ? '' : 'lost on exit'},
    clickHouse
      ? {label: 'Size', value: byteSize(clickHouse.bytes), note: 'one replica'}
      : disk
        ? {label: 'Size', value: byteSize(disk.bytes), note: limit}
        : {label: 'Size limit', value: byteSize(limitBytes)},
    {label: 'Spans', value: figure(status.spansHeld)},
    {label: 'Traces', value: figure(status.tracesHeld)},
    {label: 'Oldest span', value: oldestUnixNano ? ago(BigInt(oldestUnixNano), Date.now()) : '–'},
    retentionSeconds && {label: 'Retention', value: `${figure(retentionSeconds / 3600)}\u202fh`},
    !clickHouse && {label: 'Evicted', value: figure(status.spansDropped)},
    {label: 'Started', value: ago(BigInt(status.startedUnixNano), Date.now()), note: `version ${status.version}`},
  ]);
}

/** @param {Record<string, number>} counts */
const logRecords = counts =>
  Object.entries({
    stored: 'Stored',
    filtered: 'Below warning level, or not in a sampled trace',
    over_limit: toned('warning', 'Over a limit'),
    invalid: toned('warning', 'Invalid'),
  })
    .filter(([outcome]) => counts[outcome] > 0)
    .map(([outcome, label]) => [label, figure(counts[outcome])]);

/** Those with losses first, and those that no longer report last. @param {import('../model/senders.js').Exporter[]} all @param {number} maxSilence */
function exporters(all, maxSilence) {
  const rank = (/** @type {typeof all[number]} */ each) =>
    (total(each.spansLost) ? 0 : 2) + Number(Date.now() - millis(each.reportedUnixNano) > maxSilence);
  return all
    .toSorted((a, b) => rank(a) - rank(b) || byName(a.node, b.node))
    .map(each => [
      each.node,
      ago(BigInt(each.reportedUnixNano), Date.now()),
      figure(each.spansPending),
      total(each.spansLost) ? toned('failure', reasons(each.spansLost)) : '0',
    ]);
}

/** The slowest first. @param {any[]} all */
const queries = all =>
  all
    .toSorted((a, b) => b.meanNano - a.meanNano)
    .map(each => [
      html`<code>${each.path}</code> ${each.outcome === 'ok' ? '' : toned('warning', each.outcome)}`,
      figure(each.count),
      duration(Number(each.meanNano)),
    ]);

/** @param {Failures[]} all */
function health(all) {
  const failing = all.filter(each => !each.healthy).length;
  return failing > 0 ? toned('failure', `${failing} of ${all.length} failing`) : `${all.length} healthy`;
}

/** A row for each task or rule, those that fail first. @param {Failures[]} all */
const failures = all =>
  all
    .toSorted((a, b) => Number(a.healthy) - Number(b.healthy))
    .map(({name, healthy, failures, lastError}) => [
      name,
      healthy ? 'Healthy' : toned('failure', 'Failing'),
      figure(failures),
      lastError,
    ]);
