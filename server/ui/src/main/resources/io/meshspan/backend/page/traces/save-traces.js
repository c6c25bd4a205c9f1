// @ts-check
import {LitElement, html} from 'lit';
import * as api from '../api.js';
import {base} from '../parts/base.js';

/** More ids would not fit into an address. */
const TRACES_PER_REQUEST = 100;

/** Those traces that are still stored, as lines of OTLP JSON. @param {string[]} ids */
async function exported(ids) {
  const text = await api.textOf(`/api/meshspan/export?${new URLSearchParams(ids.map(id => ['id', id]))}`);
  return text.split('\n').filter(Boolean);
}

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
    const {ids} = this;
    this.problem = '';
    /** @type {string[]} */
    const lines = [];
    let problem = '';
    try {
      for (let from = 0; from < ids.length; from += TRACES_PER_REQUEST) {
        this.progress = `Saving ${from + 1} of ${ids.length}`;
        const found = await exported(ids.slice(from, from + TRACES_PER_REQUEST));
        lines.push(...found.map(line => `${line}\n`));
      }
      if (lines.length < ids.length) problem = 'Some traces are no longer stored';
    } catch (error) {
      problem = error instanceof api.ApiError ? error.title : 'The backend broke off its answer';
    }
    this.progress = '';
    if (lines.length > 0) {
      const href = URL.createObjectURL(new Blob(lines, {type: 'application/jsonl'}));
      Object.assign(document.createElement('a'), {
        href,
        download: ids.length === 1 ? `trace-${ids[0]}.jsonl` : 'traces.jsonl',
      }).click();
      setTimeout(() => URL.revokeObjectURL(href), 60_000);
    }
    this.problem = problem && `${problem}. Saved ${lines.length} of ${ids.length}.`;
  }

  render() {
    if (this.ids.some(api.isInFile)) return html`<span class="muted">From ${api.openFileName()}</span>`;
    return this.ids.length === 0
      ? ''
      : html` <button title="Save as OTLP JSON" ?disabled=${Boolean(this.progress)} @click=${this.save}>
            ${this.progress || 'Save'}
          </button>
          <span class="error" role="alert">${this.problem}</span>`;
  }
}
customElements.define('save-traces', SaveTraces);
