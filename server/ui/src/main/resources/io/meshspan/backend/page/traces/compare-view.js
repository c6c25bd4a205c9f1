// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {toned} from '../charts/tables.js';
import {base, go, value} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {pathTo, readState, tracePath} from '../model/route.js';
import {counted} from '../model/sums.js';
import {clock, duration} from '../model/time.js';

const DEFAULTS = Object.freeze({first: '', second: '', before: ''});
const AROUND = 600_000_000_000n;
const MOST_OFFERS = 13;

/** Enough for a stable median, and quick to read. */
const SAMPLE = 200;

/** @param {URL} url */
export const view = url => html`<compare-view .state=${readState(url, DEFAULTS)}></compare-view>`;

/** Two traces side by side, operation by operation. With one, it offers others of the same operation. */
class CompareView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    panels,
    css`
      label {
        flex: 1 1 260px;
      }
      input {
        font: 13px var(--mono);
        width: 100%;
      }
      .bar {
        height: 5px;
        min-width: 2px;
        border-radius: 2px;
        background: var(--family-other);
      }
      td {
        min-width: 90px;
      }
      td a {
        text-decoration: underline;
      }
      .differs {
        background: var(--notice-wash);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {Record<string, string>} */
    this.state = DEFAULTS;
    this.loader = new Loader(this, signal => this.load(signal));
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('state') && this.state.first) this.loader.restart();
  }

  /** @param {AbortSignal} signal */
  async load(signal) {
    const {first, second} = this.state;
    const comparison = await api.compare(first, second || first, signal);
    if (second) return {comparison};
    const {name, service, traceId, startUnixNano} = comparison.first;
    // An incident's link gives its beginning: the traces before it were healthy.
    const before = /^\d{1,19}$/.test(this.state.before) ? BigInt(this.state.before) : null;
    const start = BigInt(startUnixNano);
    const search = async (/** @type {object} */ filters) => {
      const scope = before ? {start: before - AROUND, end: before} : {start: start - AROUND, end: start + AROUND};
      const {traces} = await api.search(
        {operation: name, service, ...filters},
        {...scope, mesh: this.state.mesh},
        signal,
      );
      return /** @type {any[]} */ (traces).filter(trace => trace.traceId !== traceId);
    };
    const [newest, succeeded] = await Promise.all([
      search({limit: MOST_OFFERS}),
      search({limit: SAMPLE, tags: '{"error":"false"}'}),
    ]);
    const healthy = succeeded
      .filter(trace => !trace.errorCount && trace.firstName === name && trace.firstService === service)
      .sort((a, b) => a.durationNano - b.durationNano);
    const typical = healthy[(healthy.length - 1) >> 1];
    if (before && typical) go(this, pathTo('/compare', {first: typical.traceId, second: traceId}), 'replace');
    const others = newest.filter(trace => trace.traceId !== typical?.traceId);
    return {comparison, others: typical ? [{...typical, among: healthy.length}, ...others] : others};
  }

  /** @param {Record<string, string>} change */
  pathWith(change) {
    return pathTo('/compare', {...this.state, before: '', ...change}, DEFAULTS);
  }

  render() {
    return html`<div class="body">
      <div class="top">
        <h1>Compare two traces</h1>
        ${[
          ['first', 'First trace ID'],
          ['second', 'Second trace ID'],
        ].map(
          ([name, label]) =>
            html` <label class="field"
              >${label}<input
                name=${name}
                .value=${this.state[name]}
                spellcheck="false"
                @change=${value(id => go(this, this.pathWith({[name]: id.trim()})))}
            /></label>`,
        )}
      </div>
      ${this.state.first
        ? this.loader.render('Comparing', ({comparison, others}) =>
            others ? this.offers(comparison.first, others) : differences(comparison),
          )
        : html`<page-state
            heading="No trace is chosen"
            text="Enter two trace IDs, or press Compare in a trace."
          ></page-state>`}
    </div>`;
  }

  /** @param {any} first @param {any[]} others */
  offers(first, others) {
    return html`<section class="panel">
      <h2>Compare ${first.name} (${duration(Number(first.durationNano))}, ${counted(first.spanCount, 'span')}) with</h2>
      ${others.length === 0
        ? html`<p class="muted">
            No other trace has this operation
            ${this.state.before ? 'in the ten minutes before the incident' : 'within ten minutes'}. Enter a trace ID.
          </p>`
        : html`<ul>
            ${others.map(
              trace =>
                html` <li>
                  <a href=${this.pathWith({second: trace.traceId})}
                    >${clock(BigInt(trace.startUnixNano))} on ${trace.firstService}</a
                  >: ${duration(Number(trace.durationNano))}, ${counted(trace.spanCount, 'span')}
                  ${trace.errorCount > 0 ? toned('failure', counted(trace.errorCount, 'error')) : ''}
                  ${trace.among
                    ? html`<strong>Typical:</strong> the median of ${counted(trace.among, 'trace')} without errors`
                    : ''}
                </li>`,
            )}
          </ul>`}
    </section>`;
  }
}

/** @param {{first: any, second: any, rows: any[], partial: boolean}} comparison */
function differences({first, second, rows, partial}) {
  const longest = Math.max(
    1,
    ...rows.flatMap(row => [row.first, row.second]).map(side => Number(side?.totalNano ?? 0)),
  );
  const head = (/** @type {any} */ trace) =>
    html`<th>
      <a href=${tracePath(trace.traceId)}>${clock(BigInt(trace.startUnixNano))}</a>:
      ${duration(Number(trace.durationNano))}, ${counted(trace.spanCount, 'span')}
    </th>`;
  const cell = (/** @type {any} */ trace, /** @type {any} */ side) =>
    html`<td>
      ${side
        ? html` <a href=${tracePath(trace.traceId, {span: side.spanId})}>${duration(Number(side.totalNano))}</a>
            <span class="muted small"
              >${side.spanCount > 1
                ? `× ${side.spanCount}, slowest ${duration(Number(side.maxNano))} on `
                : ''}${side.node}</span
            >
            ${side.errorCount > 0 ? toned('failure', `${side.errorCount} failed`) : ''}
            <div class="bar" .style=${`width:${(100 * side.totalNano) / longest}%`}></div>`
        : html`<span class="muted">absent</span>`}
    </td>`;
  return html`<section class="panel">
    <div class="scrolling" tabindex="0" role="group" aria-label="Differences">
      <table>
        <thead>
          <tr>
            <th>Operation</th>
            ${head(first)}${head(second)}
            <th class="number">In the second</th>
          </tr>
        </thead>
        <tbody>
          ${rows.map(
            row =>
              html`<tr class=${row.first?.spanCount === row.second?.spanCount ? '' : 'differs'}>
                <td .style=${`padding-left:${8 + Math.min(row.depth, 14) * 12}px`}>
                  ${row.name}
                  <span class="muted small"
                    >${['INTERNAL', 'UNSPECIFIED'].includes(row.kind) ? '' : row.kind.toLowerCase()}</span
                  >
                </td>
                ${cell(first, row.first)}${cell(second, row.second)}
                <td class="number">${change(row)}</td>
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    ${partial ? html`<p class="notice">Only the first ${rows.length} operations are compared.</p>` : ''}
  </section>`;
}

/** @param {any} row */
function change({first, second}) {
  if (!first || !second) return toned('warning', first ? 'removed' : 'added');
  const [nanos, spans] = [second.totalNano - first.totalNano, second.spanCount - first.spanCount];
  const signed = (/** @type {number} */ number, /** @type {string} */ text) => `${number < 0 ? '−' : '+'}${text}`;
  const isLarge = Math.abs(nanos) > Math.max(1e6, Math.min(first.totalNano, second.totalNano));
  return toned(
    isLarge ? 'strong' : 'usual',
    signed(nanos, duration(Math.abs(nanos))) + (spans ? `, ${signed(spans, counted(Math.abs(spans), 'span'))}` : ''),
  );
}
customElements.define('compare-view', CompareView);
