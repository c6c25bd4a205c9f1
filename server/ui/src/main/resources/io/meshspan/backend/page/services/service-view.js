// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {base, detail, go, marks} from '../parts/base.js';
import {incidentRows} from '../parts/incident-rows.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/time-range.js';
import {comparedTimes} from '../model/baseline.js';
import {clusterOfQueue, concernsClient, groupsOfService} from '../model/cluster-services.js';
import {incidents} from '../model/incidents.js';
import {localName, nodePath, tracesOf} from '../model/meshes.js';
import {pathTo, readState} from '../model/route.js';
import {concerned, faultsOf, incidentsOf, joined} from '../model/service-findings.js';
import {TYPES, scopeOf} from '../model/services.js';
import {epochNanos, millis} from '../model/sums.js';
import {scope, timeProblems} from '../model/time-range.js';
import './flame-graph.js';
import {serviceFigures} from './key-figures.js';
import {groupLinks, icon, partFailure, stateBadge, verdictOf} from './parts.js';
import {clustersWithin, newestRange, processesFor, storedScope, verdictsFor} from './requests.js';
import {signals} from './service-charts.js';
import {neighbourPanels, operationsPanel, versionsPanel} from './service-panels.js';
import {icons, serviceStyles} from './styles.js';
import './time-breakdown.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {import('../model/incidents.js').Incident} Incident
 * @typedef {import('../model/service-series.js').Service} Service
 */

const DEFAULTS = Object.freeze({name: '', operation: '', chart: 'p95', slow: '100ms', incident: ''});

/** More links or choices would not fit a line. */
const [MOST_NODES, MOST_INCIDENTS] = [3, 4];

/** The choices for the shortest request in the flame graph. */
const SLOW = Object.freeze({'100ms': '≥ 100 ms', '1s': '≥ 1 s', '10s': '≥ 10 s'});

/** Hints aside: an open incident before a resolved one, then a critical one, then the newest. @param {Incident[]} all */
function worstOf(all) {
  const rank = (/** @type {Incident} */ {cause}) => Number(cause.severity !== 'critical');
  const faults = all.filter(each => each.cause.severity !== 'info');
  return faults.toSorted((a, b) => Number(b.isOpen) - Number(a.isOpen) || rank(a) - rank(b)).at(0);
}

/** @param {URL} url */
export function view(url) {
  const state = readState(url, {...DEFAULTS});
  return html`<service-view .state=${{...state, name: api.visible(state.name)}}></service-view>`;
}

/** One service or dependency: its incidents, its figures over time, where its time goes, and its neighbours. */
class ServiceView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    marks,
    panels,
    icons,
    serviceStyles,
    css`
      h1 .icon {
        width: 17px;
        height: 17px;
      }
      .links {
        display: flex;
        flex-wrap: wrap;
        gap: 0 var(--s3);
        line-height: 24px;
        overflow-wrap: anywhere;
      }
      .links a {
        text-decoration: none;
      }
      .thirds {
        display: grid;
        gap: var(--s3);
        grid-template-columns: repeat(auto-fit, minmax(min(100%, 340px), 1fr));
      }
      .halves {
        grid-template-columns: repeat(auto-fit, minmax(min(100%, 520px), 1fr));
      }
      td [aria-current='true'] {
        color: var(--ink);
        font-weight: 600;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    this.service = new Loader(this, signal => this.loadService(signal));
    this.diagnosis = new Loader(this, signal => this.loadDiagnosis(signal));
    this.verdicts = new Loader(this, signal => verdictsFor(this.state, signal));
    const select = detail(([from, to]) => this.write({from: `${epochNanos(from)}`, to: `${epochNanos(to)}`}));
    this.addEventListener('select-time', /** @type {EventListener} */ (select));
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    const before = changed.get('state') ?? {};
    if (before.name !== this.state.name) [this.service, this.diagnosis].forEach(each => each.clear());
    this.scrollsToFlameGraph = before.name !== this.state.name && this.state.incident !== '';
    if (before.name !== this.state.name || before.operation !== this.state.operation) window.scrollTo(0, 0);
    if (this.state.name) document.title = `${this.state.name} · Meshspan`;
    if (['name', ...Object.keys(scopeOf(this.state))].some(key => before[key] !== this.state[key])) this.refresh();
  }

  refresh() {
    this.verdicts.clear();
    for (const loader of [this.service, this.diagnosis, this.verdicts]) {
      if (!this.state.name || Object.keys(timeProblems(this.state)).length > 0) loader.clear();
      else loader.run();
    }
  }

  /** @param {AbortSignal} signal */
  async loadService(signal) {
    const {name, mesh} = this.state;
    const within = await storedScope(this.state, signal);
    const middle = (within.start + within.end) / 2n;
    try {
      /** @type {Service} */
      const service = await api.within('service', {name, before: middle, baselineEnd: middle}, within, signal);
      return {service};
    } catch (error) {
      if (!(error instanceof api.ApiError) || error.kind !== 'missing') throw error;
      return {missing: error.message, newest: await newestRange(mesh, signal)};
    }
  }

  /** @param {AbortSignal} signal */
  async loadDiagnosis(signal) {
    const within = scope(this.state, Date.now());
    // A cluster is usually in another mesh than its clients.
    const everywhere = {...within, mesh: ''};
    const [answer, clusters, registry] = await Promise.all([
      api.findings(everywhere, signal),
      clustersWithin(everywhere, signal),
      api.registry(),
    ]);
    /** @type {Finding[]} */
    const all = answer.findings;
    return {all, clusters, registry, processes: await processesFor(all, within, signal), now: Date.now()};
  }

  /** The findings about the service, its nodes and its consumer groups, and those that have delayed its sends. */
  get findings() {
    if (!this.diagnosis.value) return [];
    const {all, clusters, registry, processes} = this.diagnosis.value;
    const box = {name: this.state.name, mesh: this.service.value?.service?.mesh ?? (this.state.mesh || undefined)};
    return all.filter(
      each => concerned(each, [box], processes).length > 0 || concernsClient(each, box, clusters, registry),
    );
  }

  /** @param {Record<string, string>} change */
  pathWith(change) {
    return pathTo('/service', {...this.state, ...change}, DEFAULTS);
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, this.pathWith(change));
  }

  render() {
    const {name} = this.state;
    const linked = scopeOf(this.state);
    if (!name) {
      return html`<page-state heading="No service is named" text="Choose one on the map."
        ><a href=${pathTo('/services', linked)}>All services</a></page-state
      >`;
    }
    const service = this.service.value?.service;
    const {findings} = this;
    const own = incidentsOf(findings, this.diagnosis.value?.all ?? []);
    const write = (/** @type {Record<string, string>} */ change) => this.write(change);
    return html`<div class="body">
      <div class="top">
        <div>
          <h1>
            ${service ? icon(service.type) : ''}<bdi>${name}</bdi>
            ${service?.type === 'service' ? stateBadge(verdictOf(this.verdicts.value, service)) : ''}
          </h1>
          ${service ? this.links(service) : ''}
        </div>
        <mesh-chooser .state=${this.state} @state-change=${detail(write)}></mesh-chooser>
        <time-range .time=${this.state} @state-change=${detail(write)}></time-range>
        <button @click=${this.refresh}>Refresh</button>
      </div>
      ${invalidFilters(timeProblems(this.state), write) ??
      html`${incidentRows(own)} ${partFailure('Incidents', [this.diagnosis, this.verdicts], this.service)}
      ${this.service.render('Loading the service', each =>
        each.service ? this.content(each.service, findings, own) : this.unknown(each),
      )}`}
    </div>`;
  }

  /** The pages that have the rest about it. @param {Service} service */
  links(service) {
    const {name, type, mesh, nodes} = service;
    const linked = scopeOf(this.state);
    const clusters = this.diagnosis.value?.clusters ?? [];
    const cluster = clusterOfQueue(service, clusters);
    const suffix = name.slice(localName(name, mesh).length);
    return html`<p class="links small">
      <span class="muted">${TYPES[type]}</span>
      ${nodes
        .slice(0, MOST_NODES)
        .map(node => html`<a class="node" href=${nodePath(node + suffix)}>Node <bdi>${node}</bdi></a>`)}
      ${nodes.length > MOST_NODES
        ? html`<a href=${pathTo('/services', {...linked, show: 'nodes', focus: localName(name, mesh)})}>All nodes</a>`
        : ''}
      ${type === 'service' ? groupLinks(groupsOfService(service, clusters), this.state) : ''}
      ${cluster ? html`<a href=${pathTo('/', {...linked, mesh: cluster})}>Its cluster <bdi>${cluster}</bdi></a>` : ''}
      ${type === 'service'
        ? html`<a href=${pathTo('/changes', {...linked, service: localName(name, mesh)})}>What changed</a>`
        : ''}
      <a href=${pathTo('/services', {...linked, focus: name})}>Map</a>
      ${type === 'service' ? html`<a href=${tracesOf(name)}>Traces</a>` : ''}
    </p>`;
  }

  /** @param {{missing?: string, newest?: {from: string, to: string} | null}} loaded */
  unknown({missing, newest}) {
    const {start, end} = scope(this.state, Date.now());
    const isElsewhere = newest && (BigInt(newest.to) < start || BigInt(newest.from) > end);
    return html`<page-state heading="No spans with this name in this time range" .text=${missing}>
      <a href=${pathTo('/services', scopeOf(this.state))}>All services</a> ·
      ${isElsewhere
        ? html`<a href=${this.pathWith(newest)}>Show the time of the newest spans</a>`
        : html`<a href=${this.pathWith({range: '7d', from: '', to: ''})}>Show the last 7 days</a>`}
    </page-state>`;
  }

  /** @param {Service} service @param {Finding[]} findings @param {Incident[]} own */
  content(service, findings, own) {
    const linked = scopeOf(this.state);
    const operation = service.operations.find(each => each.name === this.state.operation);
    const part = operation ?? service;
    const frame = {
      from: millis(service.start),
      to: millis(service.end),
      readFrom: 0,
      colour: 'series',
      findings: joined(faultsOf(findings, this.diagnosis.value?.all ?? [])),
    };
    return html`${this.chosenOperation(Boolean(operation))}
    ${part.count > 0
      ? html`${serviceFigures(service, part)} ${signals(service, part, frame)}
        ${part.time ? this.timePanel(service, operation?.name, own) : ''}`
      : html`<p class="notice">No requests in this time range. Its calls are below.</p>`}
    ${service.type === 'service' ? this.flamePanel(service, operation?.name ?? '', own) : ''}
    ${operationsPanel(service, frame, this.state, change => this.pathWith(change))} ${neighbourPanels(service, linked)}
    ${versionsPanel(service)}`;
  }

  /** @param {Service} service @param {string} operation @param {Incident[]} own */
  flamePanel(service, operation, own) {
    if (this.state.incident && !this.diagnosis.value && !this.diagnosis.error) return '';
    const chosen = this.chosenIncident?.cause;
    const offered = chosen ?? worstOf(own)?.cause;
    /** @param {string | null | undefined} time @param {string} otherwise */
    const nanos = (time, otherwise) => (time ? epochNanos(Date.parse(time)) : BigInt(otherwise));
    const query = {
      service: this.state.name,
      mesh: service.mesh,
      operation,
      minDuration: this.state.slow,
      start: nanos(chosen?.incidentSince, service.start),
      end: nanos(chosen?.incidentUntil, service.end),
    };
    /** @param {Record<string, string>} change @param {string} title @param {boolean} isCurrent */
    const choice = (change, title, isCurrent) =>
      html`<a href=${this.pathWith(change)} aria-current=${isCurrent}>${title}</a> `;
    return html`<section class="panel flame">
      <div class="heading">
        <h2>Flame graph of slow requests</h2>
        <div class="choices">
          ${Object.entries(SLOW).map(([slow, title]) => choice({slow}, title, slow === this.state.slow))}
          ${offered
            ? choice(
                {incident: chosen ? '' : String(offered.incident)},
                `During incident ${offered.incident}`,
                Boolean(chosen),
              )
            : ''}
        </div>
      </div>
      <flame-graph .query=${query} @loaded=${this.revealFlameGraph}></flame-graph>
    </section>`;
  }

  /** It need not be one of this service: a link may ask for a callee during its caller's incident. */
  get chosenIncident() {
    return incidents(this.diagnosis.value?.all ?? []).find(({cause}) => String(cause.incident) === this.state.incident);
  }

  revealFlameGraph() {
    if (this.scrollsToFlameGraph)
      requestAnimationFrame(() => this.renderRoot.querySelector('.flame')?.scrollIntoView());
    this.scrollsToFlameGraph = false;
  }

  /** @param {boolean} isListed */
  chosenOperation(isListed) {
    if (!this.state.operation) return '';
    return html`<p class=${isListed ? 'chosen' : 'notice'}>
      ${isListed ? 'Only' : 'This time range does not list'} <strong><bdi>${this.state.operation}</bdi></strong
      >.
      <a href=${this.pathWith({operation: ''})}>All operations</a>
    </p>`;
  }

  /** @param {Service} service @param {string | undefined} operation @param {Incident[]} own */
  timePanel(service, operation, own) {
    const incident = this.chosenIncident ?? worstOf(own);
    const now = this.diagnosis.value?.now ?? 0;
    const compared = incident && {id: incident.cause.incident, ...comparedTimes(incident, own, now)};
    /** @param {Incident} each */
    const choice = ({cause: {incident: id, incidentTitle}}) =>
      html`<a href=${this.pathWith({incident: String(id)})} title=${incidentTitle} aria-current=${id === compared?.id}
        >Incident ${id}</a
      >`;
    return html`<section class="panel">
      <div class="heading">
        <h2>Time per request</h2>
        ${own.length > 1
          ? html`<nav class="choices" aria-label="The incident to compare">
              ${own.slice(0, MOST_INCIDENTS).map(choice)}
            </nav>`
          : ''}
      </div>
      ${this.diagnosis.value || this.diagnosis.error
        ? html`<time-breakdown
            .service=${service}
            .operation=${operation}
            .compared=${compared}
            .scope=${scopeOf(this.state)}
          ></time-breakdown>`
        : html`<page-state kind="loading" heading="Loading incidents"></page-state>`}
    </section>`;
  }
}
customElements.define('service-view', ServiceView);
