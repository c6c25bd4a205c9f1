// @ts-check
// The incidents of a heatmap's range, each a bar on its time axis that links to the incident.
import {html, css} from 'lit';
import {EDGE} from '../draw/heatmap.js';
import {incidentPath, lastedOf, period, stateOf, titleOf} from '../model/incidents.js';
import {pathTo} from '../model/route.js';

/** @typedef {import('../model/incidents.js').Incident} Incident */

/** More lanes would push the heatmap out of the first screen. */
const MOST_LANES = 4;

const SEVERITIES = ['critical', 'warning', 'info'];

export const stripStyles = css`
  .strip {
    margin-left: ${EDGE.left}px;
    font-size: var(--small);
  }
  .strip a {
    display: block;
    min-height: 24px;
    color: var(--ink);
    text-decoration: none;
  }
  .strip a:hover {
    background: var(--hover);
  }
  .strip .title {
    flex: 0 0 auto;
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .strip .lane {
    display: flex;
  }
  .strip .bars {
    display: grid;
  }
  .strip .bar {
    grid-area: 1 / 1;
    height: 5px;
    border-radius: 3px;
    background: var(--field-line);
  }
  .strip .critical {
    background: var(--error);
  }
  .strip .warning {
    background: var(--notice-line);
  }
`;

/** Open incidents, and then the most severe and longest ones, have a lane each, and the others share one. @param {Incident[]} all @param {import('../api.js').Interval} axis */
export function incidentStrip(all, axis) {
  if (all.length === 0) return '';
  const severity = (/** @type {Bar} */ bar) => SEVERITIES.indexOf(bar.incident.cause.severity);
  const isUrgent = (/** @type {Bar} */ {incident}) => incident.isOpen && incident.cause.severity !== 'info';
  const bars = all
    .map(incident => barOf(incident, axis))
    .sort((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)) || severity(a) - severity(b) || b.width - a.width);
  const own = bars.splice(0, bars.length > MOST_LANES + 1 ? MOST_LANES : bars.length).sort((a, b) => a.left - b.left);
  return html`<ul class="strip" aria-label="Incidents">
    ${own.map(bar => {
      const {cause} = bar.incident;
      const title = html`<bdi>${titleOf(cause)}</bdi> <span class="muted">${stateOf(bar.incident)}</span>`;
      return lane(incidentPath(cause.incident), title, period(lastedOf(cause), Date.now()), [bar]);
    })}
    ${bars.length > 0
      ? lane(
          pathTo('/incidents'),
          `${bars.length} more`,
          bars.map(bar => titleOf(bar.incident.cause)).join('\n'),
          bars.reverse(),
        )
      : ''}
  </ul>`;
}

/** @typedef {ReturnType<typeof barOf>} Bar */

/** In percent of the axis. @param {Incident} incident @param {import('../api.js').Interval} axis */
function barOf(incident, {start, end}) {
  const {incidentSince, incidentUntil} = incident.cause;
  /** @param {string} time */
  const percent = time =>
    Math.min(100, Math.max(0, (100 * (Date.parse(time) * 1e6 - Number(start))) / Number(end - start)));
  const left = Math.min(99, percent(incidentSince));
  return {incident, left, width: Math.max(1, (incidentUntil ? percent(incidentUntil) : 100) - left)};
}

/** The title starts above the first bar, or as near as it fits. @param {string} href @param {unknown} title @param {string} tip @param {Bar[]} bars */
const lane = (href, title, tip, bars) =>
  html`<li>
    <a href=${href} title=${tip}>
      <span class="lane">
        <span .style=${`flex:0 1 ${Math.min(...bars.map(bar => bar.left))}%`}></span>
        <span class="title">${title}</span>
      </span>
      <span class="bars">
        ${bars.map(
          ({incident, left, width}) =>
            html`<span class="bar ${incident.cause.severity}" .style=${`margin-left:${left}%;width:${width}%`}></span>`,
        )}
      </span>
    </a>
  </li>`;
