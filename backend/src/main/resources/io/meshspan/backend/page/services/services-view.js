// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base, detail, go} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/time-range.js';
import {readCalls, ring} from '../model/calls.js';
import {tracesOf} from '../model/meshes.js';
import {pathTo, readState} from '../model/route.js';
import {scope, timeProblems} from '../model/time-range.js';
import {count} from '../model/time.js';
import {SIZE, graph} from './call-graph.js';

const MOST_DRAWN = 16;

/** @param {URL} url */
export const view = url => html`<services-view .state=${readState(url, {})}></services-view>`;

/** Which process calls which: a table, and a graph where there are few. */
class ServicesView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    css`
      .body {
        max-width: 1100px;
      }
      .top {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s3);
        align-items: end;
      }
      h1 {
        font-size: var(--large);
        font-weight: 600;
        flex: 1 1 220px;
      }
      svg {
        display: block;
        width: 100%;
        height: auto;
      }
      path {
        fill: none;
        stroke: var(--muted);
      }
      marker path {
        fill: var(--muted);
        stroke: none;
      }
      text {
        font-size: 13px;
        fill: var(--ink);
        text-anchor: middle;
        dominant-baseline: central;
      }
      rect {
        fill: var(--raised);
        stroke: var(--field-line);
      }
      a:hover text,
      a:focus-visible text {
        fill: var(--accent);
        text-decoration: underline;
      }
      table {
        width: 100%;
        border-collapse: collapse;
      }
      th {
        text-align: left;
        font-weight: 500;
        font-size: var(--small);
        color: var(--muted);
      }
      th,
      td {
        padding: 6px var(--s2);
        border-bottom: 1px solid var(--line);
        overflow-wrap: anywhere;
      }
      th.number {
        text-align: right;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    this.calls = new Loader(this, async signal => {
      const answer = await api.within('calls', {}, scope(this.state, Date.now()), signal);
      return {calls: readCalls(answer), isPartial: answer.partial};
    });
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('state')) this.refresh();
  }

  refresh() {
    if (Object.keys(timeProblems(this.state)).length > 0) this.calls.clear();
    else this.calls.run();
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, pathTo('/services', {...this.state, ...change}));
  }

  render() {
    return html`<div class="body">
      <div class="top">
        <h1>Calls between services</h1>
        <mesh-chooser .state=${this.state} @state-change=${detail(change => this.write(change))}></mesh-chooser>
        <time-range .time=${this.state} @state-change=${detail(change => this.write(change))}></time-range>
        <button @click=${this.refresh}>Refresh</button>
      </div>
      ${invalidFilters(timeProblems(this.state), change => this.write(change)) ??
      this.calls.render('Loading calls', ({calls, isPartial}) => this.found(calls, isPartial))}
    </div>`;
  }

  /** @param {import('../model/calls.js').Call[]} calls @param {boolean} isPartial */
  found(calls, isPartial) {
    if (calls.length === 0) {
      return html`<page-state
        heading="No calls between services"
        text="No span in this time range has a parent in another process."
      ></page-state>`;
    }
    const places = ring(calls, SIZE);
    return html`${isPartial
        ? html`<p class="notice" role="status">Partial results: counting the calls timed out.</p>`
        : ''}
      ${places.size <= MOST_DRAWN ? html`<div class="panel">${graph(calls, places)}</div>` : ''}
      <div class="panel">
        <table aria-label="Calls">
          <thead>
            <tr>
              <th>From</th>
              <th>To</th>
              <th class="number">Calls</th>
            </tr>
          </thead>
          <tbody>
            ${calls.map(
              call =>
                html` <tr>
                  <td>${link(call.from)}</td>
                  <td>${link(call.to)}</td>
                  <td class="number">${count(call.count)}</td>
                </tr>`,
            )}
          </tbody>
        </table>
      </div>`;
  }
}

/** @param {string} service */
const link = service => html`<a href=${tracesOf(service)}>${service}</a>`;
customElements.define('services-view', ServicesView);
