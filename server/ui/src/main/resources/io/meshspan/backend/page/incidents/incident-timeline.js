// @ts-check
import {LitElement, html, css} from 'lit';
import {ask} from '../api.js';
import {base} from '../parts/base.js';
import '../parts/copy-button.js';
import {Loader} from '../parts/loader.js';
import {sentence} from '../parts/sentence.js';
import {timeOf} from '../model/incidents.js';
import {nodePageOf} from '../model/protocols.js';
import {tracePath} from '../model/route.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {{at: string, type: string, mesh: string, nodes: string[], title: string, sentence: string, trace?: string}} Entry
 */

/** Starts and exits still join the timeline after the incident's end. */
const AFTER_MILLIS = 90_000;

/** The events of an incident on all of its nodes, oldest first. */
class IncidentTimeline extends LitElement {
  static properties = {findings: {}, summary: {}};
  static styles = [
    base,
    css`
      .head {
        display: flex;
        justify-content: space-between;
        align-items: center;
        margin-bottom: var(--s2);
      }
      h2 {
        font-size: var(--text);
        font-weight: 600;
      }
      li {
        display: flex;
        gap: var(--s3);
        padding-left: var(--s3);
        border-left: 3px solid var(--line);
        line-height: 24px;
      }
      .began {
        border-color: var(--error);
      }
      time {
        flex: none;
        max-width: 30%;
      }
      .repeated {
        color: var(--muted);
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      p a {
        text-decoration: underline;
      }
    `,
  ];

  constructor() {
    super();
    /** The cause first. @type {Finding[]} */
    this.findings = [];
    /** The sentences of the summary. An event that repeats one gets a single line. @type {string[]} */
    this.summary = [];
    /** @type {Loader<{entries: Entry[], omitted: number, markdown: string}>} */
    this.timeline = new Loader(
      this,
      signal => ask(`/api/meshspan/timeline?incident=${this.findings[0].incident}`, signal),
      () => this.findings.some(({until}) => until === null || Date.now() < Date.parse(until) + AFTER_MILLIS),
    );
  }

  /** @param {Map<string, Finding[] | undefined>} changed */
  willUpdate(changed) {
    if (changed.has('findings') && changed.get('findings')?.[0]?.incident !== this.findings[0].incident)
      this.timeline.restart();
  }

  render() {
    const {value, error} = this.timeline;
    if (!value)
      return html`<p class="muted">
        ${error ? `No timeline. ${error.title}: ${error.message}` : 'Loading the timeline'}
      </p>`;
    return html`<div class="head">
        <h2>Timeline</h2>
        <copy-button label="Copy as Markdown" .text=${value.markdown}></copy-button>
      </div>
      <ul>
        ${value.entries.map(each => this.entry(each))}
      </ul>
      ${value.omitted > 0 ? html`<p class="muted small">Similar events left out: ${value.omitted}.</p>` : ''}`;
  }

  /** The incident shows the sentences of its findings above. @param {Entry} entry */
  entry({at, type, mesh, nodes, title, sentence: text, trace}) {
    const time = timeOf(at, Date.now());
    const rest = text.startsWith(`${nodes[0]} `) ? text.slice(nodes[0].length) : text;
    const links = nodes.map(name => html`<a href=${nodePageOf(name, this.findings[0], mesh)}><bdi>${name}</bdi></a> `);
    const isRepeated = this.summary.some(each => each.includes(text));
    return html`<li class=${type}>
      <time class="muted" datetime=${at}>${trace ? html`<a href=${tracePath(trace)}>${time}</a>` : time}</time>
      <p class=${isRepeated && type !== 'began' ? 'repeated' : ''} title=${isRepeated ? text : ''}>
        ${links}
        ${type === 'began'
          ? html`<strong>${title}</strong>`
          : sentence(['ended', 'unverified'].includes(type) ? `${title}: ${text}` : rest)}
      </p>
    </li>`;
  }
}
customElements.define('incident-timeline', IncidentTimeline);
