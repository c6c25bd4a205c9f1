// @ts-check
import {html} from 'lit';
import {reloadPage} from '../parts/loader.js';
import {isHint, labelOf, timeOf} from '../model/incidents.js';
import {detail} from '../parts/base.js';
import './confirm-dialog.js';
import {post, removeSilence} from './requests.js';

/** @typedef {import('../model/incidents.js').Finding} Finding */

const MOST_NAMED = 8;

/** @param {Finding[]} findings */
function labelsOf(findings) {
  const rest = findings.length - MOST_NAMED;
  return [...findings.slice(0, MOST_NAMED).map(labelOf), ...(rest > 0 ? [`and ${rest} more`] : [])];
}

/** Reactive controller: silences and accepts findings, forgets nodes, and says what came of it. */
export class Actions {
  /** @type {{text: string, isRefused?: boolean, isSilence?: boolean} | null} */
  outcome = null;

  /** @param {import('lit').LitElement} host @param {() => unknown} reload shows an action's effect */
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

  /** @param {string} mesh @param {string} node @param {Finding[]} open those of all incidents */
  forget(mesh, node, open) {
    const name = node === 'mesh' ? 'The cluster' : node;
    const done = `${name} is forgotten. It is watched again if it sends spans.`;
    // A replica is called "service label".
    const isNamed = (/** @type {Finding} */ {about}) =>
      about.some(({names}) => names.some(each => `${each} `.startsWith(`${node} `)));
    this.#confirm({
      action: 'Forget',
      title: `Forget ${node === 'mesh' ? 'the cluster' : node}?`,
      text: 'These findings close and stop alerting, although nothing has recovered:',
      items: labelsOf(open.filter(each => each.mesh === mesh && (node === 'mesh' || isNamed(each)))),
      note: 'So do other findings about its nodes. Forget only what was removed for good. For maintenance, use a silence.',
      onConfirm: () => this.#act(post('forget', {mesh, node}), done, `${name} was not forgotten.`),
    });
  }

  /** @param {number} incident @param {Finding[]} acceptable */
  accept(incident, acceptable) {
    this.#confirm({
      action: 'Accept',
      title: 'Accept as the new normal?',
      text: 'These findings close as accepted, and stop alerting:',
      items: labelsOf(acceptable),
      note: 'Where a finding has a baseline, the present level replaces it. A further worsening alerts again.',
      needsName: !customElements.get('signed-in'), // defined only with single sign-on
      onConfirm: by => this.#act(post('accept', {incident, by}), 'The findings are accepted.', 'Not accepted.'),
    });
  }

  /** @param {import('./confirm-dialog.js').Question} question */
  #confirm(question) {
    /** @type {any} */ (this.host.renderRoot.querySelector('confirm-dialog')).open(question);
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
  async #report(text, {isRefused = false, isSilence = false} = {}) {
    await this.reload();
    this.outcome = {text, isRefused, isSilence};
    this.host.requestUpdate();
    await this.host.updateComplete;
    this.host.renderRoot.querySelector('.outcome')?.scrollIntoView({block: 'nearest'});
  }

  /** The outcome of the last action, and the dialogs. @param {import('./requests.js').Loaded} [loaded] @param {Finding[]} [shown] the findings of the page */
  render(loaded, shown = []) {
    const {outcome} = this;
    const alerts = outcome?.isSilence
      ? shown.filter(each => each.until === null && !each.silencedBy && !isHint(each))
      : [];
    const rest = alerts.length > 0 ? html` <strong>Still alerting:</strong> ${labelsOf(alerts).join('; ')}.` : '';
    return html`${outcome
        ? html`<p class="notice outcome ${outcome.isRefused ? 'failure' : ''}" role="alert">${outcome.text}${rest}</p>`
        : ''}
      <silence-dialog
        .kinds=${loaded?.kinds ?? new Map()}
        .meshes=${loaded?.coverage.meshes.map(mesh => mesh.name) ?? []}
        @silenced=${detail(({until, warning = ''}) =>
          this.#report(`The silence is in effect until ${timeOf(until, Date.now())}. ${warning}`, {
            isRefused: Boolean(warning),
            isSilence: true,
          }),
        )}
      ></silence-dialog
      ><confirm-dialog></confirm-dialog>`;
  }
}
