// @ts-check
// Are my spans right: where each sender's spans differ from the registry.
import {html} from 'lit';
import {table} from '../charts/tables.js';
import {tracePath} from '../model/route.js';
import {counted, figure} from '../model/sums.js';
import {shortTime} from '../model/time.js';
import {badge} from '../parts/stats.js';

/**
 * @typedef {{service: string, node: string, span: string, message: string, spanCount: number, traceId: string,
 *   spanId: string, type: string, lastSeenUnixNano: string}} Problem
 * @typedef {{problems: Problem[], spansChecked: number, partial: boolean}} Report of /api/meshspan/lint
 */

const MOST_PROBLEMS = 50;

/** A sender may add to a family on purpose, so this is no warning. @param {Problem} problem */
const isUndeclared = ({type}) => type === 'undeclared-name';

/** @param {Report | undefined} report */
export function lintBadge(report) {
  const count = report?.problems.filter(each => !isUndeclared(each)).length;
  return count ? badge(counted(count, 'span problem'), 'warn') : '';
}

/** @param {Report | undefined} report @param {string} filter a part of a service's name */
export function lintPanel(report, filter) {
  if (!report) return '';
  const shown = report.problems.filter(each => each.service.toLowerCase().includes(filter.trim().toLowerCase()));
  const [problems, undeclared] = [shown.filter(each => !isUndeclared(each)), shown.filter(isUndeclared)];
  const none = report.spansChecked > 0 ? 'None.' : 'No span of a known family has arrived.';
  return html`<section class="panel">
    <h2>Span problems <span class="muted small">in the last hour</span></h2>
    ${problemTable('Span problems', problems) ?? html`<p class="muted">${none}</p>`}
    ${undeclared.length > 0
      ? html`<details>
          <summary>Undeclared names <span class="muted">${undeclared.length}</span></summary>
          ${problemTable('Undeclared names', undeclared)}
        </details>`
      : ''}
    ${report.partial ? html`<p class="muted small">There are more problems than the backend keeps.</p>` : ''}
  </section>`;
}

/** @param {string} label @param {Problem[]} problems */
const problemTable = (label, problems) =>
  table(
    label,
    ['Sender', 'Span', 'Problem', '#Spans', 'Last seen'],
    problems.map(row),
    'Use the filter.',
    MOST_PROBLEMS,
  );

/** @param {Problem} problem */
const row = ({service, node, span, message, spanCount, traceId, spanId, lastSeenUnixNano}) => [
  node && node !== service ? `${service} (${node})` : service,
  span || '–',
  message,
  figure(spanCount),
  html`<a href=${tracePath(traceId, {span: spanId})}>${shortTime(BigInt(lastSeenUnixNano))}</a>`,
];
