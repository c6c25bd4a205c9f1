// @ts-check
import {LitElement, html, css} from 'lit';
import {base} from './base.js';

/** Copies its `text` to the clipboard. */
class CopyButton extends LitElement {
  static properties = {text: {}, label: {}, isIcon: {}, result: {state: true}};
  static styles = [
    base,
    css`
      .icon {
        min-height: 24px;
        padding: 0 5px;
        color: var(--muted);
        font-size: var(--small);
      }
      svg {
        display: block;
        width: 14px;
        fill: none;
        stroke: currentColor;
        stroke-width: 1.4;
      }
    `,
  ];

  constructor() {
    super();
    this.text = '';
    this.label = 'Copy';
    this.isIcon = false;
    this.result = '';
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('text')) this.result = '';
  }

  async copy() {
    try {
      await navigator.clipboard.writeText(this.text);
      this.result = 'Copied';
    } catch {
      this.result = 'The browser denied access to the clipboard';
    }
  }

  render() {
    const icon = html`<svg viewBox="0 0 14 14" role="img" aria-label=${this.label}>
      <path d="M4.5 4.5h8v8h-8zM9.5 2.5v-1h-8v8h1"></path>
    </svg>`;
    return html`<button class=${this.isIcon ? 'icon plain' : ''} @click=${this.copy} aria-live="polite">
      ${this.result || (this.isIcon ? icon : this.label)}
    </button>`;
  }
}
customElements.define('copy-button', CopyButton);
