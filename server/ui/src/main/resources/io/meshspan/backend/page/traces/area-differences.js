// @ts-check
import {LitElement, html, css} from 'lit';
import {panels} from '../charts/styles.js';
import {filteringBy, keyOf} from '../model/search.js';
import {count} from '../model/time.js';
import {base, send} from '../parts/base.js';

/**
 * @typedef {{field: string, value: string}} FieldValue
 * @typedef {FieldValue & {selectionShare: number, restShare: number, equivalents: FieldValue[]}} Difference
 * @typedef {{spanCount: number, comparedSpans: number, comparedTraces: number}} Side
 */

/** Two rows on a wide screen, so that the traces stay near. */
const MOST_SHOWN = 6;

/** The backend reports no value that fewer traces share. */
const MIN_TRACES = 3;

/** @type {Readonly<Record<string, string>>} */
const LABELS = Object.freeze({name: 'Operation', status: 'Status', 'resource.service.name': 'Service'});

/** @param {string} field */
const labelOf = field => LABELS[field] ?? keyOf(field);

/** Only none is 0%, and only all is 100%. @param {number} share */
const percent = share =>
  `${share > 0 && share < 0.01 ? '<1' : Math.min(share < 1 ? 99 : 100, Math.round(100 * share))}\u202f%`;

/** What sets the selected area apart, as pairs of bars. Sends `state-change` with a filter when one is pressed. */
class AreaDifferences extends LitElement {
  static properties = {answer: {}, state: {}, showsAll: {state: true}};
  static styles = [
    base,
    panels,
    css`
      .line {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        justify-content: space-between;
        gap: var(--s1) var(--s4);
      }
      .selection {
        --mark: var(--accent);
      }
      .rest {
        --mark: var(--shade-3);
      }
      .values {
        display: grid;
        gap: var(--s2);
        grid-template-columns: repeat(auto-fill, minmax(min(100%, 340px), 1fr));
      }
      .values button {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 44px;
        align-content: start;
        align-items: center;
        gap: 0 var(--s2);
        width: 100%;
        height: 100%;
        padding: var(--s2) var(--s3);
        text-align: left;
      }
      .what,
      .also {
        grid-column: 1 / -1;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      .what {
        margin-bottom: 2px;
      }
      .bar {
        height: 9px;
        min-width: 1px;
        border-radius: 0 3px 3px 0;
        background: var(--mark);
      }
      .more {
        justify-self: start;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} of /api/meshspan/differences */
    this.answer = null;
    /** @type {Record<string, string>} */
    this.state = {};
    this.showsAll = false;
  }

  render() {
    const {selection, rest} = this.answer;
    /** @type {Difference[]} */
    const all = this.answer.differences;
    const shown = this.showsAll ? all : all.slice(0, MOST_SHOWN);
    return html`<section class="panel" aria-label="Differences">
      <div class="line">
        <h2>What sets the selection apart</h2>
        <ul class="legend">
          <li class="selection"><i></i>Selection: ${this.size(selection)}</li>
          <li class="rest"><i></i>Rest: ${this.size(rest)}</li>
        </ul>
      </div>
      ${all.length === 0
        ? html`<p class="muted">${this.whyNone()}</p>`
        : html`<ul class="values">
            ${shown.map(difference => this.pair(difference))}
          </ul>`}
      ${shown.length < all.length
        ? html`<button class="more" @click=${() => (this.showsAll = true)}>${all.length - shown.length} more</button>`
        : ''}
    </section>`;
  }

  /** @param {Side} side */
  size({spanCount, comparedSpans, comparedTraces}) {
    return `${comparedSpans < spanCount ? 'a sample of ' : ''}${count(comparedTraces)} trace${comparedTraces === 1 ? '' : 's'}`;
  }

  whyNone() {
    const {selection, rest} = this.answer;
    if (selection.comparedTraces < MIN_TRACES) return `Select at least ${MIN_TRACES} traces to compare them.`;
    if (rest.comparedTraces === 0)
      return 'Nothing is outside of the selection. Remove a filter, or choose a longer time range.';
    return 'No attribute is clearly more common in the selection.';
  }

  /** @param {Difference} difference */
  pair(difference) {
    const {field, value, selectionShare, restShare, equivalents} = difference;
    const also = equivalents.map(each => `${labelOf(each.field)} = ${each.value}`);
    // A filter on attributes would otherwise switch from requests to all spans.
    const filter = () => send(this, 'state-change', {...filteringBy(difference, this.state), spans: this.answer.spans});
    /** @param {string} side @param {number} share */
    const bar = (side, share) =>
      html`<span class="bar ${side}" .style=${`width:${100 * share}%`}></span>
        <span class="number small"><span class="unseen">${side}</span> ${percent(share)}</span>`;
    return html`<li>
      <button
        class="difference"
        title=${[`Filter by ${labelOf(field)} = ${value}`, ...also].join('\n')}
        @click=${filter}
      >
        <span class="what"><span class="muted">${labelOf(field)}</span> <strong>${value}</strong></span>
        ${bar('selection', selectionShare)}${bar('rest', restShare)}
        ${also.length > 0 ? html`<span class="also muted small">Also: ${also.join(', ')}</span>` : ''}
      </button>
    </li>`;
  }
}
customElements.define('area-differences', AreaDifferences);
