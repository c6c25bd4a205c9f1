// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {base, go, value} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {pathTo} from '../model/route.js';
import {WINDOW_MILLIS, senders} from '../model/senders.js';
import {epochNanos, millis} from '../model/sums.js';
import {TIME_DEFAULTS, interval} from '../model/time-range.js';
import {partFailure} from '../services/parts.js';
import {backendPanels, backendProblems} from './backend-panels.js';
import {lintBadge, lintPanel} from './lint-panel.js';
import {ingestBadges, ingestFigures, refusalPanel, senderTable} from './sender-panels.js';

/** @param {URL} url */
export const view = url => html`<health-view .filter=${url.searchParams.get('filter') ?? ''}></health-view>`;

/** Whether spans arrive, and from whom; then the backend's own figures. */
class HealthView extends LitElement {
  static properties = {filter: {}};
  static styles = [
    base,
    panels,
    css`
      h1 .pill {
        margin-left: var(--s1);
      }
      td,
      th {
        padding-block: 3px;
      }
      td a {
        display: inline-block;
        min-width: 24px;
        line-height: 24px;
      }
      td:not(.number) {
        overflow-wrap: anywhere;
      }
      .warn {
        color: var(--warn);
      }
      summary {
        padding-block: var(--s1);
        cursor: pointer;
        font-weight: 600;
      }
      h2 .muted,
      summary .muted {
        font-weight: 400;
      }
    `,
  ];

  constructor() {
    super();
    this.filter = '';
    const always = () => true;
    this.status = new Loader(this, async signal => ({...(await api.status(signal)), loadedAt: Date.now()}), always);
    this.stored = new Loader(
      this,
      async signal => {
        const askedAt = Date.now();
        // Without an end, the backend takes its own time. By a browser's clock that is ahead, all would look silent.
        const answer = await api.ask(`/api/meshspan/senders?start=${epochNanos(askedAt - WINDOW_MILLIS)}`, signal);
        return {...answer, skew: millis(answer.endUnixNano) - askedAt};
      },
      always,
    );
    this.lint = new Loader(this, signal => api.ask('/api/meshspan/lint', signal), always);
    this.diagnosis = new Loader(this, signal => api.findings(interval(TIME_DEFAULTS, Date.now()), signal), always);
  }

  connectedCallback() {
    super.connectedCallback();
    for (const loader of [this.status, this.stored, this.lint, this.diagnosis]) loader.run();
  }

  render() {
    const [status, stored] = [this.status.value, this.stored.value];
    const now = status?.loadedAt + (stored?.skew ?? 0);
    const all = status ? senders(stored?.senders ?? [], status, now) : [];
    // Until the store has answered, spans may have reached another backend.
    const isKnown = !this.status.error && (stored || all.some(each => each.state === 'Sending'));
    return html`<div class="body">
      <div class="top">
        <h1>Ingest ${status && isKnown ? ingestBadges(all, now) : ''} ${lintBadge(this.lint.value)}</h1>
        <input
          type="search"
          name="filter"
          aria-label="Filter senders"
          placeholder="Filter senders"
          autocomplete="off"
          .value=${this.filter}
          @input=${value(filter => go(this, pathTo('/health', {filter}), 'replace'))}
        />
      </div>
      ${this.status.render(
        'Loading the status',
        () =>
          html`${backendProblems(status)} ${ingestFigures(all, status, now)}
            ${partFailure('Stored spans', [this.stored], this.status)}
            <section class="panel">
              <h2>Senders</h2>
              ${senderTable(all, this.filter, {ports: status.ports, stored, now})}
            </section>
            ${partFailure('Span problems', [this.lint], this.status)} ${lintPanel(this.lint.value, this.filter)}
            ${refusalPanel(status)} ${partFailure('Rules', [this.diagnosis], this.status)}
            ${backendPanels(status, this.diagnosis.value)}`,
      )}
    </div>`;
  }
}
customElements.define('health-view', HealthView);
