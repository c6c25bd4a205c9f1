// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {base, detail, go, value} from '../parts/base.js';
import {incidentRows} from '../parts/incident-rows.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/time-range.js';
import {incidents} from '../model/incidents.js';
import {nodePath} from '../model/meshes.js';
import {pathTo, readState, servicePath} from '../model/route.js';
import {strengthOf} from '../model/service-findings.js';
import {TYPES, drawable, focused, scopeOf} from '../model/services.js';
import {byName, figure} from '../model/sums.js';
import {isFixed, scope, timeProblems} from '../model/time-range.js';
import {mapFigures} from './key-figures.js';
import {nodeTable, serviceTables} from './map-tables.js';
import {loadMarkedMap} from './marked-map.js';
import {icon, partFailure} from './parts.js';
import {newestRange, storedScope, verdictsFor} from './requests.js';
import './service-map.js';
import {icons, serviceStyles} from './styles.js';

/** @typedef {Awaited<ReturnType<ServicesView['load']>>} Loaded */

const DEFAULTS = Object.freeze({show: 'services', focus: ''});

/** @param {URL} url */
export const view = url => html`<services-view .state=${readState(url, {...DEFAULTS})}></services-view>`;

/** Who calls whom, as a map and as tables: services and their dependencies, or single nodes. */
class ServicesView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    panels,
    icons,
    serviceStyles,
    css`
      .body {
        max-width: 1880px;
      }
      input {
        width: 220px;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    /** @type {Loader<Loaded>} */
    this.map = new Loader(this, signal => this.load(signal));
    this.incidents = new Loader(this, async signal => {
      const {findings} = await api.findings(scope(this.state, Date.now()), signal);
      return incidents(findings).filter(each => isFixed(this.state) || each.isOpen);
    });
    this.verdicts = new Loader(this, signal => verdictsFor(this.state, signal));
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    const before = changed.get('state') ?? {};
    if (before.show !== this.state.show) this.map.clear();
    if (Object.keys(this.state).some(key => key !== 'focus' && before[key] !== this.state[key])) this.refresh();
  }

  refresh() {
    this.verdicts.clear();
    for (const loader of [this.map, this.incidents, this.verdicts]) {
      if (Object.keys(timeProblems(this.state)).length > 0) loader.clear();
      else loader.run();
    }
  }

  get showsNodes() {
    return this.state.show === 'nodes';
  }

  /** @param {AbortSignal} signal */
  async load(signal) {
    const within = await storedScope(this.state, signal);
    const map = await loadMarkedMap(within, signal, {isPast: isFixed(this.state), showsNodes: this.showsNodes});
    const names = map.graph.nodes.map(node => node.name).sort(byName);
    return {...map, names, newest: names.length === 0 ? await newestRange(within.mesh, signal) : null};
  }

  /** @param {Record<string, string>} change */
  pathWith(change) {
    return pathTo('/services', {...this.state, ...change}, DEFAULTS);
  }

  render() {
    const write = (/** @type {Record<string, string>} */ change) => go(this, this.pathWith(change));
    return html`<div class="body">
      <div class="top">
        <h1>Services</h1>
        <input
          aria-label="Focus"
          type="search"
          name="focus"
          list="names"
          placeholder="Focus on a service"
          autocomplete="off"
          .value=${this.state.focus}
          @change=${value(focus => write({focus: focus.trim()}))}
          @search=${value(focus => write({focus: focus.trim()}))}
        />
        <datalist id="names">${this.map.value?.names.map(name => html`<option value=${name}></option>`)}</datalist>
        <mesh-chooser .state=${this.state} @state-change=${detail(write)}></mesh-chooser>
        <time-range .time=${this.state} @state-change=${detail(write)}></time-range>
        <button @click=${this.refresh}>Refresh</button>
      </div>
      ${invalidFilters(timeProblems(this.state), write) ??
      html`${incidentRows(this.incidents.value ?? [])} ${partFailure('Incidents', [this.incidents], this.map)}
      ${partFailure('States', [this.verdicts], this.map)}
      ${this.map.render('Loading calls', each => this.content(each))}`}
    </div>`;
  }

  /** @param {Loaded} loaded */
  content({graph, marks, newest}) {
    if (graph.nodes.length === 0) return this.nothing(newest);
    const shown = focused(graph, this.state.focus);
    if (shown.nodes.length === 0) {
      return html`<page-state
        .heading=${`No name contains "${this.state.focus}"`}
        text="Check the spelling, or choose a longer time range."
        ><a href=${this.pathWith({focus: ''})}>Show all</a></page-state
      >`;
    }
    const drawn = drawable(shown, name => strengthOf(marks.get(name)) - 10 * (shown.steps.get(name) ?? 0));
    const linked = scopeOf(this.state);
    return html`${this.showsNodes ? '' : mapFigures(graph, this.verdicts.value)} ${this.limits(graph, shown, drawn)}
      <section class="panel">
        <div class="heading">${this.choices()} ${this.showsNodes ? '' : legend(drawn)}</div>
        <service-map
          .graph=${drawn}
          .marks=${marks}
          .inFocus=${[...shown.steps].filter(([, steps]) => steps === 0).map(([name]) => name)}
          .pathOf=${this.showsNodes ? nodePath : (/** @type {string} */ name) => servicePath(name, linked)}
        ></service-map>
      </section>
      ${this.showsNodes ? nodeTable(shown) : serviceTables(shown, marks, this.verdicts.value, linked)}`;
  }

  choices() {
    return html`<nav class="choices" aria-label="What the map shows">
      <a href=${this.pathWith({show: 'services'})} aria-current=${!this.showsNodes}>Services</a>
      <a href=${this.pathWith({show: 'nodes'})} aria-current=${this.showsNodes}>Nodes</a>
    </nav>`;
  }

  /** Says what is left out. @param {Loaded['graph']} all @param {Loaded['graph']} shown @param {Loaded['graph']} drawn */
  limits(all, shown, drawn) {
    const of = (/** @type {'nodes' | 'edges'} */ part) =>
      `${figure(drawn[part].length)} of ${figure(shown[part].length)}`;
    return html`${shown.nodes.length < all.nodes.length
      ? html`<p class="muted">
          Callers and callees of <strong><bdi>${this.state.focus}</bdi></strong
          >, up to two calls away.
          <a href=${this.pathWith({focus: ''})}>Show all ${figure(all.nodes.length)}</a>
        </p>`
      : ''}
    ${drawn.nodes.length < shown.nodes.length || drawn.edges.length < shown.edges.length
      ? html`<p class="notice" role="status">
          The map has ${of('nodes')} boxes and ${of('edges')} lines: those with incidents, and the busiest. Focus on a
          service to see its callers and callees.
        </p>`
      : ''}`;
  }

  /** @param {Loaded['newest']} newest */
  nothing(newest) {
    if (this.showsNodes) {
      return html`<page-state
        heading="No calls between nodes"
        text="No span in this time range has a parent in another process."
        ><a href=${this.pathWith({show: 'services'})}>Show services</a></page-state
      >`;
    }
    return newest
      ? html`<page-state
          heading="No requests in this time range"
          text="The map is made of server, client, producer and consumer spans."
          ><a href=${this.pathWith(newest)}>Show the time of the newest spans</a></page-state
        >`
      : html`<page-state heading="No services yet" text="The map appears when an application sends spans."
          ><a href=${pathTo('/traces')}>How to send the first span</a></page-state
        >`;
  }
}

/** @param {import('../model/services.js').Graph} graph */
const legend = ({nodes}) =>
  html`<ul class="legend">
    <li>In each box: rate, errors, p95</li>
    ${
      /** @type {const} */ (['database', 'queue', 'server'])
        .filter(type => nodes.some(node => node.type === type))
        .map(type => html`<li><span aria-hidden="true">${icon(type)}</span>${TYPES[type]}</li>`)
    }
    <li><i class="curve failing"></i>1 % or more fail</li>
    <li>A line opens a trace</li>
  </ul>`;

customElements.define('services-view', ServicesView);
