// @ts-check
// Findings above the map and above a service's charts.
import {html} from 'lit';
import {period} from '../model/incidents.js';
import {sentenceOf} from '../model/meshes.js';
import {sentence} from '../parts/sentence.js';
import {incidentPath} from './parts.js';

/** @typedef {import('../model/incidents.js').Finding} Finding */

const MOST_FINDINGS = 4;

/** @param {Finding} finding */
const isLoud = ({until, silencedBy}) => until === null && !silencedBy;

/** Open before silenced before over; causes before consequences; then the newest. @param {Finding[]} findings */
export const byUrgency = findings =>
  findings.toSorted(
    (a, b) =>
      Number(isLoud(b)) - Number(isLoud(a)) ||
      Number(b.until === null) - Number(a.until === null) ||
      Number(b.cause === null) - Number(a.cause === null) ||
      Date.parse(b.since) - Date.parse(a.since),
  );

/** @param {Finding[]} shown @param {Finding[]} all among which the causes of consequences are */
export function findingList(shown, all) {
  if (shown.length === 0) return '';
  /** @param {Finding} finding */
  const item = finding => {
    const text = sentence(sentenceOf(finding));
    const cause = all.find(each => each.id === finding.cause);
    const impact = finding.notes?.find(note => note.type === 'impact');
    return html`<li>
      ${finding.until === null ? '' : html`<strong>Over:</strong>`}
      ${isLoud(finding) ? html`<strong>${text}</strong>` : text} ${impact ? sentence(impact.sentence) : ''}
      ${period(finding, Date.now())}${finding.silencedBy ? ', silenced' : ''}.
      ${cause ? html`Cause: ${sentence(cause.sentence)}` : ''}
      <a href=${incidentPath(finding)}>Evidence</a>
    </li>`;
  };
  return html`<ul class="notice findings ${shown.some(isLoud) ? 'failure' : ''}" aria-label="Incidents">
    ${byUrgency(shown).slice(0, MOST_FINDINGS).map(item)}
    ${shown.length > MOST_FINDINGS ? html`<li><a href="/diagnosis">${shown.length - MOST_FINDINGS} more</a></li>` : ''}
  </ul>`;
}
