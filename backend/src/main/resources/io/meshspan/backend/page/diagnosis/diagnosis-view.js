// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base, detail, go} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/time-range.js';
import {incidents} from '../model/incidents.js';
import {pathTo, readState} from '../model/route.js';
import {interval, isLive, timeProblems} from '../model/time-range.js';
import {incident} from './incident.js';

const MAX_SHOWN = 100;

/** @param {URL} url */
export const view = url => html`<diagnosis-view .state=${readState(url, {})}></diagnosis-view>`;

/** The incidents of a time range, each with its cause, evidence and consequences. */
class DiagnosisView extends LitElement {
  static properties = {state: {}};
  static styles = [
    base,
    css`
      .body {
        max-width: 1100px;
      }
      .top {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s3);
        align-items: end;
      }
      h1 {
        font-size: var(--large);
        font-weight: 600;
        flex: 1 1 220px;
      }
      article {
        display: grid;
        gap: var(--s2);
        overflow-wrap: anywhere;
      }
      article.open {
        border-left: 3px solid var(--error);
      }
      h2 {
        font-size: 15px;
        font-weight: 600;
      }
      .facts {
        display: flex;
        flex-wrap: wrap;
        gap: var(--s1) var(--s3);
        align-items: baseline;
      }
      .state {
        font-weight: 600;
      }
      .open .state {
        color: var(--error);
      }
      .kind {
        background: var(--raised);
        border-radius: 4px;
        padding: 0 6px;
      }
      dl {
        display: grid;
        grid-template-columns: 7.5em 1fr;
        gap: var(--s1) var(--s3);
      }
      dt {
        color: var(--muted);
      }
      .facts a,
      dd a {
        text-decoration: underline;
        white-space: nowrap;
        margin-right: var(--s2);
      }
      @media (max-width: 640px) {
        dl {
          grid-template-columns: 1fr;
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    this.findings = new Loader(
      this,
      async signal => {
        const [answer, registry] = await Promise.all([
          api.findings(interval(this.state, Date.now()), signal),
          api.registry(),
        ]);
        return {all: incidents(answer.findings), nodes: answer.nodes, isForming: answer.forming, registry};
      },
      () => this.isValid && isLive(this.state),
    );
  }

  get isValid() {
    return Object.keys(timeProblems(this.state)).length === 0;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    if (this.isValid) this.findings.run();
    else this.findings.clear();
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, pathTo('/diagnosis', {...this.state, ...change}));
  }

  render() {
    return html`<div class="body">
      <div class="top">
        <h1>Diagnosis</h1>
        <time-range .time=${this.state} @state-change=${detail(change => this.write(change))}></time-range>
      </div>
      ${invalidFilters(timeProblems(this.state), change => this.write(change)) ??
      this.findings.render('Loading findings', ({all, nodes, isForming, registry}) =>
        all.length === 0
          ? nothing(nodes, isForming)
          : html` ${all.slice(0, MAX_SHOWN).map(each => incident(each, registry))}
            ${all.length > MAX_SHOWN
              ? html`<p class="notice">
                  ${all.length - MAX_SHOWN} older incidents are not shown; choose a shorter time range.
                </p>`
              : ''}`,
      )}
    </div>`;
  }
}

/** @param {number} nodes @param {boolean} isForming */
function nothing(nodes, isForming) {
  if (isForming)
    return html`<page-state heading="The mesh is forming" .text=${`Nodes heard so far: ${nodes}.`}></page-state>`;
  return nodes === 0
    ? html`<page-state
        heading="No nodes to watch"
        text="The diagnosis reads spans as they arrive. For recorded spans, run: meshspan findings FILE"
      ></page-state>`
    : html`<page-state
        heading="No findings in this time range"
        .text=${`Watching ${nodes} ${nodes === 1 ? 'node' : 'nodes'}.`}
      ></page-state>`;
}

customElements.define('diagnosis-view', DiagnosisView);
