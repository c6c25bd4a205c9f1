// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {base} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {sentence} from '../parts/sentence.js';
import {incidents, period} from '../model/incidents.js';
import {sentenceOf} from '../model/meshes.js';
import {pathTo} from '../model/route.js';
import {TIME_DEFAULTS, scope} from '../model/time-range.js';

const MAX_SHOWN = 3;

/** What is wrong now and not silenced, above another view. Takes no room while nothing is. */
class OpenIncidents extends LitElement {
  static properties = {mesh: {}};
  static styles = [
    base,
    css`
      :host {
        display: contents;
      }
      li + li {
        margin-top: var(--s1);
      }
      a {
        text-decoration: underline;
      }
    `,
  ];

  constructor() {
    super();
    this.mesh = '';
    this.open = new Loader(
      this,
      async signal => {
        const answer = await api.findings(scope({...TIME_DEFAULTS, mesh: this.mesh}, Date.now()), signal);
        return incidents(answer.findings).filter(each => each.isOpen && !each.isSilenced);
      },
      () => true,
    );
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('mesh')) this.open.restart();
  }

  render() {
    const open = this.open.error ? [] : (this.open.value ?? []); // the view below reports the error
    if (open.length === 0) return '';
    return html`<section class="notice failure" aria-label="Open incidents" aria-live="polite">
      <ul>
        ${open.slice(0, MAX_SHOWN).map(
          ({cause}) =>
            html` <li>
              <strong>${sentence(sentenceOf(cause))}</strong> ${period(cause, Date.now())}.
              <a href=${pathTo('/diagnosis', {incident: String(cause.incident)})}>Evidence</a>
            </li>`,
        )}
        ${open.length > MAX_SHOWN ? html`<li><a href="/diagnosis">${open.length - MAX_SHOWN} more</a></li>` : ''}
      </ul>
    </section>`;
  }
}
customElements.define('open-incidents', OpenIncidents);
