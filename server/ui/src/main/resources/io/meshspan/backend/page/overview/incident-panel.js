// @ts-check
// The incidents of the time range. Without any, it says whether that means anything.
import {html} from 'lit';
import {isOutOfDate, lacksData, notWatched} from '../incidents/coverage.js';
import {incidents} from '../model/incidents.js';
import {incidentRows} from '../parts/incident-rows.js';
import {pathTo} from '../model/route.js';

const MOST_INCIDENTS = 5;

/** @param {import('../incidents/coverage.js').Coverage} coverage */
function withoutIncidents(coverage) {
  if (isOutOfDate(coverage)) return 'The diagnosis is not up to date';
  if (coverage.forming) return 'The cluster is starting';
  if (lacksData(coverage)) return 'Some nodes send no data';
  return coverage.nodes === 0
    ? 'No diagnosis: it reads only spans that have just ended'
    : 'No incidents in this time range';
}

/** @param {any} diagnosis of /api/meshspan/findings */
export function incidentPanel(diagnosis) {
  const all = incidents(diagnosis.findings);
  const hasGaps = isOutOfDate(diagnosis) || (all.length === 0 && lacksData(diagnosis));
  return html`${all.length > 0
    ? incidentRows(all, {most: MOST_INCIDENTS})
    : html`<p class="panel muted">
        ${withoutIncidents(diagnosis)}.
        ${diagnosis.entryPoints.length > 0
          ? html`<a href=${pathTo('/incidents')}>Failing and slowest entry points</a>`
          : ''}
      </p>`}${hasGaps ? notWatched(diagnosis) : ''}`;
}
