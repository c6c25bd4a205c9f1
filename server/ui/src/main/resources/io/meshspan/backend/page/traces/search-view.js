// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {base, detail, go} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import {Shortcuts} from '../parts/shortcuts.js';
import {pathOfQuery} from '../model/completion.js';
import {searchProblems} from '../model/filters.js';
import {NO_SELECTION, readHeatmap, selectionOf} from '../model/heatmap.js';
import {incidents} from '../model/incidents.js';
import {pathTo, readState} from '../model/route.js';
import {areaFiltersOf, filtersOf, searchOf} from '../model/search.js';
import {ALWAYS, isFixed, isLive, scope} from '../model/time-range.js';
import {summaries} from '../model/summaries.js';
import {newestRange} from '../services/requests.js';
import '../parts/mesh-chooser.js';
import '../parts/query-line.js';
import '../parts/time-range.js';
import './area-differences.js';
import './first-span.js';
import './heatmap-panel.js';
import './open-file.js';
import './search-form.js';
import './search-results.js';

const DEFAULTS = Object.freeze({
  q: '', service: '', operation: '', tags: '', minDuration: '', maxDuration: '', spans: '', family: '', ...NO_SELECTION,
  sort: 'newest', limit: '200', group: 'on', hide: '', by: '', open: '', file: '',
});

/** The fields of the form. They write the query line; a query that is entered there replaces what it shows. */
const FIELDS = ['service', 'operation', 'tags', 'minDuration', 'maxDuration'];

/** Parameters that change how results are shown: no steps to go back to. */
const DISPLAY = ['sort', 'live', 'group', 'hide', 'open'];

/** The most steps of the heatmap, so that a cell is several pixels wide. */
const stepsOfScreen = () => (innerWidth < 700 ? 40 : 120);

/** @param {URL} url */
export const view = url => html`<search-view .state=${readState(url, DEFAULTS)}></search-view>`;

/** Searches traces. When live, it repeats the search every few seconds until the reader touches the results. */
class SearchView extends LitElement {
  static properties = {state: {}};
  static styles = [base, panels, css`
    .line { display: flex; flex-wrap: wrap; gap: var(--s2); } query-line { flex: 1 1 200px; }
    .placeholder { min-height: 338px; }
  `];

  constructor() {
    super();
    /** @type {any} */
    this.state = DEFAULTS;
    /** @type {Record<string, string>} */
    this.problems = {};
    /** What each loader was last run for. @type {Map<Loader<any>, string>} */
    this.requests = new Map();
    // An empty result waits for spans, even in a fixed range.
    const refreshes = (/** @type {boolean} */ isEmpty) => this.isValid && !this.state.file && (isLive(this.state) || isEmpty);
    /** @type {Loader<Awaited<ReturnType<SearchView['loadTraces']>>>} */
    this.search = new Loader(this, signal => this.loadTraces(signal), () => refreshes(this.search.value?.traces.length === 0 && !this.selection));
    /** @type {Loader<Awaited<ReturnType<SearchView['loadHeatmap']>>>} */
    this.heatmap = new Loader(this, signal => this.loadHeatmap(signal), () => refreshes(this.heatmap.value?.heatmap.spanCount === 0));
    this.differences = new Loader(this, signal => api.matching('differences', areaFiltersOf(this.state), this.state.file, this.time, signal));
    this.incidents = new Loader(this, async signal => incidents((await api.findings(this.time, signal)).findings), () => refreshes(false));
    new Shortcuts(this, 'Traces', [
      ['Search', {'/': () => this.child('search-form').focusFirst()}],
      ['Next, previous trace', {j: () => this.step(1), k: () => this.step(-1)}],
      ['Turn live updates on or off', {l: () => this.switchLive()}],
      ['Clear the selection, then the fixed time range', {Escape: () => this.back()}],
    ]);
  }

  get isValid() { return Object.keys(this.problems).length === 0; }

  get isFiltered() { return ['q', ...FIELDS].some(key => this.state[key]); }

  get selection() { return this.isValid && Boolean(this.state.failed || selectionOf(this.state)); }

  /** @returns {import('../api.js').Scope} */
  get time() { return this.state.file && !isFixed(this.state) ? ALWAYS : scope(this.state, Date.now()); }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    const {state} = this;
    this.problems = searchProblems(state);
    this.request(this.search, this.isValid && searchOf(state));
    this.request(this.heatmap, this.isValid && filtersOf(state));
    this.request(this.differences, this.selection && areaFiltersOf(state));
    this.request(this.incidents, this.isValid && !state.file && {});
  }

  /** Loads a part if its request has changed. @param {Loader<any>} loader @param {object | false | null} parameters none if the part is not shown */
  request(loader, parameters) {
    const {range, from, to, mesh, file} = this.state;
    const request = parameters ? JSON.stringify([parameters, range, from, to, mesh, file]) : '';
    if (request === this.requests.get(loader)) return;
    this.requests.set(loader, request);
    // The differences of another area would look like those of this one.
    if (!request || loader === this.differences) loader.clear();
    if (request) loader.run();
  }

  /** @param {AbortSignal} signal */
  async loadTraces(signal) {
    const {time, state} = this;
    const [answer, services, registry] = await Promise.all([
      api.matching('search', searchOf(state), state.file, time, signal), api.services(signal).catch(() => null), api.registry()]);
    const status = answer.traces.length > 0 ? null : await api.status(signal).catch(() => null);
    const newest = status && !state.file && !this.isFiltered ? await newestRange(state.mesh, signal).catch(() => null) : null;
    const traces = summaries(answer);
    const names = services?.services.map((/** @type {any} */ service) => service.name) ?? [];
    return {
      traces, status, newest, registry, time, form: answer.form, problems: /** @type {string[]} */ (answer.problems ?? []), at: Date.now(), spans: answer.spans,
      isSlowestFirst: state.sort === 'duration', isLimited: Boolean(answer.partial && !answer.timedOut), isTimedOut: Boolean(answer.timedOut),
      operations: services?.services.find((/** @type {any} */ each) => each.name === state.service)?.operations.map((/** @type {any} */ each) => each.name).slice(0, 500),
      services: [...new Set([...names, ...traces.flatMap(trace => trace.nodes.map(node => node.name))])].sort(),
    };
  }

  /** @param {AbortSignal} signal */
  async loadHeatmap(signal) {
    const {time, state} = this;
    return {time, heatmap: readHeatmap(await api.matching('heatmap', {...filtersOf(state), steps: stepsOfScreen()}, state.file, time, signal))};
  }

  get liveLoaders() { return [this.search, this.heatmap, this.incidents]; }

  pause() { this.liveLoaders.forEach(loader => loader.pause()); }

  /** @param {Record<string, string>} change */
  write(change) {
    for (const loader of this.liveLoaders) loader.isPaused = false;
    go(this, pathTo('/traces', {...this.state, ...change}, DEFAULTS), Object.keys(change).every(key => DISPLAY.includes(key)) ? 'replace' : 'push');
  }

  back() {
    if (this.selection) this.write(NO_SELECTION);
    else if (isFixed(this.state)) this.write({from: '', to: ''});
  }

  /** Filters and times of the store would hide the traces of a file. @param {string} file its name */
  showFile(file) {
    go(this, pathTo('/traces', {file}));
    this.liveLoaders.forEach(loader => loader.clear());
    this.requests.clear(); // another file may have the same name
    this.requestUpdate('state', undefined);
  }

  switchLive() {
    if (isFixed(this.state) || this.state.file) return;
    if (this.search.isPaused) this.liveLoaders.forEach(loader => loader.run());
    else this.write({live: isLive(this.state) ? 'off' : 'on'});
  }

  /** @param {string} name @returns {any} */
  child(name) { return this.renderRoot.querySelector(name); }

  /** @param {number} by */
  step(by) {
    const results = this.child('search-results');
    if (!results) return;
    this.pause();
    results.step(by);
  }

  render() {
    const {state} = this;
    const form = this.isValid ? this.search.value?.form : undefined;
    // What the line does not show stays in the form.
    const kept = state.q ? Object.fromEntries(FIELDS.map(key => [key, state[key]])) : form?.kept;
    return html`<div class="body">
      <div class="top"><h1>Traces</h1>
        ${state.file ? '' : html`<mesh-chooser .state=${state} @state-change=${detail(change => this.write(change))}></mesh-chooser>`}
        <time-range ?hidden=${state.file && !isFixed(state)} .time=${state} .isLive=${isLive(state)} .isPaused=${this.search.isPaused}
          @switch-live=${this.switchLive} @state-change=${detail(change => this.write({...change, ...NO_SELECTION}))}></time-range></div>
      <section class="panel" aria-label="Filters"><search-form .state=${state} .services=${this.search.value?.services ?? []}
        .operations=${this.search.value?.operations ?? []} .problems=${this.problems} @state-change=${detail(change => this.write({...change, q: ''}))}></search-form>
        <div class="line"><query-line .query=${state.q || (form?.traceQl ?? '')} .time=${state} @query=${detail(text => go(this, pathOfQuery(text, state, {...kept, spans: state.spans})))}></query-line>
          <open-file .name=${state.file} @file-change=${detail(file => this.showFile(file))}></open-file></div></section>
      ${this.search.value?.problems.map(problem => html`<p class="notice" role="alert">${problem}</p>`)}
      ${invalidFilters(this.problems, change => this.write(change)) ?? this.results()}
    </div>`;
  }

  results() {
    const change = detail(parameters => this.write(parameters));
    return html`${this.durations(change)}
      ${this.selection && !this.search.error ? this.differences.render('Comparing the selection', answer => (answer.selection.spanCount === 0 ? '' : html`
        <area-differences .answer=${answer} .state=${this.state} @state-change=${change}></area-differences>`)) : ''}
      ${this.search.render('Searching traces', found => (found.traces.length === 0 && !found.isTimedOut ? this.empty(found) : html`
        <search-results .found=${found} .state=${this.state} @interact=${this.pause} @state-change=${change}></search-results>`))}`;
  }

  /** @param {(event: CustomEvent) => void} change */
  durations(change) {
    const {value, error} = this.heatmap;
    const panel = (/** @type {NonNullable<typeof value>} */ {heatmap, time}) => (heatmap.spanCount === 0 ? '' : html`
      <heatmap-panel .heatmap=${heatmap} .time=${time} .incidents=${this.incidents.value ?? []} .state=${this.state}
        @interact=${this.pause} @state-change=${change}></heatmap-panel>`);
    if (this.search.error) return value ? panel(value) : ''; // the list says what is wrong
    if (value || error) return this.heatmap.render('Counting spans', panel);
    // It holds the heatmap's place, so that the list does not move under the pointer.
    return html`<div class="panel placeholder">${this.heatmap.render('Counting spans', panel)}</div>`;
  }

  /** @param {{status: any, services: string[], form: any, newest: Record<string, string> | null}} found */
  empty({status, services, form, newest}) {
    const {state} = this;
    if (this.selection) {
      return html`<page-state heading="No traces in the selection"><button @click=${() => this.write(NO_SELECTION)}>Clear selection</button></page-state>`;
    }
    const unknown = form.unknownAttributes.join(' or ');
    if (state.spans === 'requests' && !unknown) {
      return html`<page-state heading="No requests found"><button @click=${() => this.write({spans: 'all'})}>Show all spans</button></page-state>`;
    }
    if (newest) {
      return html`<page-state heading="No traces found" text="Spans have been received, but none in this time range.">
          <button @click=${() => this.write(newest)}>Show the newest traces</button></page-state>`;
    }
    if (!this.isFiltered && !state.mesh && !isFixed(state) && !state.file && !status?.spansReceived && services.length === 0) {
      return html`<first-span .port=${status?.ports?.otlpHttp ?? 4318}></first-span>`;
    }
    return html`<page-state heading="No traces found"
        .text=${unknown ? `No span in this time range has the attribute ${unknown}.` : 'No trace in this time range matches all filters.'}>
      <button class="clear" @click=${() => go(this, pathTo('/traces', {file: state.file}))}>Clear all filters</button></page-state>`;
  }
}
customElements.define('search-view', SearchView);
