// @ts-check
import {LitElement, html, css} from 'lit';
import {base} from './base.js';

/** @typedef {import('../model/warnings.js').Warning} Warning */
/** @typedef {{title: string, url: string | null} | null} Refusal without a URL, its link reloads the page */

const TITLES = {partial: 'Incomplete data.', sampled: 'Estimates.', cut: 'Too many spans.'};
const CHANGED = 'meshspan-warnings';

/** The warnings of each answer that the page shows. @type {Set<Warning[]>} */
const answers = new Set();

/** Shows the warnings of an answer until its signal is aborted. @param {Warning[]} warnings @param {AbortSignal} signal */
export function warn(warnings, signal) {
  if (signal.aborted) return;
  answers.add(warnings);
  window.dispatchEvent(new Event(CHANGED));
  signal.addEventListener('abort', () => {
    answers.delete(warnings);
    window.dispatchEvent(new Event(CHANGED));
  });
}

/** @type {Refusal} */
let refusal = null;

/** @param {Refusal} latest */
export function offerSignIn(latest) {
  refusal = latest;
  window.dispatchEvent(new Event(CHANGED));
}

/** Says above every view that its data is incomplete, is sampled, or is refused. */
class StoreWarnings extends LitElement {
  static styles = [
    base,
    css`
      .notice {
        border-radius: 0;
        padding-inline: var(--s5);
      }
      a {
        text-decoration: underline;
      }
    `,
  ];

  #update = () => this.requestUpdate();

  connectedCallback() {
    super.connectedCallback();
    window.addEventListener(CHANGED, this.#update);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    window.removeEventListener(CHANGED, this.#update);
  }

  render() {
    const all = [...answers].flat();
    return html`<section aria-label="Warnings of the store" aria-live="polite">
      ${refusal &&
      html`<p class="notice failure" role="alert">
        <strong>${refusal.title}.</strong>
        <a href=${refusal.url ?? location.pathname + location.search} target="_self">Sign in again</a>
      </p>`}
      ${Object.entries(TITLES).map(([kind, title]) => {
        const messages = new Set(all.filter(each => each.kind === kind).map(each => each.message));
        return messages.size === 0
          ? ''
          : html`<p class="notice ${kind === 'partial' ? 'failure' : ''}">
              <strong>${title}</strong> ${[...messages].join(' ')}
            </p>`;
      })}
    </section>`;
  }
}
customElements.define('store-warnings', StoreWarnings);
