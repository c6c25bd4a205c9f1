// @ts-check
// What the overview shows of services: their map, and the figures of their rows.
import {html} from 'lit';
import {pathTo, servicePath} from '../model/route.js';
import {strengthOf} from '../model/service-findings.js';
import {drawable, isFailing, latencyText, scopeOf, shareText} from '../model/services.js';
import {byName, figure} from '../model/sums.js';
import {isFixed} from '../model/time-range.js';
import {loadMarkedMap} from '../services/marked-map.js';
import {storedScope} from '../services/requests.js';
import '../services/service-map.js';

/** A larger map would fill several screens. The Services page has all of it. */
const MOST_BOXES = 30;

/** A trend has 60 steps, so each lasts at most a minute then. */
const SHORT_RANGE_NANOS = 3_600_000_000_000n;

/**
 * @param {import('../model/services.js').Scope} state
 * @param {string[]} members of clusters, which have a map of their own @param {AbortSignal} signal
 */
export async function loadServices(state, members, signal) {
  const within = await storedScope(state, signal);
  const {graph, marks} = await loadMarkedMap(within, signal, {isPast: isFixed(state), trends: true});
  const linked = scopeOf(state);
  const strength = (/** @type {string} */ name) => strengthOf(marks.get(name));
  const services = graph.nodes.filter(
    ({type, count, name}) => type === 'service' && (count > 0 || marks.has(name)) && !members.includes(name),
  );
  const drawn = drawable(graph, strength, MOST_BOXES);
  const queues = graph.nodes.filter(({type}) => type === 'queue').map(({name}) => name);
  return {
    services,
    linked,
    // Exporters may still hold much of a short last step.
    steps: !isFixed(state) && within.end - within.start <= SHORT_RANGE_NANOS ? -1 : undefined,
    rows: services
      .toSorted((a, b) => strength(b.name) - strength(a.name) || byName(a.name, b.name))
      .map(each => rowOf(each, marks.get(each.name))),
    hasCalls: graph.edges.some(({from, to}) => !queues.includes(from) && !queues.includes(to)),
    panel: html`<section class="panel">
      <h2>
        <a href=${pathTo('/services', linked)}>Service map</a>
        <span class="muted small"
          >${drawn.nodes.length < graph.nodes.length
            ? `${drawn.nodes.length} of ${graph.nodes.length} shown; `
            : ''}rate,
          errors and p95 of the time range</span
        >
      </h2>
      <service-map
        .graph=${drawn}
        .marks=${marks}
        .pathOf=${(/** @type {string} */ name) => servicePath(name, linked)}
      ></service-map>
    </section>`,
  };
}

/**
 * A service over a whole time range. Without an incident it has no state, since it may not have been monitored.
 * @param {import('../model/services.js').Node} service @param {import('../model/service-findings.js').Mark} [mark]
 * @returns {import('./verdict-panel.js').Item}
 */
const rowOf = (service, mark) => ({
  name: service.name,
  mesh: service.mesh ?? '',
  type: 'service',
  state: mark?.role ?? '',
  reason: mark?.finding.title ?? '',
  expected: Boolean(mark),
  incidents: mark ? [mark.finding.incident] : [],
  figures: [
    {name: 'request_rate', label: 'Requests/s', text: figure(service.rate?.toPrecision(2)), abnormal: false},
    {name: 'error_share', label: 'Errors', text: shareText(service.errorShare ?? 0), abnormal: isFailing(service)},
    {name: 'p95', label: 'p95', text: latencyText(service), abnormal: false},
  ],
});
