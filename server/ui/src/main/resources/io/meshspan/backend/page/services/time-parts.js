// @ts-check
// Where the mean request's time goes: a pair of bars for each part, before and now.
import {html} from 'lit';
import {timeOfDay} from '../charts/frame.js';
import {table} from '../charts/tables.js';
import {pairedParts} from '../model/service-series.js';
import {hrefOf} from '../model/services.js';
import {counted, millis} from '../model/sums.js';
import {duration} from '../model/time.js';

/** @typedef {import('../model/service-series.js').Time} Time */

const MOST_PARTS = 12;
const PERIODS = /** @type {const} */ (['before', 'now']);
const TITLES = Object.freeze({before: 'Before', now: 'Now'});

/** A change stands out from this share of the time before. */
const NOTABLE = 0.2;

/** @param {{meanNano: string} | undefined} part */
const nanosOf = part => Number(part?.meanNano ?? 0);

/**
 * @param {{now?: Time, before?: Time}} time
 * @param {(name: string) => unknown} linkTo a callee
 */
export function timeParts(time, linkTo) {
  const periods = PERIODS.filter(period => time[period]?.requests);
  const parts = pairedParts(time);
  const longest = Math.max(1, ...periods.map(period => nanosOf(time[period])));
  /** @param {Partial<Record<'before' | 'now', {meanNano: string, trace?: string}>>} row */
  const cells = row => {
    const bars = periods.map(period => bar(period, row[period], longest));
    if (periods.length < 2) return [bars];
    const change = nanosOf(row.now) - nanosOf(row.before);
    const isNotable = change > NOTABLE * nanosOf(time.before);
    const text = change === 0 ? '' : `${change < 0 ? '−' : '+'}${duration(Math.abs(change))}`;
    return [bars, isNotable ? html`<strong class="error">${text}</strong>` : html`<span class="muted">${text}</span>`];
  };
  // The whole opens the trace of its largest part.
  const whole = Object.fromEntries(
    periods.map(period => [period, {...time[period]?.parts[0], meanNano: String(nanosOf(time[period]))}]),
  );
  /** @param {typeof parts[number]} part */
  const nameOf = ({type, name}) =>
    type === 'own' ? 'Own time' : html`${type === 'call' ? 'In' : 'On the way to'} ${linkTo(name)}`;
  return html`<ul class="legend">
      ${PERIODS.map(period => legendItem(period, time[period]))}
    </ul>
    <div class="parts">
      ${table(
        'Where the time goes',
        ['Part', 'Mean time', ...(periods.length < 2 ? [] : ['#Change'])],
        [[html`<strong>Whole request</strong>`, ...cells(whole)], ...parts.map(part => [nameOf(part), ...cells(part)])],
        'They are shorter.',
        MOST_PARTS + 1,
      )}
    </div>`;
}

/** @param {'before' | 'now'} period @param {Time | undefined} time */
const legendItem = (period, time) =>
  html`<li>
    <i class=${period}></i>${TITLES[period]}:
    ${time?.requests
      ? `${timeOfDay(millis(time.start))} to ${timeOfDay(millis(time.end))}, ${counted(time.requests, 'request')}`
      : 'no requests'}
  </li>`;

/** @param {'before' | 'now'} period @param {{meanNano: string, trace?: string} | undefined} part @param {number} longest */
function bar(period, part, longest) {
  const content = html`<i class=${period} .style=${`width:calc((100% - 6em) * ${nanosOf(part) / longest})`}></i
    ><span class="unseen">${TITLES[period]}: </span>${part ? duration(nanosOf(part)) : 'none'}`;
  return part?.trace
    ? html`<a class="bar" href=${hrefOf(part.trace)} title="Open a trace with this part">${content}</a>`
    : html`<span class="bar">${content}</span>`;
}
