// @ts-check
import {LitElement, html} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {base, detail, go, marks} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import {verdictBadge} from '../parts/stats.js';
import {warn} from '../parts/store-warnings.js';
import '../parts/time-range.js';
import '../traces/first-span.js';
import {pathTo, readState} from '../model/route.js';
import {isFixed, isLive, scope, stored, timeProblems} from '../model/time-range.js';
import {clock} from '../model/time.js';
import {CUT} from '../model/warnings.js';
import {familyRows} from './family-rows.js';
import {incidentPanel} from './incident-panel.js';
import {overviewStyles} from './styles.js';
import {requestTable} from './tables.js';
import {loadTopology, nodePanel} from './topology.js';
import {pastPanel, verdictPanel} from './verdict-panel.js';

/** The service map reads every span of the range, so it is refreshed less often than the rest. */
const MAP_MILLIS = 15_000;

/** @param {URL} url */
export const view = url => html`<overview-view .state=${readState(url, {})}></overview-view>`;

/** Whether all is well now, and what went on in the time range. Each part appears as soon as it has arrived. */
class OverviewView extends LitElement {
  static properties = {state: {}};
  static styles = [base, marks, panels, overviewStyles];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    /** @template T @param {(time: api.Scope, signal: AbortSignal) => Promise<T>} load */
    const part = load =>
      new Loader(
        this,
        signal => load(scope(this.state, Date.now()), signal),
        () => this.isValid && isLive(this.state),
      );
    this.parts = {
      // Above the charts of another time, the state of now would mislead.
      verdict: part(async (time, signal) => (isFixed(this.state) ? null : api.within('verdict', {}, time, signal))),
      diagnosis: part(api.findings),
      status: part((_, signal) => api.status(signal)),
      topology: part((time, signal) => {
        const {range, from, to} = this.state;
        return loadTopology({range, from, to}, time, signal);
      }),
      rates: part(async (time, signal) => {
        const [answer, registry] = await Promise.all([api.within('rates', {}, time, signal), api.registry()]);
        if (answer.readFromUnixNano) warn([CUT], signal);
        return {time, answer, registry};
      }),
      traces: part((time, signal) => api.search({grouped: 'true', limit: '20'}, time, signal)),
    };
    /** The service map is expensive, so it is loaded only once the nodes show that there are services. */
    this.hasServices = false;
    let loadedAt = 0;
    this.services = new Loader(
      this,
      async signal => {
        loadedAt = Date.now();
        const {loadServices} = await import('./services.js');
        return loadServices(this.state, this.parts.topology.value?.members ?? [], signal);
      },
      () => this.hasServices && isLive(this.state) && Date.now() - loadedAt > MAP_MILLIS,
    );
  }

  get isValid() {
    return Object.keys(timeProblems(this.state)).length === 0;
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (changed.has('state')) this.load(changed.get('state'));
    const topology = this.parts.topology.value;
    const hasServices = topology !== undefined && topology.members.length < topology.nodes.length;
    if (!hasServices) this.services.clear();
    else if (!this.hasServices) this.services.run();
    this.hasServices = hasServices;
  }

  /** @param {Record<string, string>} [before] the state */
  load(before) {
    // Parts arrive one by one, and must not be of different times.
    const isOtherScope = ['range', 'from', 'to', 'mesh'].some(key => before?.[key] !== this.state[key]);
    for (const part of Object.values(this.parts)) {
      if (isOtherScope) part.clear();
      if (this.isValid) part.run();
    }
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, pathTo('/', {...this.state, ...change}));
  }

  /** An old verdict could say OK while nothing is known. */
  get verdict() {
    return this.parts.verdict.error ? null : this.parts.verdict.value;
  }

  render() {
    const write = (/** @type {Record<string, string>} */ change) => this.write(change);
    return html`<div class="body">
      <div class="top">
        <h1>Overview ${this.verdict ? verdictBadge(this.verdict.state) : ''}</h1>
        <mesh-chooser
          .state=${this.state}
          .watched=${this.parts.diagnosis.value?.meshes}
          @state-change=${detail(write)}
        ></mesh-chooser>
        <time-range
          .time=${this.state}
          .isLive=${isLive(this.state)}
          @state-change=${detail(write)}
          @switch-live=${() => write({live: isLive(this.state) ? 'off' : 'on'})}
        ></time-range>
      </div>
      ${invalidFilters(timeProblems(this.state), write) ?? html`${this.failure()}${this.content()}`}
    </div>`;
  }

  /** Once, since all parts fail together while the backend is away. */
  failure() {
    const failed = [...Object.values(this.parts), this.services].filter(part => part.error);
    if (failed.length === 0) return '';
    return html`<p class="notice failure" role="alert">
      <strong>${failed[0].error?.title}.</strong> ${failed[0].error?.message} The data below may be out of date.
      <button @click=${() => failed.forEach(part => part.run())}>Try again</button>
    </p>`;
  }

  content() {
    const {diagnosis, status, topology, traces} = this.parts;
    const hasIncidents = diagnosis.value?.findings.length > 0;
    if (status.value?.spansHeld === 0 && !hasIncidents)
      return html`<first-span .port=${status.value.ports.otlpHttp}></first-span>`;
    const map = this.services.value;
    const now = this.verdict ? verdictPanel(this.verdict, map) : map && isFixed(this.state) ? pastPanel(map) : '';
    if (topology.value?.nodes.length === 0 && !hasIncidents) {
      return html`${now}<page-state
          heading="No spans in this time range"
          text="Spans are stored, but they are older or newer."
        >
          <button @click=${() => this.write({range: '7d', from: '', to: ''})}>Show the last 7 days</button></page-state
        >`;
    }
    const pending = (/** @type {Loader<any>} */ part, /** @type {string} */ name) =>
      html`<h2>${name}</h2>
        <p class="muted" role="status">${part.error ? 'Not loaded' : 'Loading'}</p>`;
    const requests = traces.value?.traces.filter((/** @type {any} */ trace) => trace.group === 'request');
    const clusters = topology.value?.clusters.panels ?? [];
    // A cluster's map already shows who produces and consumes.
    const showsMap = map && map.services.length > 0 && (map.hasCalls || clusters.length === 0);
    return html`${now}${diagnosis.value ? incidentPanel(diagnosis.value) : ''}${clusters}${showsMap ? map.panel : ''}
      <div class="halves">
        <section class="panel">
          ${topology.value ? nodePanel(topology.value, Boolean(showsMap)) : pending(topology, 'Nodes')}
        </section>
        <section class="panel">
          ${this.families() ?? pending(this.parts.rates, 'Protocols')}${requests ? requestTable(requests) : ''}
        </section>
      </div>`;
  }

  families() {
    const [rates, status] = [this.parts.rates.value, this.parts.status.value];
    if (!rates || !status) return null;
    const {answer, time, registry} = rates;
    // The table of services already covers these spans.
    const hasProtocols = answer.groups.some(
      (/** @type {{name: string}} */ {name}) => !['other', 'runtime', 'mesh'].includes(name),
    );
    if (!hasProtocols && this.parts.topology.value?.members.length === 0 && this.services.value?.services.length)
      return '';
    const start = BigInt(answer.readFromUnixNano ?? time.start);
    return html`<h2>
        Protocols ${answer.readFromUnixNano ? html`<span class="muted small">since ${clock(start)}</span>` : ''}
      </h2>
      ${familyRows(answer, stored({...time, start}, status), registry)}`;
  }
}

customElements.define('overview-view', OverviewView);
