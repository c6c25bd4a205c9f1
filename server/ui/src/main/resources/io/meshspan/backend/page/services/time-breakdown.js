// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {table} from '../charts/tables.js';
import {base} from '../parts/base.js';
import {Loader} from '../parts/loader.js';
import {pairedParts} from '../model/service-series.js';
import {servicePath} from '../model/route.js';
import {hrefOf} from '../model/services.js';
import {counted, epochNanos} from '../model/sums.js';
import {clock, duration, shortTime} from '../model/time.js';
import {serviceStyles} from './styles.js';

/**
 * @typedef {import('../model/service-series.js').Time} Time
 * @typedef {import('../model/service-series.js').Service} Service
 * @typedef {'before' | 'now'} Period
 * @typedef {ReturnType<typeof import('../model/baseline.js').comparedTimes> & {id: number}} Compared
 */

const MOST_PARTS = 12;
const PERIODS = /** @type {const} */ (['before', 'now']);

/** A change stands out from this share of the time before. */
const NOTABLE = 0.2;

/** @param {{meanNano: string} | undefined} part */
const nanosOf = part => Number(part?.meanNano ?? 0);

/** Where the mean request's time goes: during an incident and in its baseline, or else in the halves of the range. */
class TimeBreakdown extends LitElement {
  static properties = {service: {}, operation: {}, compared: {}, scope: {}};
  static styles = [
    base,
    panels,
    serviceStyles,
    css`
      :host {
        display: grid;
        gap: var(--s2);
        grid-template-columns: minmax(0, 1fr);
      }
      .before {
        --mark: var(--shade-4);
      }
      .now {
        --mark: var(--series);
      }
      td {
        vertical-align: middle;
        padding-block: 0;
      }
      td:nth-child(2) {
        width: 60%;
        min-width: 130px;
      }
      td .bar {
        display: flex;
        align-items: center;
        gap: 6px;
        height: 24px;
        color: var(--ink);
        font-size: var(--small);
        white-space: nowrap;
      }
      .bar i {
        flex: none;
        min-width: 2px;
        height: 14px;
        border-radius: 2px;
        background: var(--mark);
      }
      .bar:first-child:not(:last-child) {
        padding-top: 7px;
      }
      .bar + .bar {
        padding-bottom: 7px;
      }
      @media (max-width: 640px) {
        [role='group'] td:first-child {
          min-width: 8em;
          white-space: normal;
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {Service} */
    this.service = /** @type {any} */ (null);
    /** @type {string | undefined} */
    this.operation = undefined;
    /** @type {Compared | undefined} */
    this.compared = undefined;
    /** @type {Record<string, string>} */
    this.scope = {};
    this.key = '';
    this.during = new Loader(this, signal => this.load(signal));
  }

  willUpdate() {
    const key = this.compared ? JSON.stringify([this.service.name, this.compared]) : '';
    if (key === this.key) return;
    this.key = key;
    if (key) this.during.restart();
    else this.during.clear();
  }

  /** The baseline may be older than the view's time range. @param {AbortSignal} signal @returns {Promise<Service | null>} */
  async load(signal) {
    const {start, baselineEnd, before, end} = /** @type {Compared} */ (this.compared);
    const {name, mesh} = this.service;
    const parameters = {name, before: epochNanos(before), baselineEnd: epochNanos(baselineEnd)};
    const within = {start: epochNanos(start), end: epochNanos(end), mesh: this.scope.mesh && mesh};
    try {
      return await api.within('service', parameters, within, signal);
    } catch (error) {
      if (error instanceof api.ApiError && error.kind === 'missing') return null;
      throw error;
    }
  }

  render() {
    if (!this.compared) return this.content(this.service, {before: 'Earlier', now: 'Later'});
    const titles = {before: 'Baseline', now: `Incident ${this.compared.id}`};
    return this.during.render('Loading the baseline', service => this.content(service, titles));
  }

  /** @param {Service | null} service @param {Record<Period, string>} titles */
  content(service, titles) {
    const part =
      this.operation === undefined ? service : service?.operations.find(each => each.name === this.operation);
    const time = part?.time ?? {};
    const periods = PERIODS.filter(period => time[period]?.requests);
    const longest = Math.max(1, ...periods.map(period => nanosOf(time[period])));
    /** @param {Partial<Record<Period, {meanNano: string, trace?: string}>>} row */
    const cells = row => [
      periods.map(period => bar(period, titles[period], row[period], longest)),
      ...(periods.length < 2
        ? []
        : [change(nanosOf(row.now) - nanosOf(row.before), nanosOf(time.before), Boolean(this.compared))]),
    ];
    // The whole opens the trace of its largest part.
    const whole = Object.fromEntries(
      periods.map(period => [period, {...time[period]?.parts[0], meanNano: String(nanosOf(time[period]))}]),
    );
    const rows = pairedParts(time)
      .filter(each => nanosOf(each.before) + nanosOf(each.now) > 0)
      .map(each => [this.nameOf(each), ...cells(each)]);
    return html`<ul class="legend">
        ${PERIODS.map(period => legendItem(period, titles[period], time[period]))}
      </ul>
      ${table(
        'Time per request',
        ['Part', 'Mean time', ...(periods.length < 2 ? [] : ['#Change'])],
        rows.length > 1 ? [[html`<strong>Whole request</strong>`, ...cells(whole)], ...rows] : rows,
        'They are shorter.',
        MOST_PARTS + 1,
      )}`;
  }

  /** @param {{type: string, name: string}} part */
  nameOf({type, name}) {
    if (type === 'own') return 'Self time';
    return html`${type === 'call' ? 'In' : 'In transit to'} <a href=${servicePath(name, this.scope)}>${name}</a>`;
  }
}

/** @param {number} nanos @param {number} before the whole request's time @param {boolean} isOfIncident */
function change(nanos, before, isOfIncident) {
  const text = nanos === 0 ? '' : `${nanos < 0 ? '−' : '+'}${duration(Math.abs(nanos))}`;
  return nanos > NOTABLE * before
    ? html`<strong class=${isOfIncident ? 'error' : ''}>${text}</strong>`
    : html`<span class="muted">${text}</span>`;
}

/** @param {Period} period @param {string} title @param {Time | undefined} time */
const legendItem = (period, title, time) =>
  html`<li>
    <i class=${period}></i>${title}:
    ${time?.requests
      ? `${shortTime(BigInt(time.start))} to ${clock(BigInt(time.end))}, ${counted(time.requests, 'request')}`
      : 'no requests'}
  </li>`;

/** @param {Period} period @param {string} title @param {{meanNano: string, trace?: string} | undefined} part @param {number} longest */
function bar(period, title, part, longest) {
  const content = html`<i class=${period} .style=${`width:calc((100% - 6em) * ${nanosOf(part) / longest})`}></i
    ><span class="unseen">${title}: </span>${part ? duration(nanosOf(part)) : 'none'}`;
  return part?.trace
    ? html`<a class="bar" href=${hrefOf(part.trace)} title="Open a trace with this part">${content}</a>`
    : html`<span class="bar">${content}</span>`;
}

customElements.define('time-breakdown', TimeBreakdown);
