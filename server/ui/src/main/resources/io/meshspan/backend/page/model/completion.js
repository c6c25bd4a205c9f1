// @ts-check
// What can follow the part of a TraceQL query before the cursor.
import {pathTo, tracePath} from './route.js';

const VALUE = /([\w.:/-]+)\s*(?:=~|!~|!=|=)\s*("(?:[^"\\]|\\.)*|[\w.-]*)$/;
const NAME = /(?:^|[{(]|&&|\|\|)\s*([\w.:/-]*)$/;
const MOST_OPTIONS = 10;

/**
 * @param {string} typed
 * @returns {{name: string, start: string} | null} the name whose value has this start; '' where a name starts
 */
export function contextOf(typed) {
  const [value, name] = [VALUE.exec(typed), NAME.exec(typed)];
  if (value) return {name: value[1], start: value[2]};
  return name && typed ? {name: '', start: name[1]} : null;
}

/** Those that begin with the start come first. @param {string[]} options @param {string} start */
export function matching(options, start) {
  const part = start.replace(/^"/, '').toLowerCase();
  const place = (/** @type {string} */ option) => option.toLowerCase().indexOf(part);
  return options
    .filter(option => place(option) >= 0)
    .sort((a, b) => Number(place(a) > 1) - Number(place(b) > 1))
    .slice(0, MOST_OPTIONS);
}

/** @param {string} typed @param {string} option */
export function completed(typed, option) {
  const context = contextOf(typed);
  const before = typed.slice(0, typed.length - (context?.start.length ?? 0));
  return `${before.includes('{') ? '' : '{ '}${before}${option}${context?.name ? ' ' : ' = '}`;
}

/** A trace ID, or the W3C header that has one and the ID of a span. */
const TRACE_ID =
  /^(?:(?:traceparent["']?\s*[:=]\s*["']?)?[\da-f]{2}-([\da-f]{32})-([\da-f]{16})-[\da-f]{2}["']?|[\da-f]{16,32})$/i;

/** @param {string} text */
export const isTraceId = text => TRACE_ID.test(text);

/** @param {string} text */
function pathOfTrace(text) {
  const [, id = text, span = ''] = TRACE_ID.exec(text) ?? [];
  return tracePath(id, {span: span.toLowerCase()});
}

/**
 * Where a line leads: a trace ID to its trace, all else to a search.
 * @param {string} text
 * @param {import('./time-range.js').TimeRange & {mesh?: string, by?: string, file?: string, sort?: string}} state
 * @param {Record<string, string>} [kept] further parameters of the search
 */
export const pathOfQuery = (text, {range, from, to, live, mesh = '', by = '', file = '', sort = ''}, kept = {}) =>
  isTraceId(text)
    ? pathOfTrace(text)
    : pathTo('/traces', {...kept, q: text, range, from, to, live, mesh, by, file, sort}, {sort: 'newest'});
