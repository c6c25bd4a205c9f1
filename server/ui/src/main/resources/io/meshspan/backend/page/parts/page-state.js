// @ts-check
import {LitElement, html, css} from 'lit';
import {base} from './base.js';

/** What a view shows in place of data: that it loads, why it failed, or that there is none. Its slot has the next step. */
class PageState extends LitElement {
  static properties = {kind: {}, heading: {}, text: {}};
  static styles = [base, css`
    .box { max-width: 640px; margin: var(--s6) auto; padding: var(--s5); text-align: center; }
    h2 { font-size: var(--large); font-weight: 600; margin-bottom: var(--s2); overflow-wrap: anywhere; }
    p { color: var(--muted); overflow-wrap: anywhere; white-space: pre-line; }
    slot { display: block; margin-top: var(--s4); }
    .bars { display: grid; gap: 6px; width: 96px; margin: 0 auto var(--s4); }
    .bars i { height: 8px; border-radius: 4px; background: var(--line); }
    .bars i:nth-child(2) { margin: 0 22px 0 14px; }
    .bars i:nth-child(3) { margin: 0 8px 0 40px; }
    .box.error { color: inherit; } .error .bars i:nth-child(2) { background: var(--error); }
    .loading { animation: appear .2s .2s backwards; } .loading .bars i { animation: breathe 1.4s ease-in-out infinite alternate; }
    @keyframes appear { from { opacity: 0; } }
    @keyframes breathe { from { opacity: .45; } }
    @media (prefers-reduced-motion: reduce) { .loading .bars i { animation: none; } }
  `];

  constructor() {
    super();
    /** @type {'empty' | 'loading' | 'error'} */
    this.kind = 'empty';
    this.heading = '';
    this.text = '';
  }

  render() {
    return html`<div class="box ${this.kind}" role=${this.kind === 'error' ? 'alert' : 'status'}>
      <div class="bars" aria-hidden="true"><i></i><i></i><i></i></div>
      <h2>${this.heading}</h2>
      ${this.text ? html`<p>${this.text}</p>` : ''}
      <slot></slot>
    </div>`;
  }
}
customElements.define('page-state', PageState);
