// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base, detail, send, value} from '../parts/base.js';
import {grouped, switched} from '../model/groups.js';
import {covered, ofFamily, selected, sorted} from '../model/summaries.js';
import {apiDuration} from '../model/time.js';
import './family-chips.js';
import './save-traces.js';
import './trace-list.js';
import './trace-scatter.js';

const SCOPE = /^(span|resource)?\./;
const withoutScope = (/** @type {string} */ name) => name.replace(SCOPE, '');

/**
 * The traces that a search found: families, scatter plot and list. Sends `state-change` with the parameters of the URL
 * that change, and `interact` when the reader touches the results.
 */
class SearchResults extends LitElement {
  static properties = {found: {}, state: {}, keys: {state: true}};
  static styles = [
    base,
    css`
      :host {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: var(--s3);
        min-width: 0;
      }
      .plot {
        padding: var(--s2) 0 0;
      }
      .summary {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s2) var(--s4);
        align-items: center;
        min-height: 24px;
        font-size: var(--small);
        color: var(--muted);
      }
      .summary strong {
        color: var(--ink);
        font-weight: 600;
      }
      .tools {
        margin-left: auto;
        display: flex;
        flex-wrap: wrap;
        gap: var(--s2);
        align-items: center;
      }
      .tools input {
        color: var(--ink);
        width: 190px;
      }
      save-traces,
      .order {
        color: var(--ink);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.found = null;
    /** @type {Record<string, string>} */
    this.state = {};
    /** @type {string[]} attributes to group by */
    this.keys = [];
  }

  /** @param {Record<string, string>} parameters */
  change(parameters) {
    send(this, 'state-change', parameters);
  }

  interact() {
    send(this, 'interact');
  }

  /** Moves the focus through the list. @param {number} by */
  step(by) {
    /** @type {any} */ (this.renderRoot.querySelector('trace-list'))?.step(by);
  }

  /** @param {ReturnType<import('../model/scatter.js').selection>} selection */
  select({start, end, shortest, longest}) {
    this.change({from: String(start), to: String(end), shortest: apiDuration(shortest), longest: apiDuration(longest)});
  }

  async suggest() {
    const {completions} = await api.within('completion', {}, this.found.time).catch(() => ({completions: []})); // the field works without
    this.keys = [
      'name',
      ...new Set(/** @type {string[]} */ (completions).filter(name => SCOPE.test(name)).map(withoutScope)),
    ];
  }

  render() {
    const {
      found: {traces, registry, time, at, isPartial},
      state,
    } = this;
    const matching = selected(ofFamily(traces, state.family), state);
    const groups = grouped(sorted(matching, state.sort), state);
    const shown = groups.filter(group => state.by || !group.isHidden).flatMap(group => group.traces);
    const isFull = isPartial && traces.length >= Number(state.limit);
    return html` <family-chips
        .traces=${traces}
        .chosen=${state.family}
        .registry=${registry}
        @state-change=${detail(change => this.change(change))}
      ></family-chips>
      <section class="panel plot">
        <trace-scatter
          .traces=${shown}
          .range=${covered(traces, time, isFull)}
          @interact=${this.interact}
          @select-range=${detail(selection => this.select(selection))}
        ></trace-scatter>
      </section>
      ${this.summary(shown, groups, isPartial, isFull)}
      ${matching.length > 0
        ? html`<trace-list
            .groups=${groups}
            .sort=${state.sort}
            .now=${at}
            @wheel=${this.interact}
            @pointerdown=${this.interact}
            @sort-by=${detail(sort => this.change({sort}))}
            @switch-group=${detail(id =>
              this.change(state.by ? {open: state.open === id ? '' : id} : {hide: switched(state.hide, id)}),
            )}
          ></trace-list>`
        : html`<page-state
            .heading=${state.family ? `No traces with ${state.family} spans` : 'No traces in the selection'}
          >
            <button @click=${() => this.change({from: '', to: '', shortest: '', longest: '', family: ''})}>
              Show all traces
            </button></page-state
          >`}`;
  }

  /**
   * @param {import('../model/summaries.js').Summary[]} shown @param {import('../model/groups.js').Group[]} groups
   * @param {boolean} isPartial @param {boolean} isFull whether the limit was reached
   */
  summary(shown, groups, isPartial, isFull) {
    const {group, limit, by} = this.state;
    const errors = shown.filter(trace => trace.errorCount > 0).length;
    return html`<div class="summary">
      <span role="status"
        ><strong>${shown.length}</strong> ${shown.length === 1 ? 'trace' : 'traces'}${errors
          ? html`, <span class="error">${errors} with errors</span>`
          : ''}</span
      >
      ${isFull
        ? html`<span
            >Limited to the newest ${!by && groups.length > 1 ? `${limit} of each group` : limit}. Add filters to find
            others.</span
          >`
        : ''}
      ${isPartial && !isFull ? html`<span class="notice">Partial results: the search timed out.</span>` : ''}
      <div class="tools" @focusin=${this.interact}>
        <label
          >Group by
          <input
            .value=${by}
            list="keys"
            placeholder="name, or an attribute"
            autocomplete="off"
            spellcheck="false"
            @focus=${this.suggest}
            @change=${value(text => this.change({by: withoutScope(text.trim()), open: ''}))}
        /></label>
        <datalist id="keys">${this.keys.map(key => html`<option value=${key}></option>`)}</datalist>
        ${!by && (groups.length > 1 || group === 'off')
          ? html` <button
              class="order"
              aria-pressed=${group !== 'off'}
              title="List requests before streams and single spans"
              @click=${() => this.change({group: group === 'off' ? 'on' : 'off'})}
            >
              Requests first
            </button>`
          : ''}
        <save-traces .ids=${shown.map(trace => trace.id)}></save-traces>
      </div>
    </div>`;
  }
}
customElements.define('search-results', SearchResults);
