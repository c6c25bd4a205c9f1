// @ts-check
// One incident with its cause, evidence and consequences.
import {html} from 'lit';
import {period, timeOf} from '../model/incidents.js';
import {pictureOf} from '../model/protocols.js';
import {tracePath} from '../model/route.js';

/** @typedef {import('../model/incidents.js').Finding} Finding */

/**
 * @param {import('../model/incidents.js').Incident} incident
 * @param {import('../model/registry.js').Registry} registry
 */
export function incident({cause, earlier, consequences, isOpen}, registry) {
  const kind = registry.findings.get(cause.kind);
  const now = Date.now();
  /** @param {string} name @param {unknown[]} items */
  const row = (name, items) =>
    items.length === 0
      ? ''
      : html`<dt>${name}</dt>
          <dd>
            <ul>
              ${items.map(item => html`<li>${item}</li>`)}
            </ul>
          </dd>`;
  /** @param {Finding} finding */
  const brief = finding =>
    html`${finding.sentence} <span class="muted">${period(finding, now)}</span> ${links(finding.traces.slice(0, 1))}`;
  return html`<article class="panel ${isOpen ? 'open' : ''}">
    <p class="facts">
      <span class="state">${isOpen ? 'Open' : 'Over'}</span> <span>${period(cause, now)}</span>
      <code class="kind">${cause.kind}</code> <span class="muted">${cause.confidence}</span>
      <a href=${pictureOf(cause, registry)} aria-label="Picture of ${cause.kind}">Picture</a>
    </p>
    <h2>${cause.sentence}</h2>
    <dl>
      ${row('Evidence', cause.traces.length === 0 ? [] : [links(cause.traces)])}
      ${row(
        'Just before',
        cause.changes.map(
          change =>
            html`${change.sentence} <span class="muted">${timeOf(change.at, now)}</span> ${links([change.trace])}`,
        ),
      )}
      ${row('Consequences', consequences.map(brief))} ${row('Earlier', earlier.map(brief))}
      ${row('Meaning', kind ? [kind.brief] : [])} ${row('What to check', kind ? [kind.check] : [])}
    </dl>
  </article>`;
}

/** @param {string[]} ids */
const links = ids =>
  ids.map(
    id => html`<a class="mono" href=${tracePath(id)} aria-label="Trace ${id.slice(0, 8)}">${id.slice(0, 8)}</a> `,
  );
