// @ts-check
import {LitElement, html, css, nothing} from 'lit';
import {base, send} from '../parts/base.js';
import {absolute, ago, duration, shortTime} from '../model/time.js';
import {tracePath} from '../model/route.js';

/** @type {Array<[order: string, title: string, classes: string]>} */
const COLUMNS = [['', 'Trace', ''], ['', 'Nodes', 'nodes'], ['spans', 'Spans', 'number'], ['errors', 'Errors', 'number'],
  ['duration', 'Duration', 'number'], ['newest', 'Start', 'number']];

/** The traces in groups. Sends `sort-by` with an order, and `switch-group` with a group to hide or show. */
class TraceList extends LitElement {
  static properties = {groups: {}, sort: {}, now: {}};
  static styles = [base, css`
    table { width: 100%; border-spacing: 0; background: var(--panel); border: 1px solid var(--line); border-radius: var(--round); overflow: hidden; table-layout: fixed; }
    th { text-align: left; font-weight: 500; font-size: var(--small); color: var(--muted); padding: var(--s1) var(--s3); border-bottom: 1px solid var(--line); white-space: nowrap; }
    th.number button { margin-right: -8px; }
    th button { border: 0; background: none; padding: 0 8px; margin-left: -8px; color: inherit; min-height: 28px; }
    th[aria-sort] button { color: var(--ink); font-weight: 600; }
    th:nth-child(2) { width: 34%; } th:nth-child(3) { width: 72px; } th:nth-child(4) { width: 96px; } th:nth-child(5) { width: 104px; } th:nth-child(6) { width: 168px; }
    td { padding: 7px var(--s3); border-top: 1px solid var(--line); vertical-align: middle; }
    tbody tr:first-child td { border-top: 0; }
    tr { position: relative; }
    tbody tr:hover { background: var(--hover); }
    tbody tr:focus-within { background: var(--chosen); }
    .group th { background: var(--surface); border-top: 1px solid var(--line); color: var(--ink); font-weight: 600; font-size: var(--text); white-space: normal; overflow-wrap: anywhere; }
    tbody .group:hover { background: none; }
    .group button { margin-left: 0; font-weight: 400; font-size: var(--small); color: var(--accent); }
    .group .muted { font-weight: 400; font-size: var(--small); }
    .root { display: flex; align-items: center; gap: var(--s2); color: var(--ink); font-weight: 550; min-width: 0; }
    .root:hover { text-decoration: none; }
    .root::after { content: ""; position: absolute; inset: 0; }
    .root:focus-visible { outline: none; } .root:focus-visible::after { outline: 2px solid var(--accent); outline-offset: -2px; }
    .text { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
    .from { font-weight: 400; }
    .outcome { margin-left: var(--s1); padding: 1px 7px; border: 1px solid var(--line); border-radius: 9px; font-weight: 400; font-size: var(--small); color: var(--muted); }
    .nodes ul { display: flex; flex-wrap: wrap; gap: 2px var(--s3); font-size: var(--small); color: var(--muted); max-height: 42px; overflow: hidden; }
    .nodes li { display: flex; align-items: center; gap: 5px; white-space: nowrap; }
    .nodes .name { color: var(--ink); }
    .bad { color: var(--error); font-weight: 600; }
    @media (max-width: 640px) {
      thead { display: none; }
      table, tbody { display: block; }
      .group { display: block; padding: var(--s1) var(--s3); } .group th { display: block; border: 0; padding: 0; background: none; }
      tr:not(.group) { display: grid; grid-template-columns: 1fr auto auto; gap: 2px var(--s3); padding: var(--s2) var(--s3); border-top: 1px solid var(--line); }
      tbody tr:first-child { border-top: 0; }
      td { border: 0; padding: 0; }
      td:nth-child(1) { grid-column: 1 / 3; grid-row: 1; min-width: 0; } td:nth-child(5) { grid-column: 3; grid-row: 1; font-weight: 550; }
      td:nth-child(2) { grid-column: 1 / -1; grid-row: 3; } td:nth-child(3) { grid-column: 1; grid-row: 2; text-align: left; }
      td:nth-child(4) { grid-column: 2; grid-row: 2; } td:nth-child(6) { grid-column: 3; grid-row: 2; }
      td:nth-child(3)::after { content: " spans"; }
      td.one:nth-child(3)::after { content: " span"; }
      .nodes ul { max-height: 20px; }
      .text { white-space: normal; overflow-wrap: anywhere; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; }
      .outcome { display: inline-block; white-space: nowrap; margin-left: 0; }
    }
  `];

  constructor() {
    super();
    /** @type {import('../model/groups.js').Group[]} */
    this.groups = [];
    this.sort = '';
    this.now = 0;
  }

  /** Moves the focus through the rows. @param {number} by */
  step(by) {
    const links = /** @type {HTMLElement[]} */ ([...this.renderRoot.querySelectorAll('a.root')]);
    const at = links.indexOf(/** @type {any} */ (this.renderRoot).activeElement);
    links[at < 0 ? 0 : Math.min(links.length - 1, Math.max(0, at + by))]?.focus();
  }

  render() {
    return html`<table aria-label="Traces"><thead><tr>${COLUMNS.map(column => this.head(column))}</tr></thead>
      ${this.groups.map(group => html`<tbody>
        ${group.title ? this.groupHeader(group) : ''}
        ${group.isHidden ? '' : group.traces.map(trace => this.row(trace))}</tbody>`)}</table>`;
  }

  /** @param {import('../model/groups.js').Group} group */
  groupHeader({id, title, brief, figures, traces, isHidden}) {
    return html`<tr class="group"><th colspan="6" scope="rowgroup" title=${brief}>${title} <span class="muted">${traces.length}${figures ? ` · ${figures}` : ''}</span>
      <button aria-expanded=${!isHidden} aria-label="${isHidden ? 'Show' : 'Hide'} ${title.toLowerCase()}"
        @click=${() => send(this, 'switch-group', id)}>${isHidden ? 'Show' : 'Hide'}</button></th></tr>`;
  }

  /** @param {[order: string, title: string, classes: string]} column */
  head([order, title, classes]) {
    if (!order) return html`<th class=${classes}>${title}</th>`;
    const isSorted = this.sort === order;
    return html`<th class=${classes} aria-sort=${isSorted ? 'descending' : nothing}>
      <button @click=${() => send(this, 'sort-by', order)}>${title}${isSorted ? ' ↓' : ''}</button></th>`;
  }

  /** @param {import('../model/summaries.js').Summary} trace */
  row(trace) {
    const inner = trace.match.first ? null : trace.match;
    return html`<tr>
      <td><a class="root" href=${tracePath(trace.id, {span: inner?.spanId ?? ''})}>
        <span class="text">${trace.name} <span class="from muted">${trace.service}${trace.called ? ` → ${trace.called}` : ''}</span>
          ${inner ? html`› ${inner.name} <span class="from muted">${inner.service}</span>` : ''}
          ${trace.isRootMissing ? html`<span class="outcome" title="The root span has not been received. This is the earliest span.">root missing</span>` : ''}
          ${trace.outcome ? html`<span class="outcome">${trace.outcome.replaceAll('_', ' ')}</span>` : ''}</span></a></td>
      <td class="nodes"><ul>${byName(trace.nodes).map(node => this.node(node))}</ul></td>
      <td class="number ${trace.spanCount === 1 ? 'one' : ''}">${trace.spanCount}</td>
      <td class="number ${trace.errorCount ? 'bad' : ''}">${trace.errorCount ? `${trace.errorCount} failed` : ''}</td>
      <td class="number duration" title="Whole trace: ${duration(trace.traceDuration)}">${trace.duration > 0 ? duration(trace.duration) : html`<span class="muted">instant</span>`}</td>
      <td class="number muted" title="${absolute(trace.start)}, ${ago(trace.start, this.now)}">${shortTime(trace.start, this.now)}</td></tr>`;
  }

  /** @param {Node} node */
  node({name, spanCount, errorCount}) {
    return html`<li><span class="name">${name}</span>
      <span title="${spanCount} spans">${spanCount}</span>
      ${errorCount ? html`<span class="bad" title="${errorCount} spans with errors">${errorCount}\u202f!</span>` : ''}</li>`;
  }
}

/** @typedef {import('../model/summaries.js').Summary['nodes'][number]} Node */

/** @param {Node[]} nodes */
const byName = nodes => [...nodes].sort((a, b) => (a.name < b.name ? -1 : 1));
customElements.define('trace-list', TraceList);
