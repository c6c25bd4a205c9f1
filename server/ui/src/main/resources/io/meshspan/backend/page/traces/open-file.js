// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {pathTo} from '../model/route.js';
import {base, send} from '../parts/base.js';

/** Opens a file of traces in place of the stored ones, and closes it. Sends `file-change` with its name, or ''. */
class OpenFile extends LitElement {
  static properties = {name: {}};
  static styles = [
    base,
    css`
      :host {
        display: flex;
        gap: var(--s2);
        align-items: center;
        min-width: 0;
      }
      strong {
        overflow-wrap: anywhere;
      }
      button {
        white-space: nowrap;
      }
    `,
  ];

  constructor() {
    super();
    this.name = '';
  }

  /** @param {File | null} file */
  use(file) {
    api.openFile(file);
    if (file || this.name) send(this, 'file-change', file?.name ?? '');
    this.requestUpdate();
  }

  /** @param {Event} event */
  chosen(event) {
    const input = /** @type {HTMLInputElement} */ (event.target);
    if (input.files?.[0]) this.use(input.files[0]);
    input.value = '';
  }

  render() {
    const file = this.name || api.openFileName();
    return html`${file
        ? html`<strong>${this.name || html`<a href=${pathTo('/traces', {file})}>Back to ${file}</a>`}</strong
            ><button @click=${() => this.use(null)}>Close the file</button>`
        : ''}
      <button
        title="OTLP, Jaeger, Zipkin or Tempo. It is not stored."
        @click=${() => this.renderRoot.querySelector('input')?.click()}
      >
        Open a file
      </button>
      <input type="file" hidden @change=${this.chosen} />`;
  }
}
customElements.define('open-file', OpenFile);
