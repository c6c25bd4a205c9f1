// @ts-check
// Whether each cluster and service is OK now, with the figures that its operators check first. In the past, the services' figures.
import {html} from 'lit';
import {incidentPath} from '../model/incidents.js';
import {localName} from '../model/meshes.js';
import {pathTo, servicePath} from '../model/route.js';
import {counted} from '../model/sums.js';
import {stats, verdictBadge} from '../parts/stats.js';
import {trend} from './trend.js';

/**
 * @typedef {{name: string, label: string, text: string, abnormal: boolean}} Figure
 * @typedef {{name: string, mesh: string, type: string, state: string, reason: string, expected: boolean, incidents: number[], figures: Figure[]}} Item
 * @typedef {{state: string, reason: string, clusters: Item[], services: Item[], serviceCount: number}} Verdict worst first
 * @typedef {Awaited<ReturnType<typeof import('./services.js').loadServices>>} Services
 */

/** All that are not OK are shown, and enough others to reach this number. */
const FEW_SERVICES = 4;
const MOST_SERVICES = 12;

/** The trend that goes with a figure. @type {Readonly<Record<string, string>>} */
const TRENDS = Object.freeze({request_rate: 'rate', error_share: 'errorShare', p95: 'p95Millis'});

/** The page of a cluster, by its type. @type {Readonly<Record<string, string>>} */
const PAGES = Object.freeze({brokers: '/brokers', ring: '/protocols/replication', raft: '/protocols/raft'});

/** Other nodes have a page if they have a coordinator. @param {Item} cluster */
const pageOf = ({type, figures}) =>
  PAGES[type] ?? (figures.some(({name}) => name === 'leader' || name === 'coordinator') ? '/protocols/mesh' : '/');

/** @param {Item} item */
function reasonOf({reason, mesh, incidents}) {
  const text = reason.replaceAll(`@${mesh}`, '');
  return incidents.length > 0 ? html`<a href=${incidentPath(incidents[0])}>${text}</a>` : text;
}

/** @param {Verdict} verdict @param {Services} [map] */
export const verdictPanel = ({state, reason, clusters, services, serviceCount}, map) =>
  html`<section class="verdict" aria-label="Now">
    ${clusters.length + services.length === 0 ? html`<p class="panel">${verdictBadge(state)} ${reason}</p>` : ''}
    ${clusters.map(clusterCard)} ${services.length > 0 ? serviceCard('Services now', services, serviceCount, map) : ''}
  </section>`;

/** @param {Services} map */
export const pastPanel = map =>
  map.rows.length === 0
    ? ''
    : html`<section class="verdict">
        ${serviceCard('Services in this time range', map.rows, map.rows.length, map)}
      </section>`;

/** @param {Item} cluster */
const clusterCard = cluster =>
  html`<div class="panel card">
    <h2>
      ${verdictBadge(cluster.state)}
      <a href=${pathTo(pageOf(cluster), {mesh: cluster.mesh})}><bdi>${cluster.name}</bdi></a>
      <span class="reason">${reasonOf(cluster)}</span>
    </h2>
    ${stats(cluster.figures.map(({label, text, abnormal}) => ({label, value: text, tone: abnormal ? 'bad' : ''})))}
  </div>`;

/** @param {Item} service @param {Services} [map] */
const trendsOf = ({name, mesh}, map) =>
  map?.services.find(each => each.mesh === mesh && localName(each.name, mesh) === localName(name, mesh))?.trend;

/** @param {string} label @param {Item[]} services @param {number} total @param {Services} [map] */
function serviceCard(label, services, total, map) {
  const troubled = services.filter(each => each.expected && each.state !== 'ok').length;
  const shown = services.slice(0, Math.min(MOST_SERVICES, Math.max(FEW_SERVICES, troubled)));
  const columns = new Map(shown.flatMap(each => each.figures).map(({name, label}) => [name, label]));
  const okCount = services.slice(shown.length).filter(each => each.state === 'ok').length;
  return html`<div class="panel card">
    <div class="scrolling" tabindex="0" role="group" aria-label=${label}>
      <table>
        <thead>
          <tr>
            <th>${label}</th>
            ${[...columns.values()].map(label => html`<th class="number">${label}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${shown.map(
            service =>
              html`<tr>
                <td>
                  ${service.state && verdictBadge(service.state)}
                  <a href=${servicePath(service.name, {...map?.linked, mesh: service.mesh})}
                    ><bdi>${service.name}</bdi></a
                  >
                  <span class="reason">${reasonOf(service)}</span>
                </td>
                ${[...columns.keys()].map(name => {
                  const {text = '–', abnormal} = service.figures.find(each => each.name === name) ?? {};
                  return trend(trendsOf(service, map)?.[TRENDS[name]]?.slice(0, map?.steps) ?? [], text, abnormal);
                })}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    ${total > shown.length
      ? html`<p class="small">
          <a href=${pathTo('/services', map?.linked)}>${counted(total - shown.length, 'more service')}</a>${okCount > 0
            ? `, ${okCount} of them OK`
            : ''}
        </p>`
      : ''}
  </div>`;
}
