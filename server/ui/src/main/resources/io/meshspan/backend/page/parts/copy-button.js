// @ts-check
import {LitElement, html} from 'lit';
import {base} from './base.js';

/** Copies its `text` to the clipboard. */
class CopyButton extends LitElement {
  static properties = {text: {}, label: {}, result: {state: true}};
  static styles = base;

  constructor() {
    super();
    this.text = '';
    this.label = 'Copy';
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
    return html`<button @click=${this.copy} aria-live="polite">${this.result || this.label}</button>`;
  }
}
customElements.define('copy-button', CopyButton);
