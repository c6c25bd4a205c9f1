// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {ownFrames, stacksOf} from '../model/stacks.js';

/** Enough for the method and how it was reached, without pushing the next step out of the first screen. */
const MOST_FRAMES = 3;

/** @param {api.ApiError} error */
function ifMissing(error) {
  if (error.kind !== 'missing') throw error;
  return {spans: []};
}

/** The stack of the first of some spans that has one: the application's frames, and all frames on request. */
class EvidenceStack extends LitElement {
  static properties = {evidence: {}};
  static styles = [
    base,
    css`
      :host {
        font-size: var(--small);
      }
      details {
        padding: var(--s1) var(--s2);
        border-radius: 6px;
        background: var(--raised);
      }
      details + details {
        margin-top: var(--s1);
      }
      summary {
        cursor: pointer;
        color: var(--muted);
        line-height: 24px;
      }
      summary code {
        display: block;
      }
      b {
        color: var(--ink);
        font-weight: 400;
      }
      pre {
        margin: var(--s2) 0 0;
        max-height: 280px;
        overflow: auto;
        font: 11.5px/1.5 var(--mono);
        tab-size: 2;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {import('../model/incidents.js').Evidence[]} */
    this.evidence = [];
    this.stacks = new Loader(this, async signal => {
      for (const {trace, spanId} of this.evidence) {
        const found = stacksOf(await api.trace(trace, signal).catch(ifMissing), spanId);
        if (found.length > 0) return found;
      }
      return [];
    });
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    const ids = (/** @type {typeof this.evidence} */ all = []) => all.map(each => each.spanId).join();
    if (changed.has('evidence') && ids(changed.get('evidence')) !== ids(this.evidence)) this.stacks.run();
  }

  render() {
    return this.stacks.value?.map(
      ({title, text}) =>
        html`<details>
          <summary>
            ${title}${ownFrames(text)
              .slice(0, MOST_FRAMES)
              .map(({type, name, place}) => html`<code title=${type}><b>${name}</b> ${place}</code>`)}
          </summary>
          <pre tabindex="0">${text}</pre>
        </details>`,
    );
  }
}
customElements.define('evidence-stack', EvidenceStack);
