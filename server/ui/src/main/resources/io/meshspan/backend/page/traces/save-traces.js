// @ts-check
import {LitElement, html} from 'lit';
import * as api from '../api.js';
import {base} from '../parts/base.js';

/** A button that saves traces as `meshspan export` does, and says what is missing. */
class SaveTraces extends LitElement {
  static properties = {ids: {}, progress: {state: true}, problem: {state: true}};
  static styles = [base];

  constructor() {
    super();
    /** @type {string[]} */
    this.ids = [];
    this.progress = '';
    this.problem = '';
  }

  async save() {
    const {download} = await import('./download.js');
    this.problem = '';
    this.problem = await download(this.ids, progress => (this.progress = progress));
  }

  render() {
    return this.ids.length === 0 || this.ids.some(api.isInFile)
      ? ''
      : html` <button title="Save as OTLP JSON" ?disabled=${Boolean(this.progress)} @click=${this.save}>
            ${this.progress || 'Save'}
          </button>
          <span class="error" role="alert">${this.problem}</span>`;
  }
}
customElements.define('save-traces', SaveTraces);
