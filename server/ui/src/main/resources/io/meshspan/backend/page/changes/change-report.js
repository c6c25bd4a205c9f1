// @ts-check
import {LitElement, css, html, svg} from 'lit';
import {nodePath} from '../model/meshes.js';
import {tracePath} from '../model/route.js';
import {duration, shortTime} from '../model/time.js';
import {base} from '../parts/base.js';
import '../parts/copy-button.js';

/**
 * @typedef {{number: number, story: number, inSummary: boolean, atUnixNano?: string, untilUnixNano?: string, type: string, nodes: string[], where: string,
 *   text: string, logText?: string, chart: {title: string, values: (number | null)[]}, traceId?: string, stack?: string}} Change
 * @typedef {{fromUnixNano: string, startUnixNano: string, endUnixNano: string, mesh?: string, nodes: string[],
 *   warnings: string[], changes: Change[], summary: string[], prompt: string}} Report
 */

const HARM = ['failing', 'exited', 'silent', 'blocked', 'hanging'];
const MOST_NODES = 8;

/** The summary of a change report. Each story unfolds its other lines, and each line opens to its example. */
class ChangeReport extends LitElement {
  static properties = {report: {}, rootCause: {}};
  static styles = [
    base,
    css`
      header {
        display: flex;
        justify-content: space-between;
        align-items: center;
        gap: var(--s2);
        margin-bottom: var(--s2);
      }
      copy-button {
        flex: none;
      }
      h2 {
        font-size: var(--text);
        font-weight: 600;
      }
      h2 span {
        font-weight: 400;
      }
      .line,
      footer {
        border-top: 1px solid var(--line);
        padding: 6px 0;
      }
      summary {
        cursor: pointer;
      }
      .line > summary {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 96px;
        gap: 0 var(--s3);
      }
      .line > summary > :first-child::before {
        content: '▸ ' / '';
        color: var(--muted);
      }
      .line[open] > summary > :first-child::before {
        content: '▾ ' / '';
      }
      .related {
        margin-left: var(--s4);
      }
      .folded > summary,
      .warning {
        padding: 6px 0;
      }
      summary:hover {
        background: var(--hover);
      }
      .line:not([open]) .text {
        display: -webkit-box;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: 3;
        overflow: hidden;
      }
      svg {
        grid-area: 1 / 2 / 3;
        width: 96px;
        height: 32px;
        overflow: visible;
      }
      rect {
        fill: var(--raised);
      }
      path {
        fill: none;
        stroke: var(--series);
        stroke-width: 1.5;
        stroke-linecap: round;
      }
      pre {
        margin: var(--s1) 0;
        padding: var(--s2);
        max-height: 16em;
        overflow: auto;
        background: var(--raised);
      }
      a {
        margin-right: var(--s3);
        text-decoration: underline;
      }
    `,
  ];

  constructor() {
    super();
    this.report = /** @type {Report} */ ({});
    /** An incident's page shows this already, so a line does not repeat it. */
    this.rootCause = '';
  }

  render() {
    const {fromUnixNano, startUnixNano, endUnixNano, nodes, warnings, changes, summary, prompt} = this.report;
    const origins = changes.filter(each => each.inSummary && each.story === each.number);
    const others = changes.filter(each => !origins.some(({number}) => number === each.story));
    const isQuiet = origins.length === 0 && nodes.length > 0 && warnings.length === 0;
    return html`<header>
        <h2>
          What changed
          <span class="muted small"
            >${shortTime(BigInt(startUnixNano))} to ${shortTime(BigInt(endUnixNano))}, compared with the
            ${duration(Number(startUnixNano) - Number(fromUnixNano))} before</span
          >
        </h2>
        <copy-button label="Copy as prompt" title="To paste into a language model's chat" .text=${prompt}></copy-button>
      </header>
      ${warnings.map(each => html`<p class="warning"><span class="pill warn">incomplete</span> ${each}</p>`)}
      ${isQuiet
        ? html`<p class="warning">${changes.length === 0 ? 'Nothing has changed.' : 'Nothing unusual.'}</p>`
        : ''}
      ${origins.map(origin => this.story(origin))} ${this.folded(others, 'other')}
      <footer class="muted small">${summary.join(' ')}</footer>`;
  }

  /** @param {Change} origin */
  story(origin) {
    const lines = this.report.changes.filter(each => each.story === origin.number);
    return [
      ...lines.filter(each => each.inSummary).map(each => this.line(each)),
      this.folded(
        lines.filter(each => !each.inSummary),
        'related',
      ),
    ];
  }

  /** @param {Change[]} lines @param {string} what */
  folded(lines, what) {
    return lines.length === 0
      ? ''
      : html`<details class="folded">
          <summary class="muted ${what}">${lines.length} ${what} ${lines.length > 1 ? 'lines' : 'line'}</summary>
          ${lines.map(each => this.line(each))}
        </details>`;
  }

  /** @param {Change} change */
  line({number, story, atUnixNano, untilUnixNano, type, nodes, where, text, logText, chart, traceId, stack}) {
    const {fromUnixNano: from, endUnixNano: to, mesh = ''} = this.report;
    return html`<details class="line ${number === story ? '' : 'related'}">
      <summary>
        <span>
          <span class="pill ${HARM.includes(type) ? 'warn' : ''}">${type}</span>
          <span class="muted"
            >${atUnixNano ? shortTime(BigInt(atUnixNano)) : 'throughout'}${untilUnixNano
              ? ` to ${shortTime(BigInt(untilUnixNano))}`
              : ''}</span
          >
          <strong><bdi>${where}</bdi></strong>
        </span>
        <span class="text"><bdi>${this.rootCause.includes(text) ? 'See the root cause.' : text} ${logText}</bdi></span>
        ${this.sparkline(chart)}
      </summary>
      ${stack ? html`<pre class="mono" tabindex="0">${stack}</pre>` : ''}
      <p>
        ${traceId ? html`<a href=${tracePath(traceId)}>Example trace</a>` : ''}
        ${nodes
          .slice(0, MOST_NODES)
          .map(name => html`<a href=${nodePath(name, {from, to, mesh})}><bdi>${name}</bdi></a>`)}
      </p>
    </details>`;
  }

  /** The baseline is on the left, and the range is shaded. @param {Change['chart']} chart */
  sparkline({title, values}) {
    const [from, start, end] = [this.report.fromUnixNano, this.report.startUnixNano, this.report.endUnixNano].map(
      Number,
    );
    const known = values.flatMap((value, index) => (value === null ? [] : [[index, value]]));
    const [low, high] = [Math.min, Math.max].map(extreme => extreme(0, ...known.map(([, value]) => value)));
    const points = known.map(
      ([index, value]) => `${(96 * (index + 0.5)) / values.length} ${31 - (30 * (value - low)) / (high - low || 1)}`,
    );
    const left = (96 * (start - from)) / (end - from || 1);
    const label = `${title}, up to ${Number(high.toPrecision(3)).toLocaleString('en')}`;
    return html`<svg viewBox="0 0 96 32" role="img" aria-label=${label}>
      ${svg`<title>${label}</title><rect x=${left} width=${96 - left} height="32"></rect>
        <path d=${points.length > 0 ? `M${points.join('L')}h0` : ''}></path>`}
    </svg>`;
  }
}
customElements.define('change-report', ChangeReport);
