// @ts-check
// The charts of a service or dependency.
import {html} from 'lit';
import {curves} from '../charts/curves.js';
import {MEASURES, pointsOf} from '../model/service-series.js';
import {isFailing, latencyText, rateText, shareText} from '../model/services.js';

/**
 * @typedef {import('../model/service-series.js').Service} Service
 * @typedef {import('../model/service-series.js').Operation} Operation
 * @typedef {import('../model/service-series.js').Measure} Measure
 * @typedef {import('../charts/frame.js').Frame} Frame
 */

/**
 * A curve for each measure, in the format of the first.
 * @param {string} title
 * @param {Measure[]} measures
 * @param {{service: Service, part: Operation}} of the service itself, or one of its operations
 * @param {Frame} frame
 */
export const chartOf = (title, measures, {service, part}, frame) =>
  curves(
    title,
    measures.flatMap(measure => pointsOf(measure, part.series, measure, service)),
    frame,
    {format: MEASURES[measures[0]].format},
  );

/** Rate, errors and latency, each with its figure for the whole time. @param {Service} service @param {Operation} part @param {Frame} frame */
export function signals(service, part, frame) {
  /** @param {string} title @param {unknown} figure @param {Measure[]} measures @param {Partial<Frame>} [look] */
  const panel = (title, figure, measures, look) =>
    html`<section class="panel">
      <h2>${title} <span class="figure">${figure}</span></h2>
      ${chartOf(title, measures, {service, part}, {...frame, ...look})}
    </section>`;
  const share = html`<span class=${isFailing(part) ? 'error' : ''}>${shareText(part.errorShare ?? 0)}</span>`;
  return html`<div class="thirds">
    ${panel('Rate', rateText(part.rate ?? 0), ['rate'])}
    ${panel('Errors', share, ['errors'], part.errors ? {colour: 'error'} : {})}
    ${panel('Latency', html`${latencyText(part)} <small class="muted">p95</small>`, ['p95', 'median'])}
  </div>`;
}

/** A curve for each operation. @param {Service} service @param {Operation[]} operations @param {Measure} measure @param {Frame} frame */
export const operationChart = (service, operations, measure, frame) =>
  curves(
    'Operations',
    operations.flatMap(({name, series}) => pointsOf(name, series, measure, service)),
    frame,
    {format: MEASURES[measure].format},
  );
