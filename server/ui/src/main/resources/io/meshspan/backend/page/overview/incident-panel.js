// @ts-check
// The newest incidents, one line each.
import {html} from 'lit';
import {isOutOfDate, lacksData, notWatched} from '../diagnosis/coverage.js';
import {incidents, period, stateOf} from '../model/incidents.js';
import {sentenceOf} from '../model/meshes.js';
import {pictureOf} from '../model/protocols.js';
import {counted} from '../model/sums.js';
import {sentence} from '../parts/sentence.js';

const MOST_INCIDENTS = 4;

/** @param {any} diagnosis @param {import('../model/registry.js').Registry} registry */
export function incidentPanel(diagnosis, registry) {
  const {findings, forming, nodes} = diagnosis;
  const all = incidents(findings);
  const watching =
    nodes === 0 ? 'No diagnosis: it reads only spans that have just ended' : 'Nothing unusual in this time range';
  const calm = forming ? 'The mesh is forming' : lacksData(diagnosis) ? 'Some nodes send no data' : watching;
  const isStale = isOutOfDate(diagnosis);
  const none = isStale ? 'The diagnosis is not up to date' : calm;
  return html`<section class="panel incidents ${all[0]?.isOpen && !all[0].isSilenced ? 'open' : ''}">
    <h2>${all.length === 0 ? none : counted(all.length, 'incident')}</h2>
    ${all.length === 0 || isStale ? notWatched(diagnosis) : ''}
    ${all.length === 0 && diagnosis.entryPoints.length > 0
      ? html`<p class="small"><a href="/diagnosis">Where requests spend their time, and where they fail</a></p>`
      : ''}
    ${all.length === 0
      ? ''
      : html`<ul>
            ${all.slice(0, MOST_INCIDENTS).map(
              ({cause, isOpen, isSilenced, hasNoData, consequences}) =>
                html` <li>
                  <span class="state ${isOpen && !isSilenced ? 'error' : 'muted'}"
                    >${stateOf({isOpen, isSilenced, hasNoData})}</span
                  ><a href=${pictureOf(cause, registry)}>${sentence(sentenceOf(cause))}</a>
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
