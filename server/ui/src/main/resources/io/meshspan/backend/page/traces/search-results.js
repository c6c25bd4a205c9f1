// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base, detail, send, value} from '../parts/base.js';
import {grouped, switched} from '../model/groups.js';
import {keyOf} from '../model/search.js';
import {ofFamily, sorted} from '../model/summaries.js';
import {toggle, toggleStyles} from './toggle.js';
import './family-chips.js';
import './save-traces.js';
import './trace-list.js';

/** @type {import('./toggle.js').Choice[]} */
const ORDERS = [
  ['newest', 'Newest', 'The newest traces of the time range'],
  ['duration', 'Slowest', 'The slowest traces of the whole time range'],
];

/**
 * The traces that a search found: their order, families and list. Sends `state-change` with the parameters of the URL
 * that change, and `interact` when the reader touches the results.
 */
class SearchResults extends LitElement {
  static properties = {found: {}, state: {}, keys: {state: true}};
  static styles = [
    base,
    toggleStyles,
    css`
      :host {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: var(--s3);
        min-width: 0;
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

  async suggest() {
    const {completions} = await api.within('completion', {}, this.found.time).catch(() => ({completions: []})); // the field works without
    this.keys = [
      'name',
      ...new Set(/** @type {string[]} */ (completions).filter(name => keyOf(name) !== name).map(keyOf)),
    ];
  }

  render() {
    const {
      found: {traces, registry, at, spans},
      state,
    } = this;
    const matching = ofFamily(traces, state.family);
    const groups = grouped(sorted(matching, state.sort), {...state, spans});
    const shown = groups.filter(group => state.by || !group.isHidden).flatMap(group => group.traces);
    const families = new Set(traces.flatMap((/** @type {{families: string[]}} */ trace) => trace.families));
    // A family in the URL would otherwise switch from requests to all spans.
    const keptSpans = spans === 'requests' ? {spans} : {};
    return html`${this.summary(shown, groups)}
    ${families.size > 1 || state.family
      ? html`<family-chips
          .traces=${traces}
          .chosen=${state.family}
          .registry=${registry}
          @state-change=${detail(change => this.change({...change, ...keptSpans}))}
        ></family-chips>`
      : ''}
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
      : ''}
    ${matching.length === 0 && state.family
      ? html`<page-state heading="No traces with ${state.family} spans">
          <button @click=${() => this.change({family: ''})}>Show all traces</button>
        </page-state>`
      : ''}`;
  }

  /** @param {import('../model/summaries.js').Summary[]} shown @param {import('../model/groups.js').Group[]} groups */
  summary(shown, groups) {
    const {group, limit, by} = this.state;
    const {isLimited, isTimedOut} = this.found;
    const errors = shown.filter(trace => trace.errorCount > 0).length;
    return html`<div class="summary">
      ${toggle('Order', ORDERS, this.state.sort === 'duration' ? 'duration' : 'newest', sort => this.change({sort}))}
      <span role="status"
        ><strong>${shown.length}</strong> ${shown.length === 1 ? 'trace' : 'traces'}${errors
          ? html`, <span class="error">${errors} with errors</span>`
          : ''}</span
      >
      ${isLimited
        ? html`<span
            >Limited to the ${this.found.isSlowestFirst ? 'slowest' : 'newest'}
            ${!by && groups.length > 1 ? `${limit} of each group` : limit}.</span
          >`
        : ''}
      ${isTimedOut ? html`<span class="notice">Incomplete: the search timed out.</span>` : ''}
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
            @change=${value(text => this.change({by: keyOf(text.trim()), open: ''}))}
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
