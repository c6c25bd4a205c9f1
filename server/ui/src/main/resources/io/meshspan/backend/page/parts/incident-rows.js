// @ts-check
// Incidents outside of their own page: one short row each. Their styles are in base.js.
import {html} from 'lit';
import {incidentPath, lastedOf, period, stateOf, titleOf} from '../model/incidents.js';
import {namedMesh} from '../model/meshes.js';
import {badge} from './stats.js';
import {pathTo} from '../model/route.js';

/** @typedef {import('../model/incidents.js').Incident} Incident */

/** More rows would push a page's own content out of the first screen. */
const MOST_ROWS = 4;

/** A large installation always has some, and they must not hide a resolved fault. */
const MOST_HINTS = 2;

/** @type {Readonly<Record<string, [string, import('./stats.js').Tone]>>} */
const SEVERITIES = Object.freeze({critical: ['Critical', 'bad'], warning: ['Warning', 'warn'], info: ['Info', 'none']});

/** The severity of an incident that alerts, or else its state. @param {Incident} incident */
export function incidentBadge(incident) {
  const state = stateOf(incident);
  const [severity, tone] = SEVERITIES[incident.cause.severity];
  return state === 'Open' ? badge(severity, tone) : badge(state, state === 'Unverified' ? tone : 'none');
}

/** Its time, and its severity where the badge has its state. @param {Incident} incident */
export const factsOf = incident => [
  ...(stateOf(incident) === 'Open' ? [] : [SEVERITIES[incident.cause.severity][0]]),
  period(lastedOf(incident.cause), Date.now()),
];

/** @param {Incident[]} all @param {{most?: number, mostHints?: number}} [options] */
export function incidentRows(all, {most = MOST_ROWS, mostHints = MOST_HINTS} = {}) {
  if (all.length === 0) return '';
  const surplus = new Set(all.filter(({cause}) => cause.severity === 'info').slice(mostHints));
  const shown = all.filter(each => !surplus.has(each)).slice(0, most);
  const rest = all.length - shown.length;
  return html`<ul class="incident-rows" aria-label="Incidents">
    ${shown.map(row)}${rest > 0 ? html`<li><a class="more" href=${pathTo('/incidents')}>${rest} more</a></li>` : ''}
  </ul>`;
}

/** @param {Incident} incident */
function row(incident) {
  const {cause} = incident;
  const mesh = titleOf(cause).endsWith(`: ${cause.mesh}`) ? '' : namedMesh(cause);
  return html`<li>
    <a href=${incidentPath(cause.incident)} title=${cause.rootCause}>
      ${incidentBadge(incident)}
      <span class="what"><bdi>${titleOf(cause)}</bdi> <bdi class="muted">${mesh}</bdi></span>
      <span class="muted small">${factsOf(incident).join(' · ')}</span>
    </a>
  </li>`;
}
