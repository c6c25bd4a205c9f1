// @ts-check
import {LitElement, css, html} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {pathTo, readState, tracePath} from '../model/route.js';
import {scope, timeProblems} from '../model/time-range.js';
import {base, detail, go, value} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/query-line.js';
import '../parts/time-range.js';
import './message-diagram.js';

/** @typedef {import('./message-diagram.js').Diagram} Diagram */

/** A wider view of an incident begins and ends this many nanoseconds beyond its rows. */
const MARGIN = 1_000_000_000n;

/** @param {URL} url */
export const view = url =>
  html`<diagram-view .state=${readState(url, {incident: '', family: '', group: '', filter: ''})}></diagram-view>`;

/** The message diagram of an incident or a time range. It does not refresh, since that would move its rows. */
class DiagramView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    panels,
    css`
      query-line {
        flex: 1;
        min-width: 200px;
      }
      input {
        width: 110px;
      }
      message-diagram {
        max-height: max(420px, 100vh - 150px);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    /** @type {Loader<Diagram>} */
    this.diagram = new Loader(this, signal => {
      const {incident, family, group, filter} = this.state;
      return incident
        ? api.ask(`/api/meshspan/diagram?${new URLSearchParams({incident})}`, signal)
        : api.within('diagram', {family, group, q: filter}, scope(this.state, Date.now()), signal);
    });
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    if (Object.keys(timeProblems(this.state)).length === 0) this.diagram.restart();
    else this.diagram.clear();
  }

  render() {
    const write = (/** @type {Record<string, string>} */ change) =>
      go(this, pathTo('/diagram', {...this.state, ...change}));
    return html`<div class="body">
      <div class="top">${this.state.incident ? this.incidentHead() : this.rangeHead(write)}</div>
      ${invalidFilters(timeProblems(this.state), write) ??
      this.diagram.render(
        'Ordering the messages',
        diagram =>
          html`<message-diagram
            class="panel"
            .pathOf=${(/** @type {import('./message-diagram.js').Row} */ row) =>
              tracePath(row.traceId, {span: row.spanId})}
            .diagram=${diagram}
          ></message-diagram>`,
      )}
    </div>`;
  }

  incidentHead() {
    const {incident} = this.state;
    const times = (this.diagram.value?.rows ?? []).map(row => BigInt(row.atUnixNano));
    const range = () => ({from: `${times[0] - MARGIN}`, to: `${times[times.length - 1] + MARGIN}`});
    return html`<h1>
        Messages of <a href=${pathTo(`/incident/${encodeURIComponent(incident)}`)}>incident ${incident}</a>
      </h1>
      ${times.length > 0 ? html`<a href=${pathTo('/diagram', range())}>All messages in this range</a>` : ''}`;
  }

  /** @param {(change: Record<string, string>) => void} write */
  rangeHead(write) {
    const {family, group, filter} = this.state;
    return html`<h1>Messages</h1>
      <input
        aria-label="Family"
        placeholder="Family"
        .value=${family}
        @change=${value(name => write({family: name.trim()}))}
      />
      <input
        aria-label="Group"
        placeholder="Group"
        .value=${group}
        @change=${value(name => write({group: name.trim()}))}
      />
      <query-line
        .query=${filter}
        .time=${this.state}
        label="Filter of spans in TraceQL"
        example="Filter: { span.raft.term = 7 }"
        @query=${detail(text => write({filter: text}))}
      ></query-line>
      <mesh-chooser .state=${this.state} @state-change=${detail(write)}></mesh-chooser>
      <time-range .time=${this.state} @state-change=${detail(write)}></time-range>`;
  }
}
customElements.define('diagram-view', DiagramView);
