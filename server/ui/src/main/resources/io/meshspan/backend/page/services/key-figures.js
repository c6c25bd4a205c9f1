// @ts-check
// The key figures of the map and of one service, over the whole time range.
import {unitOf} from '../model/service-series.js';
import {servicePath} from '../model/route.js';
import {hrefOf, isFailing, latencyText, rateText, shareText} from '../model/services.js';
import {figure, millis, sum} from '../model/sums.js';
import {clock} from '../model/time.js';
import {stats} from '../parts/stats.js';
import {verdictOf} from './parts.js';

/** @param {import('../model/service-series.js').Service} service @param {import('../model/services.js').Figures} part */
export const serviceFigures = (service, part) =>
  stats([
    {label: 'Rate', value: rateText(part.rate ?? 0), note: sinceFirst(service, part)},
    {
      label: 'Errors',
      value: shareText(part.errorShare ?? 0),
      href: hrefOf(part.failedTrace),
      tone: isFailing(part) ? 'bad' : '',
    },
    {label: 'Median', value: latencyText(part, 'p50Nano')},
    {label: 'p95', value: latencyText(part), href: hrefOf(part.slowTrace)},
    {label: {request: 'Requests', message: 'Messages', call: 'Calls'}[unitOf(service)], value: figure(part.count)},
  ]);

/**
 * The curve of a service that began during the range starts there, above the mean of the range.
 * @param {import('../model/service-series.js').Service} service @param {import('../model/services.js').Figures} part
 */
function sinceFirst({start, end, series}, {count}) {
  const first = series[0]?.at ?? start;
  const share = (millis(end) - millis(first)) / (millis(end) - millis(start));
  if (!(share < 0.9)) return '';
  return `${rateText((1000 * count) / (millis(end) - millis(first)))} since ${clock(BigInt(first))}`;
}

/**
 * Requests count at the entry points, so that one that passes several services counts once.
 * @param {import('../model/services.js').Graph} graph @param {import('./requests.js').Verdict[] | undefined} verdicts
 */
export function mapFigures({nodes}, verdicts) {
  const services = nodes.filter(node => node.type === 'service');
  const states = services.flatMap(each => verdictOf(verdicts, each)?.state ?? []);
  const inState = (/** @type {string} */ state) => sum(states, each => Number(each === state));
  /** @param {string} label @param {string} state @param {'bad' | 'warn' | ''} tone */
  const unwell = (label, state, tone) => inState(state) > 0 && {label, value: figure(inState(state)), tone};
  const entries = services.filter(each => each.isEntry && each.count > 0);
  const errorShare = sum(entries, each => each.errors) / sum(entries, each => each.count);
  const [slowest] = entries.toSorted((a, b) => Number(b.p95Nano) - Number(a.p95Nano));
  return stats([
    {label: 'Services', value: figure(services.length)},
    states.length > 0 && {label: 'OK now', value: figure(inState('ok')), note: `of ${states.length} watched`},
    unwell('Down', 'down', 'bad'),
    unwell('Degraded', 'degraded', 'warn'),
    unwell('No data', 'no data', ''),
    {label: 'Dependencies', value: figure(nodes.length - services.length)},
    slowest && {label: 'Rate at entry points', value: rateText(sum(entries, each => each.rate))},
    slowest && {
      label: 'Errors at entry points',
      value: shareText(errorShare),
      tone: isFailing({count: 0, errorShare}) ? 'bad' : '',
    },
    slowest && {
      label: 'Slowest entry point, p95',
      value: latencyText(slowest),
      note: slowest.name,
      href: servicePath(slowest.name, {}),
    },
  ]);
}
