// @ts-check
import {LitElement, html} from 'lit';
import {base, send} from '../parts/base.js';
import {post} from './requests.js';
import {dialogStyles} from './styles.js';

/**
 * @typedef {object} Silence an empty kind, subject or mesh matches all
 * @property {string} id
 * @property {string} kind
 * @property {string} subject
 * @property {string} mesh
 * @property {string} until in RFC 3339
 * @property {string} comment
 * @property {string} createdBy empty without single sign-on
 */

/** @typedef {{kind: string, subject: string, mesh: string}} Matchers '' matches all */

const DURATIONS = Object.freeze({
  '30m': '30 minutes',
  '2h': '2 hours',
  '8h': '8 hours',
  '24h': '1 day',
  '168h': '7 days',
});

/** The form for a new silence. Sends `silenced` with it, once the backend has it. */
class SilenceDialog extends LitElement {
  static properties = {
    kinds: {},
    meshes: {},
    matchers: {state: true},
    refusal: {state: true},
    isSending: {state: true},
  };
  static styles = [base, dialogStyles];

  constructor() {
    super();
    /** Titles by kind. @type {Map<string, string>} */
    this.kinds = new Map();
    /** @type {string[]} */
    this.meshes = [];
    /** Null while the dialog is closed. @type {Matchers | null} */
    this.matchers = null;
    this.refusal = '';
    this.isSending = false;
  }

  /** @param {Matchers} matchers what the form starts with */
  async open(matchers) {
    this.matchers = matchers;
    this.refusal = '';
    await this.updateComplete;
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  close() {
    this.renderRoot.querySelector('dialog')?.close();
    this.matchers = null;
  }

  /** @param {SubmitEvent} event */
  async submit(event) {
    event.preventDefault();
    if (this.isSending) return;
    const fields = [...new FormData(/** @type {HTMLFormElement} */ (event.target))];
    this.isSending = true;
    try {
      const silence = await post(
        'silences',
        Object.fromEntries(fields.map(([name, text]) => [name, String(text).trim()])),
      );
      this.close();
      send(this, 'silenced', silence);
    } catch (error) {
      this.refusal = /** @type {Error} */ (error).message;
    }
    this.isSending = false;
  }

  render() {
    if (!this.matchers) return '';
    const {kind, subject, mesh} = this.matchers;
    const meshes = [...new Set([...this.meshes, mesh])].filter(Boolean);
    return html`<dialog aria-labelledby="title" @cancel=${this.close}>
      <form @submit=${this.submit}>
        <h2 id="title">Silence findings</h2>
        <p class="muted">Findings that match all fields are still shown, and send no alerts.</p>
        ${choice('Kind', 'kind', [['', 'Any kind'], ...this.kinds], kind)}
        <label>Subject<input name="subject" value=${subject} placeholder="Any subject" autocomplete="off" /></label>
        ${choice('Cluster', 'mesh', [['', 'Any cluster'], ...meshes.map(name => [name, name])], mesh)}
        ${choice('For', 'for', Object.entries(DURATIONS), '2h')}
        <label>Comment<input name="comment" placeholder="Why, and who to ask" autocomplete="off" /></label>
        ${this.refusal
          ? html`<p class="notice failure" role="alert"><strong>Not silenced.</strong> ${this.refusal}</p>`
          : ''}
        <div class="buttons">
          <button type="button" @click=${this.close}>Cancel</button>
          <button type="submit">Silence</button>
        </div>
      </form>
    </dialog>`;
  }
}

/** @param {string} label @param {string} name @param {string[][]} options values with their titles @param {string} chosen */
const choice = (label, name, options, chosen) =>
  html`<label
    >${label}<select name=${name}>
      ${options.map(([value, title]) => html`<option value=${value} ?selected=${value === chosen}>${title}</option>`)}
    </select></label
  >`;

customElements.define('silence-dialog', SilenceDialog);
