// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base, detail, go, value} from '../parts/base.js';
import {incidentRows} from '../parts/incident-rows.js';
import {traceLogsLink} from '../parts/logs-link.js';
import {Loader} from '../parts/loader.js';
import {Shortcuts} from '../parts/shortcuts.js';
import {clockShifts, shifted} from '../model/clock-skew.js';
import {incidents} from '../model/incidents.js';
import {lastSegment, pathTo, readState, tracePath} from '../model/route.js';
import {sum} from '../model/sums.js';
import {count} from '../model/time.js';
import {crossings, find, isInstant, readTrace} from '../model/trace.js';
import {missingParents} from './missing-parents.js';
import {Pauses} from './pauses.js';
import {sendNotice} from './sends.js';
import {toggle, toggleStyles} from './toggle.js';
import {stallNotice, unfinishedNotice} from './trace-notices.js';
import {logsOf} from './trace-tables.js';
import './save-traces.js';
import './span-detail.js';
import './trace-header.js';
import './trace-waterfall.js';

/** @typedef {import('../model/trace.js').Trace} Trace */

const DEFAULTS = Object.freeze({span: '', zoom: '', closed: '', fold: '', unfolded: '', root: '', find: '', only: '', view: 'bars', path: 'on', clocks: ''});

const TABLES = ['operations', 'logs'];

/** @param {URL} url */
export const view = url => html`<trace-view .traceId=${lastSegment(url)} .state=${readState(url, DEFAULTS)}></trace-view>`;

/** One trace: header, waterfall and the selected span. */
class TraceView extends LitElement {
  static properties = {traceId: {}, state: {}};
  static styles = [base, toggleStyles, css`
    .head { padding: var(--s4) var(--s5) var(--s3); background: var(--panel); border-bottom: 1px solid var(--line); display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s2); }
    .tools { display: flex; flex-wrap: wrap; gap: var(--s2); align-items: center; }
    .toggle { max-width: 100%; overflow-x: auto; }
    .tools input { width: 200px; } .tools select { max-width: 200px; }
    .overlaps { line-height: 24px; } .overlaps a { color: inherit; font-weight: 600; text-decoration: underline; }
    .send { font-size: var(--small); overflow-wrap: anywhere; } .send a { text-decoration: underline; }
    .lanes { padding: var(--s4) var(--s3); min-width: 0; } message-diagram { max-height: 80vh; }
    .split { background: var(--panel); display: grid; grid-template-columns: minmax(0, 1fr); }
    .split.chosen { grid-template-columns: minmax(0, 1fr) minmax(320px, 400px); }
    .split.chosen trace-waterfall { border-right: 1px solid var(--line); }
    .during h2 { font-size: var(--small); font-weight: 400; color: var(--muted); margin-bottom: 2px; }
    .alone { max-width: 860px; margin: var(--s4) var(--s5); border: 1px solid var(--line); border-radius: var(--round); overflow: hidden; }
    .split span-detail { position: sticky; top: 0; align-self: start; max-height: 100vh; overflow: auto; }
    @media (max-width: 980px) {
      .split.chosen { grid-template-columns: minmax(0, 1fr); }
      .split.chosen trace-waterfall { border-right: 0; }
      .split span-detail { border-top: 1px solid var(--line); position: fixed; left: 0; right: 0; bottom: 0; top: auto; max-height: 46vh; box-shadow: 0 -6px 24px rgb(0 0 0 / .18); z-index: 5; }
    }
    @media (max-width: 640px) { .head { padding: var(--s3); } .alone { margin: var(--s3); } .tools input { flex: 1; min-width: 150px; } .toggle button { padding-inline: 6px; font-size: var(--small); } }
  `];

  constructor() {
    super();
    this.traceId = '';
    /** @type {Record<string, string>} */
    this.state = DEFAULTS;
    this.selected = -1;
    /** @type {number[]} */
    this.found = [];
    this.loader = new Loader(this, signal => this.load(signal));
    /** The answer whose incidents are loaded. @type {unknown} */
    this.incidentsOf = undefined;
    this.incidents = new Loader(this, signal => this.loadIncidents(signal));
    this.diagram = new Loader(this, async signal => (await Promise.all([api.traceDiagram(this.traceId, signal), import('../diagram/message-diagram.js')]))[0]);
    /** The trace whose diagram is loaded. */
    this.diagramOf = '';
    new Shortcuts(this, 'Trace', [
      ['Next, previous error', {e: () => this.cycle(this.trace?.errors, 1), E: () => this.cycle(this.trace?.errors, -1)}],
      ['Next, previous hop to another node', {h: () => this.cycle(this.loader.value?.hops, 1), H: () => this.cycle(this.loader.value?.hops, -1)}],
      ['Find in this trace', {'/': () => this.renderRoot.querySelector('input')?.focus()}],
      ['Next, previous match', {n: () => this.cycle(this.found, 1), N: () => this.cycle(this.found, -1)}],
      ['Zoom to the selected span', {z: () => this.zoomToSpan()}],
      ['Make the selected span the root', {r: () => this.makeRoot()}],
      ['Zoom out', {0: () => this.write({zoom: ''})}],
      ['Switch between waterfall and table', {v: () => this.switchTo('table')}],
      ['Switch between waterfall and lanes of nodes', {x: () => this.switchTo('nodes')}],
      ['Show or hide the critical path', {c: () => this.switchPath()}],
      ['Close the span, then show the whole trace, then clear the search', {Escape: () => this.back()}],
    ]);
  }

  get trace() { return (this.state.clocks === 'corrected' && this.loader.value?.corrected) || this.loader.value?.trace; }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('traceId')) this.loader.restart();
    if (this.state.view === 'nodes' && this.diagramOf !== this.traceId) {
      this.diagramOf = this.traceId;
      this.diagram.restart();
    }
    if (this.loader.value !== this.incidentsOf) {
      this.incidentsOf = this.loader.value;
      this.incidents.clear();
      if (this.trace?.incidents.length) this.incidents.run();
    }
    this.selected = this.trace?.rowOf.get(this.state.span) ?? -1;
    this.found = this.trace ? this.withinRoot(find(this.trace, this.state.find)) : [];
  }

  /** @param {number[]} rows */
  withinRoot(rows) {
    const {rowOf, subtreeEnd} = /** @type {Trace} */ (this.trace);
    const root = rowOf.get(this.state.root);
    return root === undefined ? rows : rows.filter(row => row >= root && row < subtreeEnd[root]);
  }

  /** The trace, or null where the backend has none with this id. @param {AbortSignal} signal */
  async load(signal) {
    const answers = await Promise.all([api.trace(this.traceId, signal), api.registry()]).catch(error => {
      if (error.kind === 'missing') return null;
      throw error;
    });
    if (!answers) return null;
    const [answer, registry] = answers;
    const trace = readTrace(answer, registry);
    signal.throwIfAborted(); // what follows changes the title and the URL
    document.title = `${trace.title} · Meshspan`;
    // The waterfall of a single span, or of spans without a duration, is of no use; their details are.
    if ((trace.spans.length === 1 || isInstant(trace)) && !this.state.span) this.write({span: trace.spans[trace.titleRow].spanId});
    const shifts = clockShifts(trace);
    const corrected = shifts.size > 0 ? readTrace(shifted(answer, trace, shifts), registry) : null;
    if (answer.pauses.length > 0) trace.pauses = new Pauses(answer.pauses, trace);
    if (trace.pauses && corrected) corrected.pauses = new Pauses(answer.pauses, corrected, shifts);
    return {trace, registry, shifts, hops: crossings(trace), corrected, sends: answer.sends};
  }

  /** The trace names its incidents by ID. They can be in another cluster than its nodes. @param {AbortSignal} signal */
  async loadIncidents(signal) {
    const {start, length, incidents: named} = /** @type {Trace} */ (this.trace);
    const {findings} = await api.findings({start, end: start + BigInt(length)}, signal);
    return incidents(findings).filter(({cause}) => named.some(({id}) => id === cause.incident));
  }

  /** @param {Record<string, string>} change @param {'push' | 'replace'} [how] */
  write(change, how = 'replace') { go(this, tracePath(this.traceId, {...this.state, ...change}, DEFAULTS), how); }

  /** @param {number} row @param {'push' | 'replace'} [how] */
  choose(row, how) { this.write({span: this.trace?.spans[row]?.spanId ?? ''}, how); }

  /** Selects the next of some rows, and after the last the first. @param {number[] | undefined} rows @param {1 | -1} step */
  cycle(rows = [], step) {
    if (rows.length === 0) return;
    const next = step > 0 ? rows.find(row => row > this.selected) : rows.findLast(row => row < this.selected);
    this.choose(next ?? rows.at(step > 0 ? 0 : -1) ?? -1);
  }

  /** @param {string} shape */
  switchTo(shape) { this.write({view: this.state.view === shape ? 'bars' : shape}); }

  switchPath() { this.write({path: this.state.path === 'on' ? 'off' : 'on'}); }

  back() {
    if (this.state.span) this.write({span: ''});
    else if (this.state.zoom || this.state.root) this.write({zoom: '', root: ''});
    else if (this.state.find) this.write({find: '', only: ''});
  }

  /** @param {Record<string, string>} [change] */
  zoomToSpan(change) {
    if (!this.trace || this.selected < 0) return;
    const [from, to] = [this.trace.from[this.selected], this.trace.to[this.selected]];
    const margin = Math.max(1, (to - from) * 0.05);
    this.write({zoom: `${Math.max(0, Math.floor(from - margin))}-${Math.ceil(to + margin)}`, ...change}, 'push');
  }

  makeRoot() { this.zoomToSpan({root: this.state.span}); }

  render() {
    return this.loader.render('Loading the trace', found => (found ? this.content({...found, trace: this.trace ?? found.trace}) : html`
      <page-state heading="Trace not found" .text=${`${this.traceId}\nIts spans have not arrived yet, or were dropped to make room for newer traces.`}>
        <p><button @click=${() => this.loader.run()}>Refresh</button></p><p><a href=${pathTo('/traces')}>Back to traces</a></p><p>${this.link()}</p></page-state>`), this.link());
  }

  /** The trace in the backend of `--trace-link`. */
  link() {
    const template = document.querySelector('meta[name=trace-link]')?.getAttribute('content');
    const url = template?.replaceAll('{traceId}', encodeURIComponent(this.traceId.padStart(32, '0')));
    return url && html`<a href=${url} target="_blank">Open in ${url.split(/[/?#]/)[2]}</a>`;
  }

  /** @param {{trace: Trace, registry: import('../model/registry.js').Registry, hops: number[], shifts: Map<string, number>, sends: any[]}} found */
  content({trace, registry, hops, shifts, sends}) {
    const hasNoBars = isInstant(trace);
    const isAlone = hasNoBars && trace.spans.length === 1;
    const state = hasNoBars && this.state.view === 'bars' ? {...this.state, view: 'table'} : this.state;
    return html`
      <header class="head">
        <trace-header .trace=${trace} .hops=${hops.length} .shifts=${shifts} .state=${this.state} @state-change=${detail(change => this.write(change))}
          @choose-row=${detail(row => this.choose(row, 'push'))}
          @next-error=${() => this.cycle(trace.errors, 1)}>
          ${this.overlaps()}${unfinishedNotice(trace, () => this.loader.run())}${stallNotice(trace)}
          ${trace.waiting.length > 0 ? missingParents(trace, {show: rows => this.cycle(rows, 1), refresh: () => this.loader.run()}) : ''}
          ${sends.length > 0 ? sendNotice(sends, trace, this.state.span) : ''}</trace-header>
        <div class="tools">${isAlone ? '' : this.viewTools(trace, hasNoBars)}${this.actions(trace, hasNoBars)}</div>
      </header>
      ${isAlone ? html`<span-detail class="alone" .isAlone=${true} .trace=${trace} .registry=${registry}></span-detail>` : html`<div class="split ${this.selected >= 0 ? 'chosen' : ''}">
        ${this.otherView(trace) ?? html`<trace-waterfall .trace=${trace} .state=${state} .selected=${this.selected} .foundRows=${this.found}
          @choose-row=${detail(row => this.choose(row, 'push'))} @step-row=${detail(row => this.choose(row))}
          @state-change=${detail(change => this.write(change))}></trace-waterfall>`}
        ${this.selected < 0 ? '' : html`
          <span-detail .trace=${trace} .row=${this.selected} .registry=${registry} @close=${() => this.write({span: ''})} @make-root=${this.makeRoot}></span-detail>`}
      </div>`}`;
  }

  overlaps() {
    const all = this.incidents.value ?? [];
    return all.length === 0 ? '' : html`<section class="during"><h2>During this trace</h2>${incidentRows(all, {most: all.length})}</section>`;
  }

  /** Null for the waterfall and its table. @param {Trace} trace */
  otherView(trace) {
    const {view: shape, find: text} = this.state;
    const pathOf = (/** @type {number} */ row) => tracePath(this.traceId, {...this.state, span: trace.spans[row].spanId}, DEFAULTS);
    if (shape === 'nodes') {
      const pathOfRow = (/** @type {import('../diagram/message-diagram.js').Row} */ row) => tracePath(this.traceId, {...this.state, span: row.spanId}, DEFAULTS);
      return html`<div class="lanes">${trace.pauses?.list()}
        ${this.diagram.render('Ordering the messages', diagram => html`<message-diagram .pathOf=${pathOfRow} .diagram=${diagram}></message-diagram>`)}</div>`;
    }
    if (!TABLES.includes(shape)) return null;
    const rows = text.trim() ? this.found : this.withinRoot([...trace.spans.keys()]);
    return html`<trace-tables .trace=${trace} .rows=${rows} .view=${shape} .find=${text} .pathOf=${pathOf}></trace-tables>`;
  }

  /** @param {Trace} trace @param {boolean} hasNoBars */
  viewTools(trace, hasNoBars) {
    const {find: text, view: shape, only} = this.state;
    const logs = sum(trace.spans, span => logsOf(span).length);
    /** @type {import('./toggle.js').Choice[]} */
    const views = [['bars', 'Waterfall', 'The spans as bars'], ['table', 'Table', 'The spans as a table (v)'],
      ['nodes', 'Messages', 'A lane for each node, with messages as arrows (x)'], ['operations', 'By operation', 'The time of each operation'],
      ['logs', `Logs ${count(logs)}`, 'The logs, exceptions and events of all spans']];
    const offered = views.filter(([name]) => !(hasNoBars && ['bars', 'operations'].includes(name)) && (name !== 'logs' || logs > 0));
    const isWaterfall = shape !== 'nodes' && !TABLES.includes(shape);
    return html`
      ${toggle('View', offered, hasNoBars && shape === 'bars' ? 'table' : shape, chosen => this.write({view: chosen}))}
      <input type="search" aria-label="Find in this trace" placeholder="Find in this trace" .value=${text}
        @input=${value(find => this.write({find}))}
        @keydown=${(/** @type {KeyboardEvent} */ event) => { if (event.key === 'Enter') this.cycle(this.found, 1); }}>
      ${text ? html`<span class="muted small" role="status">${this.found.length} of ${trace.spans.length} spans</span>` : ''}
      <button class="only" ?hidden=${!text || !isWaterfall} aria-pressed=${Boolean(only)} @click=${() => this.write(only ? {only: ''} : {only: 'on', fold: '', closed: ''})}>Matches only</button>
      <button ?hidden=${hasNoBars} aria-pressed=${this.state.path === 'on'} title="Underline what the trace waited for (c)" @click=${this.switchPath}>Critical path</button>
      ${isWaterfall ? this.foldMenu(trace) : ''}`;
  }

  /** @param {Trace} trace */
  foldMenu(trace) {
    const deepest = trace.depth.reduce((most, depth) => Math.max(most, depth), 0);
    const folds = [['', 'Collapse repeats'], ['none', 'Expand all'], ...[1, 2, 3, 4].filter(depth => depth <= deepest).map(depth => [`depth:${depth}`, `Collapse to level ${depth}`]),
      ...[...trace.nodeColor.keys()].slice(0, 50).map(node => [`node:${node}`, `Collapse ${node}`])];
    const {fold, unfolded} = this.state;
    // After a click has expanded a repeat, no entry applies, and choosing one collapses it again.
    return deepest === 0 && !unfolded && !fold ? '' : html`<select aria-label="Collapse spans" @change=${value(chosen => this.write({fold: chosen, closed: '', unfolded: '', span: ''}))}>
      <option hidden .selected=${Boolean(unfolded)}>Collapse…</option>
      ${folds.map(([rule, title]) => html`<option value=${rule} .selected=${rule === fold && !unfolded}>${title}</option>`)}</select>`;
  }

  /** @param {Trace} trace @param {boolean} hasNoBars */
  actions(trace, hasNoBars) {
    return html`
      <button ?hidden=${hasNoBars} @click=${() => go(this, pathTo('/compare', {second: trace.id}))}>Compare</button>
      <save-traces .ids=${[trace.id]}></save-traces>${this.link()}${traceLogsLink(trace)}
      ${this.state.root ? html`<button class="whole" @click=${() => this.write({root: '', zoom: ''})}>Show the whole trace</button>`
        : this.state.zoom ? html`<button title="Zoom out (0)" @click=${() => this.write({zoom: ''})}>Zoom out</button>` : ''}`;
  }
}
customElements.define('trace-view', TraceView);
