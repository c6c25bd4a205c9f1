// @ts-check
// The notice for a trace with spans whose parents have not been received.
import {html} from 'lit';

/** @typedef {import('../model/trace.js').Trace} Trace */

/** @param {Trace} trace @param {{show: (rows: number[]) => void, refresh: () => void}} actions */
export function missingParents(trace, {show, refresh}) {
  const {waiting, place} = trace;
  const rows = waiting.flatMap(group => group.rows);
  const on = [...new Set(rows.map(row => place[row]))].slice(0, 5).join(', ');
  const parents =
    waiting.length === 1 ? `Parent span ${waiting[0].parentId} has` : `${waiting.length} parent spans have`;
  return html`<p class="notice" role="status">
    <strong>${parents} not been received.</strong>
    ${rows.length === 1 ? 'Its child' : `${rows.length} children`} on ${on} ${rows.length === 1 ? 'is' : 'are'} shown at
    the top level. ${reason(trace, rows)}
    <button class="plain" @click=${() => show([...rows].sort((a, b) => a - b))}>Show</button>
    <button class="plain" @click=${refresh}>Refresh</button>
  </p>`;
}

/** Why parents are likely to be missing. @param {Trace} trace @param {number[]} orphans */
function reason({spans, start, length}, orphans) {
  if (Date.now() - (Number(start) + length) / 1e6 < 60_000)
    return 'A span is sent once it has ended, so it may still arrive.';
  if (orphans.some(row => /ot=(.*;)?th:(?!0\b)/.test(spans[row].traceState ?? '')))
    return 'This trace is sampled: another service may keep fewer traces.';
  return orphans.every(row => ['SERVER', 'CONSUMER'].includes(spans[row].kind))
    ? 'The caller may not export to this backend, or was killed before it could.'
    : 'Its process may have been killed before it could export, or the span was never ended.';
}
