// @ts-check
import {LitElement, html, css} from 'lit';
import {base} from './base.js';

const CHANGED = 'meshspan-sign-in';

/** @param {{title: string, url: string | null} | null} refusal null hides it; without a URL, the link reloads the page */
export const offerSignIn = refusal => window.dispatchEvent(new CustomEvent(CHANGED, {detail: refusal}));

/** Says above every view that the reader is refused, with a link to sign in again. */
class SignInNotice extends LitElement {
  static properties = {refusal: {state: true}};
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

  constructor() {
    super();
    /** @type {Parameters<typeof offerSignIn>[0]} */
    this.refusal = null;
    window.addEventListener(CHANGED, event => (this.refusal = /** @type {CustomEvent} */ (event).detail));
  }

  render() {
    if (!this.refusal) return '';
    return html`<p class="notice failure" role="alert">
      <strong>${this.refusal.title}.</strong>
      <a href=${this.refusal.url ?? location.pathname + location.search} target="_self">Sign in again</a>
    </p>`;
  }
}
customElements.define('sign-in-notice', SignInNotice);
