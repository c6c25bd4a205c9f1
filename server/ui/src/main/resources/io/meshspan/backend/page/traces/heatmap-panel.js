// @ts-check
import {LitElement, html, css} from 'lit';
import {panels} from '../charts/styles.js';
import {MIN_OPACITY} from '../draw/heatmap.js';
import {NO_SELECTION, selecting, selectionOf, unitOf} from '../model/heatmap.js';
import {count, duration} from '../model/time.js';
import {base, detail, send} from '../parts/base.js';
import {areaText} from './duration-heatmap.js';
import {incidentStrip, stripStyles} from './incident-strip.js';
import {toggle, toggleStyles} from './toggle.js';

/** @type {import('./toggle.js').Choice[]} */
const SUBSETS = [
  ['requests', 'Requests', 'Root spans and server spans, without the protocol work and reports of servers'],
  ['all', 'All spans', 'Every span that matches the filters'],
];

/** The heatmap with its counts, incidents and selection. Sends `state-change`, and `interact` when it is touched. */
class HeatmapPanel extends LitElement {
  static properties = {heatmap: {}, time: {}, incidents: {}, state: {}};
  static styles = [
    base,
    panels,
    stripStyles,
    toggleStyles,
    css`
      .line {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: var(--s1) var(--s3);
        min-height: 32px;
      }
      .counts {
        flex: 1 1 auto;
      }
      button.error {
        padding-inline: var(--s1);
        color: var(--error);
      }
      .legend {
        margin-left: auto;
      }
      .legend .shades {
        width: 56px;
        background: linear-gradient(
          to right,
          color-mix(in srgb, var(--series) ${100 * MIN_OPACITY}%, transparent),
          var(--series)
        );
      }
      .legend .failed {
        background: var(--error);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.heatmap = null;
    /** The range that the heatmap was requested for. @type {any} */
    this.time = null;
    /** @type {import('../model/incidents.js').Incident[]} */
    this.incidents = [];
    /** @type {Record<string, string>} */
    this.state = {};
  }

  /** @param {Record<string, string>} parameters */
  change(parameters) {
    send(this, 'state-change', parameters);
  }

  /** Fixes the range too, so that the URL shows the same heatmap later. @param {import('../model/heatmap.js').Area} area */
  select(area) {
    const {start, end} = this.time;
    this.change({...selecting(area), ...(this.state.file ? {} : {from: String(start), to: String(end)})});
  }

  render() {
    /** @type {import('../model/heatmap.js').Heatmap} */
    const heatmap = this.heatmap;
    const {spanCount, errorCount, areRequests, estimatedUpTo} = heatmap;
    const subset = areRequests ? 'requests' : 'all';
    const selection = selectionOf(this.state);
    // A filter on errors would leave nothing to compare the failed ones with.
    const tags = this.state.tags.replace(/(^|\s)error=true(?=\s|$)/i, '').trim();
    const showFailed = () => this.change({...NO_SELECTION, failed: 'on', tags, spans: subset});
    return html`<section class="panel" aria-label="Duration">
      <div class="line">
        <h2>Duration</h2>
        <p class="counts muted">
          ${estimatedUpTo ? 'About' : ''} ${count(spanCount)} ${unitOf(spanCount, areRequests)}
          ${errorCount > 0
            ? html`<button class="plain error" title="List these, and what sets them apart" @click=${showFailed}>
                ${count(errorCount)} failed
              </button>`
            : ''}
        </p>
        ${toggle('Count', SUBSETS, subset, spans => this.change({spans}))}
      </div>
      ${estimatedUpTo
        ? html`<p class="muted small">Sampled up to ${duration(estimatedUpTo)}. Counts above that are exact.</p>`
        : ''}
      ${incidentStrip(this.incidents, heatmap)}
      <duration-heatmap
        .heatmap=${heatmap}
        .selection=${selection}
        @interact=${() => send(this, 'interact')}
        @select-area=${detail(area => this.select(area))}
      ></duration-heatmap>
      <div class="line">
        ${selection || this.state.failed ? this.selected(selection) : this.hint()}${this.legend(heatmap)}
      </div>
    </section>`;
  }

  hint() {
    return html`<p class="muted small">Drag over an area, or click the failed ones, to see what sets them apart.</p>`;
  }

  /** @param {import('../model/heatmap.js').Area | null} area */
  selected(area) {
    const {since, until, failed} = this.state;
    return html`<p>
        <span class="muted">Selection</span> ${[failed && 'Failed', area && areaText(area)].filter(Boolean).join(' · ')}
      </p>
      ${since
        ? html`<button class="zoom" @click=${() => this.change({from: since, to: until, ...NO_SELECTION})}>
            Zoom in
          </button>`
        : ''}
      <button class="deselect" title="Esc" @click=${() => this.change(NO_SELECTION)}>Clear selection</button>`;
  }

  /** @param {import('../model/heatmap.js').Heatmap} heatmap */
  legend({cells, stepNanos, errorCount}) {
    const most = cells.reduce((max, cell) => Math.max(max, cell.spanCount), 1);
    return html`<ul class="legend">
      <li>${most > 1 ? html`1 <i class="shades"></i> ${count(most)}` : 1} per ${duration(Number(stepNanos))}</li>
      ${errorCount > 0 ? html`<li><i class="failed"></i>Share failed</li>` : ''}
    </ul>`;
  }
}
customElements.define('heatmap-panel', HeatmapPanel);
