// @ts-check
import {html} from 'lit';
import {reloadPage} from '../parts/loader.js';
import {timeOf} from '../model/incidents.js';
import {detail} from '../parts/base.js';
import {post, removeSilence} from './requests.js';

/** Reactive controller: silences findings and forgets nodes, and says what came of it. */
export class Actions {
  /** @type {{text: string, isRefused: boolean} | null} */
  outcome = null;

  /** @param {import('lit').LitElement} host @param {() => void} reload shows an action's effect */
  constructor(host, reload) {
    this.host = host;
    this.reload = reload;
  }

  /** @param {import('./silence-dialog.js').Matchers} matchers what the form starts with */
  async silence(matchers) {
    await import('./silence-dialog.js').catch(reloadPage);
    /** @type {any} */ (this.host.renderRoot.querySelector('silence-dialog')).open(matchers);
  }

  /** @param {string} id */
  removeSilence(id) {
    return this.#act(removeSilence(id), 'The silence is removed.', 'The silence was not removed.');
  }

  /** @param {string} mesh @param {string} node */
  forget(mesh, node) {
    const name = node === 'mesh' ? 'The cluster' : node;
    const done = `${name} is forgotten. It is watched again if it sends spans.`;
    return this.#act(post('forget', {mesh, node}), done, `${name} was not forgotten.`);
  }

  /** @param {Promise<unknown>} request @param {string} done @param {string} refused */
  async #act(request, done, refused) {
    try {
      await request;
      await this.#report(done);
    } catch (error) {
      await this.#report(`${refused} ${/** @type {Error} */ (error).message}`, {isRefused: true});
    }
  }

  /** @param {string} text */
  async #report(text, {isRefused = false} = {}) {
    this.outcome = {text, isRefused};
    this.reload();
    await this.host.updateComplete;
    this.host.renderRoot.querySelector('.outcome')?.scrollIntoView({block: 'nearest'});
  }

  /** The outcome of the last action, and the form for a silence. @param {import('./requests.js').Loaded} [loaded] */
  render(loaded) {
    const {outcome} = this;
    return html`${outcome
        ? html`<p class="notice outcome ${outcome.isRefused ? 'failure' : ''}" role="alert">${outcome.text}</p>`
        : ''}
      <silence-dialog
        .kinds=${loaded?.kinds ?? new Map()}
        .meshes=${loaded?.coverage.meshes.map(mesh => mesh.name) ?? []}
        @silenced=${detail(({until}) => this.#report(`The silence is in effect until ${timeOf(until, Date.now())}.`))}
      ></silence-dialog>`;
  }
}
