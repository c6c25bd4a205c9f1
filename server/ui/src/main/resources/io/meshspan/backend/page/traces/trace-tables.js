// @ts-check
import {LitElement, html, css} from 'lit';
import {panels} from '../charts/styles.js';
import {table} from '../charts/tables.js';
import {base, marks} from '../parts/base.js';
import {isActivity} from '../model/activities.js';
import {textOf, valueText} from '../model/attributes.js';
import {operationSums} from '../model/operations.js';
import {count, duration, offset} from '../model/time.js';
import {isSevere, titleOf, whoOf} from '../model/trace.js';

/** @typedef {import('../model/trace.js').Trace} Trace */

const MOST_ROWS = 500;
const ADVICE = 'Search this trace to see them.';

/** The logs, exceptions and other events of a span. @param {any} span @returns {any[]} */
export const logsOf = ({events}) => events.filter((/** @type {any} */ event) => !isActivity(event));

/** @param {any} event */
const typeOf = event => textOf(event, 'log.severity') || event.name;

/** @param {any} event */
function messageOf(event) {
  const thrown = ['exception.type', 'exception.message'].map(key => textOf(event, key)).filter(Boolean);
  const text = [textOf(event, 'log.message'), thrown.join(': ')].filter(Boolean).join('\n');
  return text || event.attributes.map((/** @type {any} */ each) => `${each.key}=${valueText(each)}`).join(' ');
}

/** Rows beyond the limit are only counted. @template T @param {T[]} items @param {(item: T) => unknown[]} cells */
const cellsOf = (items, cells) => items.map((item, index) => (index < MOST_ROWS ? cells(item) : []));

/** Some spans of a trace as a table: their time by operation, or their logs. */
class TraceTables extends LitElement {
  static properties = {trace: {}, rows: {}, view: {}, find: {}, pathOf: {}};
  static styles = [
    base,
    marks,
    panels,
    css`
      :host {
        min-width: 0;
        padding: var(--s2) var(--s4) var(--s4);
      }
      td a {
        text-decoration: underline;
        overflow-wrap: anywhere;
      }
      td .name {
        display: block;
        min-width: 12em;
        white-space: normal;
      }
      .share {
        display: inline-block;
        height: 8px;
        border-radius: 2px;
        background: var(--mark);
        margin-right: var(--s2);
      }
      .self {
        display: inline-block;
        min-width: 4.5em;
      }
      .message {
        display: -webkit-box;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: 4;
        overflow: hidden;
        min-width: 16em;
        white-space: pre-wrap;
        overflow-wrap: anywhere;
      }
    `,
  ];

  constructor() {
    super();
    this.trace = /** @type {Trace} */ ({});
    /** @type {number[]} */
    this.rows = [];
    this.view = '';
    this.find = '';
    /** @type {(row: number) => string} */
    this.pathOf = () => '';
  }

  render() {
    return this.view === 'logs'
      ? (this.logs() ?? html`<p class="muted">No logs or events.</p>`)
      : (this.operations() ?? html`<p class="muted">No spans match.</p>`);
  }

  /** @param {number} row @param {string} text */
  link(row, text) {
    return html`<span class="name ${this.trace.colour[row]}"
      ><span class="mark"></span> <a href=${this.pathOf(row)}>${text}</a>
      <span class="muted small">${whoOf(this.trace, row)}</span></span
    >`;
  }

  operations() {
    const {trace} = this;
    const all = operationSums(trace, this.rows);
    const time = (/** @type {number} */ nanos) => (nanos > 0 ? duration(nanos) : '–');
    const cells = cellsOf(all, ({row, rows, nanos, total, critical, errors}) => [
      this.link(row, trace.spans[row].name),
      count(rows.length),
      html`<span class="share ${trace.colour[row]}" .style=${`width:${(80 * nanos) / (all[0].nanos || 1)}px`}></span
        ><span class="self">${time(nanos)}</span>`,
      time(critical),
      time(total),
      time(total / rows.length),
      errors > 0 ? html`<span class="error">${count(errors)}</span>` : '',
    ]);
    const heads = ['Operation', '#Spans', '#Self time', '#Critical path', '#Total', '#Mean', '#Errors'];
    return table('Time by operation', heads, cells, ADVICE, MOST_ROWS);
  }

  logs() {
    const {trace} = this;
    const wanted = this.find.trim().toLowerCase();
    const lines = this.rows.flatMap(row => {
      const all = logsOf(trace.spans[row]);
      // A span that matches in some other way keeps all of its logs.
      const found = wanted
        ? all.filter(event => `${typeOf(event)} ${messageOf(event)}`.toLowerCase().includes(wanted))
        : [];
      return (found.length > 0 ? found : all).map(event => ({
        row,
        event,
        at: Number(BigInt(event.timeUnixNano) - trace.start),
      }));
    });
    const cells = cellsOf(
      lines.sort((a, b) => a.at - b.at),
      ({row, event, at}) => [
        offset(Math.max(0, at)),
        html`<span class=${isSevere(typeOf(event)) ? 'error' : ''}>${typeOf(event)}</span>`,
        html`<span class="message">${messageOf(event)}</span>`,
        this.link(row, titleOf(trace, row)),
      ],
    );
    return table('Logs', ['#Time', 'Type', 'Message', 'Span'], cells, ADVICE, MOST_ROWS);
  }
}
customElements.define('trace-tables', TraceTables);
