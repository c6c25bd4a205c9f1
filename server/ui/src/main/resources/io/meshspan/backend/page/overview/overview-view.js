// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {meshMap, withState} from '../charts/mesh-map.js';
import {panels} from '../charts/styles.js';
import {base, detail, go, marks} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import {Shortcuts} from '../parts/shortcuts.js';
import '../parts/mesh-chooser.js';
import '../parts/query-line.js';
import '../parts/time-range.js';
import '../traces/first-span.js';
import {pathOfQuery} from '../model/completion.js';
import {findingsAmong, meshesOf, namingAmong} from '../model/meshes.js';
import {isOpenAt} from '../model/protocols.js';
import {pathTo, readState} from '../model/route.js';
import {counted, millis} from '../model/sums.js';
import {isLive, scope, stored, timeProblems} from '../model/time-range.js';
import {clock} from '../model/time.js';
import {clustersOf} from './clusters.js';
import {familyRows} from './family-rows.js';
import {incidentPanel} from './incident-panel.js';
import {nodeTable, requestTable} from './tables.js';

/** @param {URL} url */
export const view = url => html`<overview-view .state=${readState(url, {})}></overview-view>`;

/** What is going on, in one screen: incidents, nodes, families and the newest requests. */
class OverviewView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    marks,
    panels,
    css`
      .incidents li {
        padding: 2px 0 2px 4.8em;
        overflow-wrap: anywhere;
      }
      .incidents .state {
        font-weight: 600;
        float: left;
        margin-left: -4.8em;
      }
      .incidents.open {
        border-left: 3px solid var(--error);
      }
      .trend {
        display: flex;
        align-items: center;
        justify-content: end;
        gap: var(--s2);
        white-space: nowrap;
      }
      .trend svg {
        width: 64px;
        height: 16px;
        overflow: visible;
      }
      .trend path {
        fill: none;
        stroke: var(--mark);
        stroke-width: 1.5;
        stroke-linecap: round;
        vector-effect: non-scaling-stroke;
      }
      .trend.error path {
        stroke: var(--error);
      }
      .trend span {
        min-width: 3em;
      }
      td:last-child .trend span {
        min-width: 4.2em;
      }
      [aria-label='Newest requests'] a {
        text-decoration: underline;
        text-decoration-color: var(--field-line);
      }
      .incidents li > a {
        color: var(--ink);
        text-decoration-color: var(--field-line);
      }
      @media (min-width: 1000px) {
        .halves {
          grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
        }
      }
      table td {
        vertical-align: middle;
        padding-block: 4px;
      }
      td:first-child {
        white-space: nowrap;
      }
      .name {
        display: block;
        max-width: min(16em, 40vw);
        overflow: hidden;
        text-overflow: ellipsis;
      }
      td + td {
        overflow-wrap: anywhere;
      }
      td .mark {
        margin-right: 6px;
      }
      @media (max-width: 640px) {
        .trend svg {
          display: none;
        }
        .top > :first-child {
          flex-basis: 100%;
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    this.loader = new Loader(
      this,
      signal => this.load(signal),
      () => this.isValid && isLive(this.state),
    );
    new Shortcuts(this, 'Overview', [
      ['Write a query', {'/': () => /** @type {any} */ (this.renderRoot.querySelector('query-line')).input.focus()}],
    ]);
  }

  get isValid() {
    return Object.keys(timeProblems(this.state)).length === 0;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    if (this.isValid) this.loader.run();
    else this.loader.clear();
  }

  /** @param {AbortSignal} signal */
  async load(signal) {
    const time = scope(this.state, Date.now());
    const [status, registry, diagnosis, {nodes, readFromUnixNano, partial}, rates, messages, found] = await Promise.all(
      [
        api.status(signal),
        api.registry(),
        api.findings(time, signal),
        api.within('nodes', {}, time, signal),
        api.within('rates', {}, time, signal),
        api.within('sums', {name: 'mesh.message_forward', by: 'mesh.next_hop.id', spans: 2000}, time, signal),
        api.search({grouped: 'true', limit: '20'}, time, signal),
      ],
    );
    const nameOf = namingAmong(meshesOf(nodes));
    /** @type {string[][]} */
    let links = /** @type {any[]} */ (messages.series)
      .filter(({by}) => by['mesh.next_hop.id'])
      .map(({node, mesh, by}) => [nameOf(node, mesh), nameOf(by['mesh.next_hop.id'], mesh)]);
    if (links.length === 0 && nodes.length > 1) {
      const end = BigInt(
        nodes
          .map((/** @type {any} */ node) => node.lastHeardUnixNano)
          .sort()
          .at(-1),
      );
      const {calls} = await api.within('calls', {}, {...time, start: end - 20_000_000_000n, end}, signal);
      links = /** @type {any[]} */ (calls).map(({caller, callee}) =>
        [caller, callee].map(({node, mesh}) => nameOf(node, mesh)),
      );
    }
    const {range, from, to} = this.state;
    const known = {nodes, findings: diagnosis.findings, registry, range: {range, from, to}};
    const clusters = await clustersOf(known, time, signal);
    return {
      status,
      registry,
      diagnosis,
      nodes,
      nodesReadFrom: partial ? BigInt(readFromUnixNano ?? time.end) : null,
      rates,
      links: [...links, ...clusters.links],
      clusters,
      time,
      requests: found.traces.filter((/** @type {any} */ trace) => trace.group === 'request'),
    };
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, pathTo('/', {...this.state, ...change}));
  }

  render() {
    return html`<div class="body">
      <h1 class="unseen">Overview</h1>
      <div class="top">
        <query-line .time=${this.state} @query=${detail(text => go(this, pathOfQuery(text, this.state)))}></query-line>
        <mesh-chooser
          .state=${this.state}
          .watched=${this.loader.value?.diagnosis.meshes}
          @state-change=${detail(change => this.write(change))}
        ></mesh-chooser>
        <time-range
          .time=${this.state}
          .isLive=${isLive(this.state)}
          @state-change=${detail(change => this.write(change))}
          @switch-live=${() => this.write({live: isLive(this.state) ? 'off' : 'on'})}
        ></time-range>
      </div>
      ${invalidFilters(timeProblems(this.state), change => this.write(change)) ??
      this.loader.render('Loading the overview', loaded => this.content(loaded))}
    </div>`;
  }

  /** @param {Awaited<ReturnType<OverviewView['load']>>} loaded */
  content({status, registry, diagnosis, nodes, nodesReadFrom, rates, links, clusters, time, requests}) {
    if (status.spansHeld === 0) return html`<first-span .port=${status.ports.otlpHttp}></first-span>`;
    if (nodes.length === 0 && diagnosis.findings.length === 0) {
      return html`<page-state
        heading="No spans in this time range"
        text="Spans are stored, but they are older or newer."
      >
        <button @click=${() => this.write({range: '7d', from: '', to: ''})}>Show the last 7 days</button></page-state
      >`;
    }
    const open = findingsAmong(diagnosis.findings, meshesOf(nodes)).filter(finding =>
      isOpenAt(finding, millis(time.end)),
    );
    const all = withState(nodes, open);
    // Beside a cluster's picture, its brokers and clients would look like nodes that have lost their links.
    const linked = new Set([...links.flat(), ...clusters.undrawn]);
    const onRing = clusters.panels.length > 0 ? all.filter(node => linked.has(node.name)) : all;
    const ratesFrom = BigInt(rates.readFromUnixNano ?? time.start);
    return html`${incidentPanel(diagnosis, registry)}${clusters.panels}
      <div class="halves">
        <section class="panel">
          <h2>${counted(all.length, 'node')}</h2>
          ${meshMap(onRing, links, open)}${nodeTable(all)}
          ${nodesReadFrom === null
            ? ''
            : html`<p class="muted small">
                There are too many spans to read. Nodes that were last heard before ${clock(nodesReadFrom)} may be
                missing.
              </p>`}
        </section>
        <section class="panel">
          <h2>
            Protocols ${rates.readFromUnixNano ? html`<span class="muted small">since ${clock(ratesFrom)}</span>` : ''}
          </h2>
          ${familyRows(rates, stored({...time, start: ratesFrom}, status))}${requestTable(requests)}
        </section>
      </div>`;
  }
}

customElements.define('overview-view', OverviewView);
