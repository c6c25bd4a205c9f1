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
    const {ids} = this;
    const lines = [];
    this.problem = '';
    for (const [index, id] of ids.entries()) {
      this.progress = `Saving ${index + 1} of ${ids.length}`;
      try {
        lines.push(await api.otlpLine(id));
      } catch (error) {
        const {kind, title} = /** @type {api.ApiError} */ (error);
        this.problem = `${kind === 'missing' ? 'Some traces are no longer stored' : title}.`;
        if (kind !== 'missing') break;
      }
    }
    this.progress = '';
    if (this.problem) this.problem += ` Saved ${lines.length} of ${ids.length}.`;
    if (lines.length === 0) return;
    const href = URL.createObjectURL(new Blob(lines, {type: 'application/jsonl'}));
    Object.assign(document.createElement('a'), {
      href,
      download: ids.length === 1 ? `trace-${ids[0]}.jsonl` : 'traces.jsonl',
    }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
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
