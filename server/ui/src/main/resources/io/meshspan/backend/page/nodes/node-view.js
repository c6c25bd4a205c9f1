// @ts-check
import {LitElement, html} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {base, detail, go} from '../parts/base.js';
import {incidentRows} from '../parts/incident-rows.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import {logsLink} from '../parts/logs-link.js';
import '../parts/mesh-chooser.js';
import {badge} from '../parts/stats.js';
import {warn} from '../parts/store-warnings.js';
import '../parts/time-range.js';
import {groupsOfService} from '../model/cluster-services.js';
import {localName, nodePath, tracesOf} from '../model/meshes.js';
import {findingsAsClient, isAbout, rolesText, stateOf} from '../model/node-details.js';
import {pathTo, readState, servicePath} from '../model/route.js';
import {faultsOf, incidentsOf, joined} from '../model/service-findings.js';
import {epochNanos, millis} from '../model/sums.js';
import {isFixed, isLive, scope, timeProblems} from '../model/time-range.js';
import {CUT, warningsOf} from '../model/warnings.js';
import {groupLinks, partFailure} from '../services/parts.js';
import {clustersWithin, storedScope} from '../services/requests.js';
import {nodeFigures} from './node-figures.js';
import {detailPanels, troublePanels} from './node-panels.js';
import {resourceCharts} from './resource-charts.js';
import {nodeStyles} from './styles.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {import('../model/node-details.js').Node} Node
 * @typedef {import('../model/node-details.js').State} State
 */

/** @type {Readonly<Record<State, import('../parts/stats.js').Tone>>} */
const TONES = Object.freeze({Up: 'ok', Degraded: 'warn', Down: 'bad', Stopped: 'none', 'No data': 'none'});

/** Brokers report once a second. A minute also has one that only its peers name. */
const BROKER_NANOS = 60_000_000_000n;

/** @param {URL} url */
export const view = url => html`<node-view .state=${readState(url, {name: ''})}></node-view>`;

/** One process or broker: its state, incidents, resources and reports. Its requests are on its service's page. */
class NodeView extends LitElement {
  static properties = {state: {}};
  static styles = [base, panels, nodeStyles];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    const goesOn = () => this.isValid && isLive(this.state);
    this.node = new Loader(this, signal => this.loadNode(signal), goesOn);
    this.findings = new Loader(this, signal => this.loadFindings(signal), goesOn);
    this.clusters = new Loader(
      this,
      signal => this.loadClusters(signal),
      () => goesOn() && this.isClient,
    );
    this.broker = new Loader(
      this,
      signal => this.loadBroker(signal),
      () => goesOn() && this.mayBeBroker,
    );
    const select = detail(([from, to]) => this.write({from: `${epochNanos(from)}`, to: `${epochNanos(to)}`}));
    this.addEventListener('select-time', /** @type {EventListener} */ (select));
  }

  get isValid() {
    return Boolean(this.state.name) && Object.keys(timeProblems(this.state)).length === 0;
  }

  /** @returns {boolean} */
  get mayBeBroker() {
    const node = this.node.value?.node;
    return Boolean(node?.watched || node?.families.includes('replication'));
  }

  /** @returns {boolean} */
  get isClient() {
    return !this.mayBeBroker && Boolean(this.clusters.value?.clusters.length);
  }

  /** A cluster is usually in another mesh than its clients. */
  get everywhere() {
    return {...scope(this.state, Date.now()), mesh: ''};
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (changed.has('state')) {
      const isSame = this.isValid && changed.get('state')?.name === this.state.name;
      for (const loader of [this.node, this.findings, this.clusters]) {
        if (!isSame) loader.clear();
        if (this.isValid) loader.run();
      }
      this.broker.clear();
      this.hasAskedBroker = false;
      if (this.state.name) document.title = `${this.state.name} · Meshspan`;
    }
    if (this.mayBeBroker && !this.hasAskedBroker) {
      this.hasAskedBroker = true;
      this.broker.run();
    }
  }

  /** @param {AbortSignal} signal */
  async loadNode(signal) {
    const time = await storedScope(this.state, signal);
    /** @type {{node?: Node, suggestions: string[]}} */
    const answer = await api.within('node', {name: this.state.name}, scope(this.state, Date.now()), signal);
    warn(answer.node?.readFromUnixNano ? [CUT] : warningsOf(answer.node, 'node'), signal);
    return {...answer, time};
  }

  /** @param {AbortSignal} signal @returns {Promise<Finding[]>} */
  async loadFindings(signal) {
    return (await api.findings(this.everywhere, signal)).findings;
  }

  /** @param {AbortSignal} signal */
  async loadClusters(signal) {
    return {clusters: await clustersWithin(this.everywhere, signal), registry: await api.registry()};
  }

  /**
   * @param {AbortSignal} signal
   * @returns {Promise<{partitions?: import('./node-figures.js').Partitions} | null>} null if the node is no broker
   */
  async loadBroker(signal) {
    const node = this.node.value?.node;
    if (!node) return null;
    // Up to its last span, so that a broker that has gone silent is still recognized.
    const [{mesh, names}, end] = [node, BigInt(node.lastHeardUnixNano)];
    const {clusters} = await api.within('replication', {}, {start: end - BROKER_NANOS, end, mesh}, signal);
    return clusters[0]?.brokers.find((/** @type {{name: string}} */ each) => names.includes(each.name)) ?? null;
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, pathTo('/node', {...this.state, ...change}));
  }

  /** The node's incidents, and its state once they are known. */
  diagnosis() {
    const {node, time} = this.node.value ?? {};
    const [all, context] = [this.findings.value ?? [], this.clusters.value];
    const own = all.filter(each => isAbout(each, node, this.state.name));
    const asClient = node && context ? findingsAsClient(all, node, context.clusters, context.registry) : [];
    const findings = [...own, ...asClient];
    const faults = faultsOf(findings, all);
    const state = node && time && this.findings.value && stateOf(node, own, faults, millis(time.end));
    // "Up" must not be shown while an incident of its consumer group may still arrive.
    const isKnown = state !== 'Up' || context || this.mayBeBroker;
    return {incidents: incidentsOf(findings, all), faults, state: isKnown ? state : undefined};
  }

  render() {
    if (!this.state.name)
      return html`<page-state heading="No node is chosen"
        ><a href=${pathTo('/')}>Choose one on the overview</a></page-state
      >`;
    const write = this.write.bind(this);
    const {incidents, faults, state} = this.diagnosis();
    return html`<div class="body">
      <div class="top">
        <div>
          <h1><bdi>${api.visible(this.state.name)}</bdi> ${state ? badge(state, TONES[state]) : ''}</h1>
          ${this.links(state)}
        </div>
        <mesh-chooser .state=${this.state} @state-change=${detail(write)}></mesh-chooser>
        <time-range
          .time=${this.state}
          .isLive=${isLive(this.state)}
          @state-change=${detail(write)}
          @switch-live=${() => write({live: isLive(this.state) ? 'off' : 'on'})}
        ></time-range>
      </div>
      ${invalidFilters(timeProblems(this.state), write) ??
      html`${incidentRows(incidents)} ${partFailure('Incidents', [this.findings, this.clusters], this.node)}
      ${partFailure('Partitions', [this.broker], this.node)}
      ${this.node.render('Loading the node', ({node, suggestions, time}) =>
        node ? this.content(node, time, joined(faults), state) : this.unknown(suggestions),
      )}`}
    </div>`;
  }

  /** Its roles, and the pages that have the rest about it. @param {State | undefined} state */
  links(state) {
    const {node, time} = this.node.value ?? {};
    if (!node || !time) return '';
    const local = localName(node.name, node.mesh);
    const traces = node.watched ? pathTo('/traces', {tags: `mesh.node.id=${node.names[0]}`}) : tracesOf(node.name);
    const service = local === node.name ? node.service : `${node.service}@${node.mesh}`;
    const groups = groupsOfService({name: node.service, mesh: node.mesh}, this.clusters.value?.clusters ?? []);
    return html`<p class="links small">
      <span class="muted">${rolesText(node, state)}</span>
      ${this.broker.value
        ? html`<a href=${pathTo('/brokers', {mesh: local === node.name ? '' : node.mesh})}>All brokers</a>`
        : node.watched
          ? ''
          : html`<a class="service" href=${servicePath(service, {})}>Service <bdi>${node.service}</bdi></a>`}
      ${groupLinks(groups, this.state)} <a class="search" href=${traces}>Traces</a>
      ${logsLink({node: local, service: node.service}, millis(time.start), millis(time.end))}
    </p>`;
  }

  /** @param {Node} node @param {api.Interval} time @param {Finding[]} findings @param {State | undefined} state */
  content(node, time, findings, state) {
    const frame = {from: millis(time.start), to: millis(time.end), readFrom: 0, colour: 'series', findings};
    const isUp = ['Up', 'Degraded'].includes(state ?? stateOf(node, [], [], frame.to));
    return html`${nodeFigures(node, {
      isUp,
      at: isFixed(this.state) ? undefined : frame.to,
      partitions: this.broker.value?.partitions,
      own: (this.findings.value ?? []).filter(each => isAbout(each, node, this.state.name)),
    })}
    ${troublePanels(node, true)} ${resourceCharts(node, frame)} ${troublePanels(node, false)} ${detailPanels(node)}
    ${withoutAgent(node)}`;
  }

  /** @param {string[]} suggestions */
  unknown(suggestions) {
    return html`<page-state
      heading="No single node has this name"
      text="It sent no spans in this time range and cluster, or several nodes share the name."
    >
      <p class="suggestions">
        ${suggestions.map(name => html`<a href=${nodePath(name, {...this.state, name})}>${name}</a> `)}
      </p>
      <button @click=${() => this.write({range: '7d', from: '', to: '', mesh: ''})}>Look in the last 7 days</button>
    </page-state>`;
  }
}

/** @param {Node} node */
const withoutAgent = ({reportsEvidence, watched}) =>
  reportsEvidence
    ? ''
    : html`<p class="muted">
        ${watched ? 'A watcher reports this node.' : 'No JVM diagnostics.'} For CPU, heap, threads and log messages,
        start it with Meshspan's agent, or run <code>meshspan attach</code>.
      </p>`;

customElements.define('node-view', NodeView);
