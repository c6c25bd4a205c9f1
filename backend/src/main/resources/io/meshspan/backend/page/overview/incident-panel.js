// @ts-check
// The newest incidents, one line each.
import {html} from 'lit';
import {incidents, period} from '../model/incidents.js';
import {pictureOf} from '../model/protocols.js';
import {counted} from '../model/sums.js';

const MOST_INCIDENTS = 4;

/** @param {any} diagnosis @param {import('../model/registry.js').Registry} registry */
export function incidentPanel({findings, forming, nodes}, registry) {
  const all = incidents(findings);
  const calm = forming
    ? 'The mesh is forming'
    : nodes === 0
      ? 'No diagnosis: it reads only spans that have just ended'
      : 'Nothing unusual in this time range';
  return html`<section class="panel incidents ${all[0]?.isOpen ? 'open' : ''}">
    <h2>${all.length === 0 ? calm : counted(all.length, 'incident')}</h2>
    ${all.length === 0
      ? ''
      : html`<ul>
            ${all.slice(0, MOST_INCIDENTS).map(
              ({cause, isOpen, consequences}) =>
                html` <li>
                  <span class="state ${isOpen ? 'error' : 'muted'}">${isOpen ? 'Open' : 'Over'}</span
                  ><a href=${pictureOf(cause, registry)}>${cause.sentence}</a>
                  <span class="muted"
                    >${period(cause, Date.now())}${consequences.length > 0
                      ? `; ${counted(consequences.length, 'consequence')}`
                      : ''}</span
                  >
                </li>`,
            )}
          </ul>
          <p class="small"><a href="/diagnosis">All incidents, with their evidence</a></p>`}
  </section>`;
}
