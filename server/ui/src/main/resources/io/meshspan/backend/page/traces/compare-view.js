// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {toned} from '../charts/tables.js';
import {base, go, value} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {pathTo, readState, tracePath} from '../model/route.js';
import {counted} from '../model/sums.js';
import {duration, shortTime} from '../model/time.js';

const HOUR = 3_600_000_000_000n;
const DEFAULTS = Object.freeze({first: '', second: '', before: ''});

/** @param {URL} url */
export function view(url) {
  const state = readState(url, DEFAULTS);
  // A single trace is the one to explain, whichever parameter has it.
  return html`<compare-view
    .state=${state.second ? state : {...state, first: '', second: state.first}}
  ></compare-view>`;
}

/** A trace beside its baseline, operation by operation. The backend chooses the baseline unless one is entered. */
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
      td:nth-child(2),
      td:nth-child(3) {
        width: 27%; /* so that their bars have one scale */
      }
      td a {
        text-decoration: underline;
      }
      td code {
        display: block;
        max-width: 60ch;
        overflow-wrap: anywhere;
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
    this.loader = new Loader(this, signal => {
      const {first, second, before} = this.state;
      return api.compare({first, second, before}, signal);
    });
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('state') && this.state.second) this.loader.restart();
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
          ['first', 'Baseline trace ID', 'a typical trace'],
          ['second', 'Trace ID', ''],
        ].map(
          ([name, label, example]) =>
            html` <label class="field"
              >${label}<input
                name=${name}
                .value=${this.state[name]}
                placeholder=${example}
                spellcheck="false"
                @change=${value(id => go(this, this.pathWith({[name]: id.trim()})))}
            /></label>`,
        )}
      </div>
      ${this.state.second
        ? this.loader.render('Comparing', differences)
        : html`<page-state
            heading="No trace is chosen"
            text="Enter two trace IDs, or press Compare in a trace."
          ></page-state>`}
    </div>`;
  }
}

/** @param {{first: any, second: any, baseline?: any, rows: any[], partial: boolean}} comparison */
function differences({first, second, baseline, rows, partial}) {
  const longest = Math.max(
    1,
    ...rows.flatMap(row => [row.first, row.second]).map(side => Number(side?.totalNano ?? 0)),
  );
  const head = (/** @type {string} */ label, /** @type {any} */ trace) =>
    html`<th>
      ${label}: <a href=${tracePath(trace.traceId)}>${shortTime(BigInt(trace.startUnixNano))}</a>,
      ${counted(trace.spanCount, 'span')}
    </th>`;
  const cell = (/** @type {any} */ trace, /** @type {any} */ side) =>
    html`<td>
      ${side
        ? html` <a href=${tracePath(trace.traceId, {span: side.spanId})}>${duration(Number(side.totalNano))}</a>
            <span class="muted small"
              >${side.spanCount > 1
                ? `in total, ${side.spanCount} spans, slowest ${duration(Number(side.maxNano))} on `
                : ''}${side.node}</span
            >
            ${side.errorCount > 0 ? toned('failure', `${side.errorCount} failed`) : ''}
            <div class="bar" .style=${`width:${(100 * side.totalNano) / longest}%`}></div>`
        : html`<span class="muted">absent</span>`}
    </td>`;
  const among =
    baseline &&
    `the median of ${counted(baseline.traceCount, 'trace')} ${baseline.errorCount ? 'with the fewest' : 'without'} errors`;
  return html`<section class="panel">
    ${baseline
      ? html`<p class="muted">
          ${baseline.typical
            ? `The baseline is typical of ${second.name}: ${among}, at the usual latency.`
            : `Many traces take as long as this one. The baseline is a faster one: ${among} that took at most half as long.`}
          <a
            href=${pathTo('/traces', {
              service: second.service,
              operation: second.name,
              from: String(BigInt(first.startUnixNano) - HOUR),
              to: String(BigInt(first.startUnixNano) + HOUR),
              file: api.isInFile(second.traceId) ? api.openFileName() : '',
            })}
            >Find another</a
          >
        </p>`
      : ''}
    <div class="scrolling" tabindex="0" role="group" aria-label="Differences">
      <table>
        <thead>
          <tr>
            <th>Operation</th>
            ${head('Baseline', first)}${head('This trace', second)}
            <th class="number">Change</th>
          </tr>
        </thead>
        <tbody>
          ${rows.map(
            row =>
              html`<tr class=${row.first?.spanCount === row.second?.spanCount ? '' : 'differs'}>
                <td .style=${`padding-left:${8 + Math.min(row.depth, 14) * 12}px`}>
                  ${row.name}
                  <span class="muted small"
                    >${['INTERNAL', 'UNSPECIFIED'].includes(row.kind) ? '' : row.kind.toLowerCase()}
                    ${row.database}</span
                  >
                  ${row.statement ? html`<code class="small">${row.statement}</code>` : ''}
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
  if (!first || !second) return toned('warning', first ? 'missing' : 'added');
  const [nanos, spans] = [second.totalNano - first.totalNano, second.spanCount - first.spanCount];
  const signed = (/** @type {number} */ number, /** @type {string} */ text) => `${number < 0 ? '−' : '+'}${text}`;
  const isLarge = Math.abs(nanos) > Math.max(1e6, Math.min(first.totalNano, second.totalNano));
  return toned(
    isLarge ? 'strong' : 'usual',
    signed(nanos, duration(Math.abs(nanos))) + (spans ? `, ${signed(spans, counted(Math.abs(spans), 'span'))}` : ''),
  );
}
customElements.define('compare-view', CompareView);
