// @ts-check
import {LitElement, html, css} from 'lit';
import {base, detail, send} from '../parts/base.js';
import {grouped, switched} from '../model/groups.js';
import {covered, ofFamily, selected, sorted} from '../model/summaries.js';
import {apiDuration} from '../model/time.js';
import './family-chips.js';
import './trace-list.js';
import './trace-scatter.js';

/**
 * The traces that a search found: families, scatter plot and list. Sends `state-change` with the parameters of the URL
 * that change, and `interact` when the reader touches the results.
 */
class SearchResults extends LitElement {
  static properties = {found: {}, state: {}};
  static styles = [base, css`
    :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s3); min-width: 0; }
    .plot { padding: var(--s2) 0 0; }
    .summary { display: flex; flex-wrap: wrap; gap: var(--s2) var(--s4); align-items: center; min-height: 24px; font-size: var(--small); color: var(--muted); }
    .summary strong { color: var(--ink); font-weight: 600; }
    .order { margin-left: auto; min-height: 26px; font-size: var(--small); padding: 1px 10px; }
  `];

  constructor() {
    super();
    /** @type {any} */
    this.found = null;
    /** @type {Record<string, string>} */
    this.state = {};
  }

  /** @param {Record<string, string>} parameters */
  change(parameters) { send(this, 'state-change', parameters); }

  interact() { send(this, 'interact'); }

  /** Moves the focus through the list. @param {number} by */
  step(by) { /** @type {any} */ (this.renderRoot.querySelector('trace-list'))?.step(by); }

  /** @param {ReturnType<import('../model/scatter.js').selection>} selection */
  select({start, end, shortest, longest}) {
    this.change({from: String(start), to: String(end), shortest: apiDuration(shortest), longest: apiDuration(longest)});
  }

  render() {
    const {found: {traces, registry, time, at, isPartial}, state} = this;
    const matching = selected(ofFamily(traces, state.family), state);
    const groups = grouped(sorted(matching, state.sort), state);
    const shown = groups.filter(group => !group.isHidden).flatMap(group => group.traces);
    const isFull = isPartial && traces.length >= Number(state.limit);
    return html`
      <family-chips .traces=${traces} .chosen=${state.family} .registry=${registry}
        @state-change=${detail(change => this.change(change))}></family-chips>
      <section class="panel plot"><trace-scatter .traces=${shown} .range=${covered(traces, time, isFull)}
        @interact=${this.interact} @select-range=${detail(selection => this.select(selection))}></trace-scatter></section>
      ${this.summary(shown, groups, isPartial, isFull)}
      ${matching.length > 0 ? html`<trace-list .groups=${groups} .sort=${state.sort} .now=${at}
        @wheel=${this.interact} @pointerdown=${this.interact} @sort-by=${detail(sort => this.change({sort}))}
        @switch-group=${detail(id => this.change({hide: switched(state.hide, id)}))}></trace-list>`
        : html`<page-state .heading=${state.family ? `No traces with ${state.family} spans` : 'No traces in the selection'}>
          <button @click=${() => this.change({from: '', to: '', shortest: '', longest: '', family: ''})}>Show all traces</button></page-state>`}`;
  }

  /**
   * @param {import('../model/summaries.js').Summary[]} shown @param {import('../model/groups.js').Group[]} groups
   * @param {boolean} isPartial @param {boolean} isFull whether the limit was reached
   */
  summary(shown, groups, isPartial, isFull) {
    const {group, limit} = this.state;
    const errors = shown.filter(trace => trace.errorCount > 0).length;
    return html`<div class="summary" role="status"><span><strong>${shown.length}</strong> ${shown.length === 1 ? 'trace' : 'traces'}${errors
        ? html`, <span class="error">${errors} with errors</span>` : ''}</span>
      ${isFull ? html`<span>Limited to the newest ${groups.length > 1 ? `${limit} of each group` : limit}. Add filters to find others.</span>` : ''}
      ${isPartial && !isFull ? html`<span class="notice">Partial results: the search timed out.</span>` : ''}
      ${groups.length > 1 || group === 'off' ? html`
        <button class="order" aria-pressed=${group !== 'off'} title="List requests before streams and single spans"
          @click=${() => this.change({group: group === 'off' ? 'on' : 'off'})}>Requests first</button>` : ''}</div>`;
  }
}
customElements.define('search-results', SearchResults);
