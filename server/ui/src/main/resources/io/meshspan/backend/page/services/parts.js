// @ts-check
// What the views of services and nodes share: icons, links, figures that open traces, and notices.
import {html, svg} from 'lit';
import {localName} from '../model/meshes.js';
import {pathTo, servicePath} from '../model/route.js';
import {TYPES, exampleOf, hrefOf, isFailing, latencyText, rateText, shareText} from '../model/services.js';
import {figure} from '../model/sums.js';
import {verdictBadge} from '../parts/stats.js';

/** @typedef {import('../model/services.js').Figures} Figures */

/** @type {Record<string, unknown>} */
const SHAPES = {
  database: svg`<ellipse cx="7" cy="3.2" rx="5" ry="2"></ellipse><path d="M2 3.2v7.6c0 2.7 10 2.7 10 0V3.2M2 7c0 2.7 10 2.7 10 0"></path>`,
  queue: svg`<path d="M1 3.5h12v7H1M4 3.5v7M7 3.5v7M10 3.5v7"></path>`,
  server: svg`<circle cx="7" cy="7" r="5.5"></circle><ellipse cx="7" cy="7" rx="2.3" ry="5.5"></ellipse><path d="M1.5 7h11"></path>`,
};

export const BADGES = Object.freeze({cause: 'Cause', affected: 'Affected', silenced: 'Silenced'});

/** Services have none. @param {import('../model/services.js').Type} type */
export const icon = type =>
  type in SHAPES
    ? html`<svg class="icon ${type}" viewBox="0 0 14 14" role="img" aria-label=${TYPES[type]}>${SHAPES[type]}</svg>`
    : '';

/** @param {{name: string, type: import('../model/services.js').Type}} node @param {Record<string, string>} scope */
export const serviceLink = ({name, type}, scope) =>
  html`<a class="name" href=${servicePath(name, scope)}>${icon(type)}${name}</a>`;

/** The cluster that is chosen may not be the group's. @param {Array<{name: string, mesh: string}>} groups @param {{mesh: string}} state */
export const groupLinks = (groups, state) =>
  groups.map(
    ({name, mesh}) =>
      html`<a class="group" href=${pathTo('/group', {name, mesh: state.mesh && mesh})}
        >Consumer group <bdi>${name}</bdi></a
      >`,
  );

/** @param {import('./requests.js').Verdict[] | undefined} verdicts @param {{name: string, mesh?: string}} service */
export const verdictOf = (verdicts, {name, mesh}) =>
  verdicts?.find(each => each.mesh === mesh && localName(each.name, mesh) === localName(name, mesh));

/** @param {import('./requests.js').Verdict | undefined} verdict */
export const stateBadge = verdict =>
  verdict ? html`<span title=${verdict.reason}>${verdictBadge(verdict.state)}</span>` : '';

/**
 * Says that a lesser part of a view is missing, unless the main part reports an error itself.
 * @param {string} title @param {Array<{error: Error | null}>} loaders @param {{error: Error | null}} main
 */
export function partFailure(title, loaders, main) {
  const error = loaders.find(each => each.error)?.error;
  return error && !main.error
    ? html`<p class="notice failure" role="alert"><strong>${title} could not be loaded.</strong> ${error.message}</p>`
    : '';
}

/** @param {string} href '' if there is no trace @param {string} title @param {string} text */
const traceLink = (href, title, text, style = '') =>
  href ? html`<a class=${style} href=${href} title=${title}>${text}</a>` : html`<span class="muted">${text}</span>`;

/** The columns of `figureCells`. @param {string} counted what the first one counts */
export const figureHeads = counted => [`#${counted}`, '#Rate', '#Errors', '#Median', '#p95'];

/** @param {Figures} figures */
export const figureCells = figures => [
  traceLink(exampleOf(figures), 'Open one of these traces', figure(figures.count)),
  rateText(figures.rate ?? 0),
  traceLink(
    hrefOf(figures.failedTrace),
    'Open a failed trace',
    shareText(figures.errorShare ?? 0),
    isFailing(figures) ? 'failing' : '',
  ),
  latencyText(figures, 'p50Nano'),
  traceLink(hrefOf(figures.slowTrace), 'Open a trace near the 95th percentile', latencyText(figures)),
];
