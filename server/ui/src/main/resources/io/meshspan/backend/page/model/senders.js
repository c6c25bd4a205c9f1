// @ts-check
// Who sends spans: what the store has of each service, with what this backend has received and refused.
import {pathTo} from './route.js';
import {byName, epochNanos, groups, millis, sum} from './sums.js';

/**
 * @typedef {Record<string, number>} Counts by reason
 * @typedef {{service: string, spanCount: number, spansPerSecond: number, lastSpanUnixNano?: string}} Stored
 * @typedef {{service: string, spansRefused: Counts, spansPerSecond: number, lastReceivedUnixNano?: string,
 *   lastSpanUnixNano?: string}} Arrivals
 * @typedef {{service: string, node: string, reportedUnixNano: string, spansPending: number, spansLost: Counts}} Exporter
 * @typedef {object} Sender times are epoch milliseconds, 0 if unknown
 * @property {string} service
 * @property {'Sending' | 'Silent' | 'Refused'} state
 * @property {number} lastAt when its last span arrived, or else started
 * @property {number} lastSpan the start of its last span, by its own clock
 * @property {number} rate
 * @property {number} spanCount stored in the last hour
 * @property {Counts} refused
 * @property {Counts} [dropped] only Meshspan's exporter reports this
 * @property {number} [queued]
 */

/** The time whose spans are counted. A sender that was silent for longer is no news. */
export const WINDOW_MILLIS = 3_600_000;

/** Beyond this, the search's default range of 15 minutes is about to miss a span. */
const RECENT_MILLIS = 600_000;

/** A clock that is less ahead needs no notice. */
const AHEAD_MILLIS = 60_000;

/** @param {Counts | undefined} counts */
export const total = counts => sum(Object.values(counts ?? {}), count => count);

/** @param {Counts[]} all @returns {Counts} */
export const merged = all =>
  Object.fromEntries(
    [...groups(all.flatMap(Object.entries), ([reason]) => reason)].map(([reason, some]) => [
      reason,
      sum(some, ([, count]) => count),
    ]),
  );

/**
 * Those with refused or dropped spans first, then those that have gone silent, then by name.
 * @param {Stored[]} stored @param {{arrivals: Arrivals[], exporters: Exporter[], maxSilenceNano: string}} status @param {number} now
 * @returns {Sender[]}
 */
export function senders(stored, {arrivals, exporters, maxSilenceNano}, now) {
  const inStore = new Map(stored.map(each => [each.service, each]));
  const arrived = new Map(arrivals.map(each => [each.service, each]));
  const reports = groups(exporters, each => each.service);
  /** @param {Sender} each */
  const rank = each =>
    total(each.refused) + total(each.dropped) > 0 ? 0 : hasGoneSilent(each, now) ? 1 : each.state === 'Sending' ? 2 : 3;
  return [...new Set([...inStore.keys(), ...arrived.keys()])]
    .map(service =>
      senderOf(service, inStore.get(service), arrived.get(service), reports.get(service), now, millis(maxSilenceNano)),
    )
    .sort((a, b) => rank(a) - rank(b) || byName(a.service, b.service));
}

/**
 * The store also has what arrived before a restart, or at another backend.
 * @param {string} service @param {Stored | undefined} stored @param {Arrivals | undefined} arrivals
 * @param {Exporter[] | undefined} reports @param {number} now @param {number} maxSilence in milliseconds
 * @returns {Sender}
 */
function senderOf(service, stored, arrivals, reports, now, maxSilence) {
  const [inStore, received] = [stored?.lastSpanUnixNano, arrivals?.lastReceivedUnixNano].map(at => millis(at ?? '0'));
  // Spans that are stored with a time after their arrival come from a clock that is ahead.
  const isOwn = received >= inStore || millis(arrivals?.lastSpanUnixNano ?? '0') >= inStore;
  const lastAt = isOwn ? received : Math.min(now, inStore);
  const isSending = now - lastAt <= maxSilence;
  const current = reports?.filter(each => now - millis(each.reportedUnixNano) <= maxSilence);
  return {
    service,
    state: isSending ? 'Sending' : stored || received ? 'Silent' : 'Refused',
    lastAt,
    lastSpan: isOwn ? millis(arrivals?.lastSpanUnixNano ?? '0') : inStore,
    rate: isSending ? Math.max(stored?.spansPerSecond ?? 0, arrivals?.spansPerSecond ?? 0) : 0,
    spanCount: stored?.spanCount ?? 0,
    refused: arrivals?.spansRefused ?? {},
    dropped: reports && merged(reports.map(each => each.spansLost)),
    queued: current?.length ? sum(current, each => each.spansPending) : undefined,
  };
}

/** Whether it is silent, but has sent within the last hour. @param {Sender} sender @param {number} now */
export const hasGoneSilent = ({state, lastAt}, now) => state === 'Silent' && now - lastAt < WINDOW_MILLIS;

/** Whether its spans carry a time far from their arrival: an import, a backlog or a wrong clock. @param {Sender} sender */
export const isOffset = ({lastAt, lastSpan}) => lastAt - lastSpan > RECENT_MILLIS || lastSpan - lastAt > AHEAD_MILLIS;

/** The search for its traces, at the time of its last span. @param {Sender} sender @param {number} now */
export function tracesPath({service, lastSpan}, now) {
  if (lastSpan === 0) return pathTo('/traces', {service, range: '7d'});
  if (lastSpan <= now && now - lastSpan < RECENT_MILLIS) return pathTo('/traces', {service});
  const [from, to] = [Math.max(0, lastSpan - RECENT_MILLIS), lastSpan + AHEAD_MILLIS].map(epochNanos);
  return pathTo('/traces', {service, from: `${from}`, to: `${to}`});
}
