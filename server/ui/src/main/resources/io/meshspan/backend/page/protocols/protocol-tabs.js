// @ts-check
import {LitElement, html, css, nothing} from 'lit';
import * as api from '../api.js';
import {base, go} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {protocols, viewTitle} from '../model/protocols.js';
import {NO_REGISTRY} from '../model/registry.js';
import {pathTo} from '../model/route.js';
import {isLive, scope, timeProblems} from '../model/time-range.js';

/** New families are rare, and counting those of a mesh scans the time range. */
const REFRESH_MILLIS = 20_000;

/** The families that have spans, and the others on request. Without a family, it opens the first. */
class ProtocolTabs extends LitElement {
  static properties = {family: {}, registry: {}, state: {}, showsAll: {state: true}};
  static styles = [
    base,
    css`
      nav {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s1);
        min-height: 32px;
      }
      a {
        display: flex;
        align-items: center;
        gap: 6px;
        padding: 4px 10px;
        border-radius: 6px;
        border: 1px solid transparent;
        color: var(--ink);
      }
      a[aria-current] {
        background: var(--chosen);
        border-color: var(--accent);
      }
    `,
  ];

  constructor() {
    super();
    this.family = '';
    this.registry = NO_REGISTRY;
    /** @type {any} */
    this.state = {};
    this.showsAll = false;
    this.scope = '';
    this.loadedAt = 0;
    this.present = new Loader(
      this,
      signal => this.load(signal),
      () => isLive(this.state) && Date.now() - this.loadedAt > REFRESH_MILLIS,
    );
  }

  /** Consumer groups have a page of their own. */
  get families() {
    return Object.keys(protocols(this.registry)).filter(family => family !== 'consumer_group');
  }

  /** @param {AbortSignal} signal */
  async load(signal) {
    this.loadedAt = Date.now();
    if (Object.keys(timeProblems(this.state)).length > 0) return {present: [], absent: this.families};
    const time = scope(this.state, Date.now());
    /** @type {{groups: Array<{name: string}>}} */
    const {groups} = await api.within('rates', {}, time, signal);
    const present = this.families.filter(family => groups.some(({name}) => name === family));
    const absent = this.families.filter(family => !present.includes(family));
    if (absent.includes('replication')) return {present, absent};
    // Brokers send spans of the same family, and have a page of their own.
    const {series} = await api.within('sums', {name: 'replication.ring_status', spans: 1}, time, signal);
    return {present: present.filter(family => family !== 'replication' || series.length > 0), absent};
  }

  willUpdate() {
    const {range, from, to, mesh} = this.state;
    const wanted = [range, from, to, mesh].join();
    if (wanted !== this.scope) this.present.run();
    this.scope = wanted;
  }

  updated() {
    const {value, error} = this.present;
    if (!this.family && (value || error))
      go(this, pathTo(`/protocols/${value?.present[0] ?? 'raft'}`, this.state), 'replace');
  }

  render() {
    const {present = [], absent: others = this.families} = this.present.value ?? {};
    const isOpen = this.showsAll || this.present.error || this.present.value?.present.length === 0;
    return html`<nav aria-label="Protocols">
      ${present.map(family => this.tab(family))}
      ${present.length > 0 && others.length > 0
        ? html`<button
            class="plain muted"
            aria-expanded=${this.showsAll}
            @click=${() => (this.showsAll = !this.showsAll)}
          >
            ${others.length} without data ${this.showsAll ? '‹' : '›'}
          </button>`
        : ''}
      ${others.filter(family => isOpen || family === this.family).map(family => this.tab(family))}
    </nav>`;
  }

  /** @param {string} family */
  tab(family) {
    const path = pathTo(`/protocols/${family}`, {filter: this.state.filter, mesh: this.state.mesh});
    return html`<a href=${path} aria-current=${family === this.family ? 'page' : nothing}
      >${viewTitle(family, this.registry)}</a
    > `;
  }
}
customElements.define('protocol-tabs', ProtocolTabs);
