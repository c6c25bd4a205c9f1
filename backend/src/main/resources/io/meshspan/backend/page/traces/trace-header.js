// @ts-check
import {LitElement, html, css} from 'lit';
import {base, marks, send} from '../parts/base.js';
import {absolute, ago, count, duration} from '../model/time.js';
import {criticalRows, places} from '../model/trace.js';

const MOST_ERRORS = 3;
const MOST_CRITICAL = 3;
const MOST_NODES = 24;

/**
 * What a trace is, and what is wrong with it. Sends `choose-row` with the row of a span, `next-error`, `next-orphan`,
 * `state-change` and `refresh`.
 */
class TraceHeader extends LitElement {
  static properties = {trace: {}, hops: {}, shifts: {}, state: {}};
  static styles = [
    base,
    marks,
    css`
      :host {
        display: grid;
        gap: var(--s2);
      }
      h1 {
        font-size: 20px;
        font-weight: 620;
        letter-spacing: -0.01em;
        display: flex;
        align-items: center;
        gap: var(--s2);
        overflow-wrap: anywhere;
      }
      h1 .mark {
        width: 12px;
        height: 12px;
      }
      .facts {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s1) var(--s5);
      }
      .facts div {
        display: flex;
        gap: 6px;
      }
      .facts dt {
        color: var(--muted);
      }
      .nodes {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s1) var(--s4);
        font-size: var(--small);
      }
      .nodes li {
        display: flex;
        gap: 6px;
        align-items: center;
        overflow-wrap: anywhere;
      }
      .failure {
        display: grid;
        gap: 2px;
      }
      .path {
        display: flex;
        flex-wrap: wrap;
        gap: 0 var(--s4);
        align-items: center;
      }
      .failure button,
      .path button {
        border: 0;
        background: none;
        padding: 0;
        min-height: 24px;
        text-align: left;
        overflow-wrap: anywhere;
      }
      .failure button:hover,
      .path button:hover {
        text-decoration: underline;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.trace = null;
    this.hops = 0;
    /** @type {{trace: unknown, rows: ReturnType<typeof criticalRows>} | null} */
    this.critical = null;
    /** @type {Map<string, number>} */
    this.shifts = new Map();
    /** @type {Record<string, string>} */
    this.state = {};
  }

  render() {
    const {trace} = this;
    const nodes = places(trace);
    const linked = trace.spans.filter(
      (/** @type {any} */ span) => span.attributes.at(-1)?.key === 'meshspan.linked_trace',
    ).length;
    return html` <h1 class=${trace.colour[trace.titleRow]}>
        <span class="mark"></span>${trace.spans[trace.titleRow].name}
      </h1>
      <dl class="facts">
        <div>
          <dt>Duration</dt>
          <dd>${duration(trace.length)}</dd>
        </div>
        <div>
          <dt>Started</dt>
          <dd title=${absolute(trace.start)}>${ago(trace.start, Date.now())}</dd>
        </div>
        <div>
          <dt>Spans</dt>
          <dd>${count(trace.spans.length - linked)}</dd>
        </div>
        ${linked === 0
          ? ''
          : html`<div title="Raft's replications that link to this trace; they are stored in others">
              <dt>Replications</dt>
              <dd>${linked}</dd>
            </div>`}
        <div>
          <dt>Nodes</dt>
          <dd>${nodes.length}</dd>
        </div>
        ${this.hops === 0
          ? ''
          : html` <div title="Spans whose parent ran on another node (h: next hop)">
              <dt>Hops</dt>
              <dd>${count(this.hops)}</dd>
            </div>`}
        <div>
          <dt>Trace ID</dt>
          <dd class="mono">${trace.id}</dd>
        </div>
      </dl>
      <ul class="nodes" aria-label="Nodes">
        ${nodes
          .slice(0, MOST_NODES)
          .map(
            node =>
              html` <li class="shade-${trace.shadeOf.get(node.name) % 6}">
                <span class="mark"></span>${node.name} <span class="muted">${count(node.spans)}</span>${node.errors
                  ? html`<span class="error">${node.errors} failed</span>`
                  : ''}
              </li>`,
          )}
      </ul>
      ${trace.errors.length > 0 ? this.errors() : ''}${trace.waiting.length > 0 ? this.orphans() : ''}${this.shifts
        .size > 0
        ? this.clocks()
        : ''}
      ${this.state.path === 'on' && trace.spans.length > 1 ? this.criticalPath() : ''}`;
  }

  criticalPath() {
    /** @type {import('../model/trace.js').Trace} */
    const trace = this.trace;
    this.critical = this.critical?.trace === trace ? this.critical : {trace, rows: criticalRows(trace)};
    const {rows} = this.critical;
    const total = rows.reduce((sum, {nanos}) => sum + nanos, 0);
    const late = trace.beyondQuorum.length;
    return rows.length === 0
      ? ''
      : html`<p class="path small">
          <span class="muted">Critical path, ${duration(total)}:</span> ${rows
            .slice(0, MOST_CRITICAL)
            .filter(({nanos}, index) => index === 0 || nanos > total / 100)
            .map(
              ({row, nanos}) =>
                html` <button @click=${() => send(this, 'choose-row', row)}>
                  <strong>${Math.round((100 * nanos) / total)} %</strong> ${trace.spans[row].name} on
                  ${trace.place[row]}
                </button>`,
            )}
          ${late === 0
            ? ''
            : html`<button class="muted" @click=${() => send(this, 'choose-row', trace.beyondQuorum[0])}>
                ${late} ${late === 1 ? 'replication' : 'replications'} beyond the quorum
              </button>`}
        </p>`;
  }

  clocks() {
    const isCorrected = this.state.clocks === 'corrected';
    const behind = [...this.shifts]
      .slice(0, MOST_ERRORS)
      .map(([node, nanos]) => `${node} is at least ${duration(nanos)} behind`)
      .join(', ');
    return html`<p class="notice" role="status">
      <strong>Clocks disagree: ${behind}.</strong>
      ${isCorrected ? 'Times are corrected by that much.' : 'Spans start before their parents.'}
      <button @click=${() => send(this, 'state-change', {clocks: isCorrected ? '' : 'corrected'})}>
        ${isCorrected ? 'Show recorded times' : 'Correct the times'}
      </button>
    </p>`;
  }

  errors() {
    /** @type {import('../model/trace.js').Trace} */
    const {errors, spans, place} = this.trace;
    const more = errors.length - MOST_ERRORS;
    const message = (/** @type {number} */ row) => (spans[row].status.message ? `: ${spans[row].status.message}` : '');
    return html`<div class="notice failure" role="group" aria-label="Errors">
      ${errors
        .slice(0, MOST_ERRORS)
        .map(
          row =>
            html` <button @click=${() => send(this, 'choose-row', row)}>
              <span class="error">Error</span> ${spans[row].name} on ${place[row]}${message(row)}
            </button>`,
        )}
      ${more > 0
        ? html`<button @click=${() => send(this, 'next-error')}>${more} more (<kbd>e</kbd>: next error)</button>`
        : ''}
    </div>`;
  }

  orphans() {
    /** @type {import('../model/trace.js').Trace} */
    const {waiting, place} = this.trace;
    const rows = waiting.flatMap(group => group.rows);
    const on = [...new Set(rows.map(row => place[row]))].slice(0, 5).join(', ');
    const parents =
      waiting.length === 1 ? `Parent span ${waiting[0].parentId} has` : `${waiting.length} parent spans have`;
    return html`<p class="notice" role="status">
      <strong>${parents} not been received.</strong>
      ${rows.length === 1 ? 'Its child' : `${rows.length} children`} on ${on} ${rows.length === 1 ? 'is' : 'are'} shown
      at the top level. ${reason(this.trace, rows)}
      <button class="plain" @click=${() => send(this, 'next-orphan')}>Show</button>
      <button class="plain" @click=${() => send(this, 'refresh')}>Refresh</button>
    </p>`;
  }
}

/** Why parents are likely to be missing. @param {import('../model/trace.js').Trace} trace @param {number[]} orphans */
function reason({spans, start, length}, orphans) {
  if (Date.now() - (Number(start) + length) / 1e6 < 60_000)
    return 'A span is sent once it has ended, so it may still arrive.';
  if (orphans.some(row => /ot=(.*;)?th:(?!0\b)/.test(spans[row].traceState ?? '')))
    return 'This trace is sampled: another service may keep fewer traces.';
  return orphans.every(row => ['SERVER', 'CONSUMER'].includes(spans[row].kind))
    ? 'The caller may not export to this backend, or was killed before it could.'
    : 'Its process may have been killed before it could export, or the span was never ended.';
}
customElements.define('trace-header', TraceHeader);
