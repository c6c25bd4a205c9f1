// @ts-check
import {LitElement, html, css} from 'lit';
import {base, marks, send} from '../parts/base.js';
import {stats} from '../parts/stats.js';
import {absolute, ago, count, duration, shortTime} from '../model/time.js';
import {colourOf, inOrder} from '../model/families.js';
import {criticalOperations} from '../model/operations.js';
import {places} from '../model/trace.js';

const MOST_ERRORS = 3;
const MOST_CRITICAL = 3;
const MOST_NODES = 24;

/** @param {import('../model/trace.js').Trace} trace @param {number} row on the critical path @param {number} repeats */
function blame({spans, place, selfTimes}, row, repeats) {
  const times = repeats > 1 ? ` × ${count(repeats)}` : '';
  if (spans[row].follower) return `waiting for follower ${spans[row].follower}${times}`;
  const time = selfTimes.get(row);
  const isMost = repeats === 1 && time && 2 * Number(time.parts[0].durationNano) > Number(time.selfNano);
  return `${spans[row].name}${times} on ${place[row]}${isMost ? `, mostly ${time.parts[0].label}` : ''}`;
}

/**
 * What a trace is, and what is wrong with it. Sends `choose-row` with the row of a span, `next-error` and
 * `state-change`. Its children are further notices.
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
        display: flex;
        align-items: center;
        gap: var(--s2);
      }
      h1 .mark {
        width: 12px;
        height: 12px;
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
      .node .mark {
        width: 4px;
        height: 16px;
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
    /** @type {{trace: unknown, rows: ReturnType<typeof criticalOperations>} | null} */
    this.critical = null;
    /** @type {Map<string, number>} */
    this.shifts = new Map();
    /** @type {Record<string, string>} */
    this.state = {};
  }

  render() {
    const {trace} = this;
    const nodes = places(trace);
    const own = trace.to[trace.titleRow] - trace.from[trace.titleRow];
    const linked = trace.spans.filter(
      (/** @type {any} */ span) => span.attributes.at(-1)?.key === 'meshspan.linked_trace',
    ).length;
    return html` <h1 class=${trace.colour[trace.titleRow]}><span class="mark"></span>${trace.title}</h1>
      ${stats([
        {
          label: 'Duration',
          value: trace.length === 0 ? 'Instant' : duration(trace.length),
          note: own > 0 && 2 * own < trace.length ? `request ${duration(own)}` : '',
        },
        {
          label: 'Started',
          value: html`<span title=${absolute(trace.start)}>${shortTime(trace.start)}</span>`,
          note: ago(trace.start, Date.now()),
        },
        {label: 'Spans', value: count(trace.spans.length - linked)},
        linked > 0 && {label: 'Replications', value: linked, note: 'linked'},
        {label: 'Nodes', value: nodes.length},
        this.hops > 0 && {label: 'Hops', value: count(this.hops)},
        {label: 'Trace ID', value: html`<span class="mono">${trace.id}</span>`},
      ])}
      <ul class="nodes" aria-label="Nodes and families">
        ${nodes
          .slice(0, MOST_NODES)
          .map(
            node =>
              html` <li class="node ${trace.nodeColor.get(node.name)}">
                <span class="mark"></span>${node.name} <span class="muted">${count(node.spans)}</span>${node.errors
                  ? html`<span class="error">${node.errors} failed</span>`
                  : ''}
              </li>`,
          )}
        ${inOrder(trace.spans.map((/** @type {any} */ span) => span.family))
          .filter(colourOf)
          .map(family => html`<li class=${colourOf(family)}><span class="mark"></span>${family}</li>`)}
      </ul>
      ${trace.errors.length > 0 ? this.errors() : ''}<slot></slot>${this.shifts.size > 0 ? this.clocks() : ''}
      ${this.state.path === 'on' && trace.spans.length > 1 ? this.criticalPath() : ''}`;
  }

  criticalPath() {
    /** @type {import('../model/trace.js').Trace} */
    const trace = this.trace;
    this.critical = this.critical?.trace === trace ? this.critical : {trace, rows: criticalOperations(trace)};
    const {rows} = this.critical;
    const total = rows.reduce((sum, {nanos}) => sum + nanos, 0);
    const skipped = (/** @type {number[]} */ some, /** @type {string} */ what, /** @type {string} */ why) =>
      some.length === 0
        ? ''
        : html`<button class="muted" @click=${() => send(this, 'choose-row', some[0])}>
            ${some.length} ${what}${some.length === 1 ? '' : 's'} ${why}
          </button>`;
    return rows.length === 0
      ? ''
      : html`<p class="path small">
          <span class="muted">Critical path, ${duration(total)}:</span> ${rows
            .slice(0, MOST_CRITICAL)
            .filter(({nanos}, index) => index === 0 || nanos > total / 100)
            .map(
              ({row, nanos, rows: same}) =>
                html` <button @click=${() => send(this, 'choose-row', row)}>
                  <strong>${Math.round((100 * nanos) / total)} %</strong> ${blame(trace, row, same.length)}
                </button>`,
            )}
          ${skipped(trace.beyondQuorum, 'replication', 'beyond the quorum')}
          ${skipped(trace.outOfSync, 'follower', 'out of sync')}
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
    const {errors, spans, place, rootError, rowOf} = this.trace;
    const root = rowOf.get(rootError?.spanId ?? '') ?? errors[0];
    const more = errors.length - MOST_ERRORS;
    const message = (/** @type {number} */ row) => (spans[row].status.message ? `: ${spans[row].status.message}` : '');
    return html`<div class="notice failure" role="group" aria-label="Errors">
      ${rootError?.exception
        ? html`<button @click=${() => send(this, 'choose-row', root)}><strong>${rootError.exception}</strong></button>`
        : ''}
      ${[root, ...errors.filter(row => row !== root)]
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
}
customElements.define('trace-header', TraceHeader);
