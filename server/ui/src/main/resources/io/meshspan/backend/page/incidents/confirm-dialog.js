// @ts-check
import {LitElement, html} from 'lit';
import {base} from '../parts/base.js';
import {dialogStyles} from './styles.js';

/**
 * @typedef {object} Question
 * @property {string} action the label of the button
 * @property {string} title
 * @property {string} text introduces the items
 * @property {string[]} items what will close
 * @property {string} note
 * @property {boolean} [needsName]
 * @property {(name: string) => unknown} onConfirm
 */

/** Asks before an action closes findings. */
class ConfirmDialog extends LitElement {
  static properties = {question: {state: true}};
  static styles = [base, dialogStyles];

  constructor() {
    super();
    /** Null while the dialog is closed. @type {Question | null} */
    this.question = null;
  }

  /** @param {Question} question */
  async open(question) {
    this.question = question;
    await this.updateComplete;
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  close() {
    this.renderRoot.querySelector('dialog')?.close();
    this.question = null;
  }

  /** @param {SubmitEvent} event */
  submit(event) {
    event.preventDefault();
    this.question?.onConfirm(this.renderRoot.querySelector('input')?.value ?? '');
    this.close();
  }

  render() {
    if (!this.question) return '';
    const {action, title, text, items, note, needsName} = this.question;
    return html`<dialog aria-labelledby="title" @cancel=${this.close}>
      <form @submit=${this.submit}>
        <h2 id="title">${title}</h2>
        <p>${text}</p>
        <ul>
          ${items.map(each => html`<li><strong>${each}</strong></li>`)}
        </ul>
        <p class="muted">${note}</p>
        ${needsName
          ? html`<label>Your name<input name="by" required maxlength="100" autocomplete="name" /></label>`
          : ''}
        <div class="buttons">
          <button type="button" @click=${this.close}>Cancel</button>
          <button type="submit">${action}</button>
        </div>
      </form>
    </dialog>`;
  }
}
customElements.define('confirm-dialog', ConfirmDialog);
