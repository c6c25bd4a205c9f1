// @ts-check
import {LitElement, html, css} from 'lit';
import {base, send} from '../parts/base.js';
import {LABELS} from '../parts/invalid-filters.js';

/** The filters of a search. Sends `state-change` with the parameters of the URL that change. */
class SearchForm extends LitElement {
  static properties = {state: {}, problems: {}, operations: {}, services: {}};
  static styles = [base, css`
    form { display: flex; flex-wrap: wrap; gap: var(--s2) var(--s3); align-items: end; }
    input { width: 100%; }
    .service, .operation { flex: 1 1 150px; }
    .tags { flex: 2 1 220px; }
    .short { width: 96px; }
    @media (max-width: 640px) {
      label.service, label.operation { flex: 1 1 120px; min-width: 0; }
      label.tags { flex: 1 1 100%; } label.short { flex: 1 1 80px; }
    }
  `];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    /** @type {string[]} */
    this.services = [];
    /** @type {string[]} of the chosen service */
    this.operations = [];
    /** @type {Record<string, string>} messages by field */
    this.problems = {};
  }

  focusFirst() { this.renderRoot.querySelector('input')?.focus(); }

  /** @param {Event} event */
  edit(event) {
    const field = /** @type {HTMLInputElement} */ (event.target);
    send(this, 'state-change', {[field.name]: field.value.trim()});
  }

  /** @param {string} name @param {string} example @param {string} classes @param {string} [list] of suggestions */
  field(name, example, classes, list = '') {
    return html`<label class="field ${classes}">${LABELS[name]}<input name=${name} .value=${this.state[name]} placeholder=${example}
      aria-invalid=${name in this.problems} title=${this.problems[name] ?? ''}
      list=${list} autocomplete="off" spellcheck="false" @change=${this.edit}></label>`;
  }

  render() {
    return html`<form role="search" @submit=${(/** @type {Event} */ event) => event.preventDefault()}>
      ${this.field('service', 'any', 'service', 'services')}
      <datalist id="services">${this.services.map(name => html`<option value=${name}></option>`)}</datalist>
      ${this.field('operation', 'any', 'operation', 'operations')}
      <datalist id="operations">${this.operations.map(name => html`<option value=${name}></option>`)}</datalist>
      ${this.field('tags', 'error=true tenant!=acme size>100', 'tags')}
      ${this.field('minDuration', '1.5ms', 'short')}
      ${this.field('maxDuration', '2s', 'short')}
    </form>`;
  }
}
customElements.define('search-form', SearchForm);
