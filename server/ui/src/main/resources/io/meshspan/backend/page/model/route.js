// @ts-check
// The URL is the state of a view: what a reader can share is read from it and written to it.
import {BASE} from '../early-request.js';
import {fromJaeger} from './jaeger-links.js';
import {TIME_DEFAULTS} from './time-range.js';
import {fromIso} from './typed-time.js';

/** @typedef {Record<string, string>} Parameters */

/**
 * The parameters of a view, the time range and the mesh included. The values of a repeated one are joined, so that none is lost.
 * @template {Parameters} T
 * @param {URL} url @param {T} defaults the values of parameters that are not in the URL
 * @returns {T & import('./time-range.js').TimeRange & {mesh: string}}
 */
export function readState(url, defaults) {
  const all = {...defaults, ...TIME_DEFAULTS, mesh: ''};
  /** @param {string} key */
  const read = key => [...new Set(url.searchParams.getAll(key))].filter(Boolean).join(key === 'tags' ? ' ' : ', ');
  return /** @type {any} */ (Object.fromEntries(Object.entries(all).map(([key, value]) => [key, read(key) || value])));
}

/** A link to a view in a state, with the base path; defaults are left out. @param {string} path @param {Parameters} [state] @param {Parameters} [defaults] */
export function pathTo(path, state = {}, defaults = {}) {
  /** @type {Parameters} */
  const all = {...defaults, ...TIME_DEFAULTS};
  const query = new URLSearchParams(Object.entries(state).filter(([key, value]) => value !== '' && value !== all[key]));
  return BASE + (query.size > 0 ? `${path}?${query}` : path);
}

/** The URL of a link as the views know it: without the base path. @param {string} link */
export function withoutBase(link) {
  const url = new URL(link, location.href);
  if (`${url.pathname}/`.startsWith(`${BASE}/`)) url.pathname = url.pathname.slice(BASE.length);
  return url;
}

/** @param {string} id @param {Parameters} [state] @param {Parameters} [defaults] */
export const tracePath = (id, state = {}, defaults = {}) => pathTo(`/trace/${encodeURIComponent(id)}`, state, defaults);

/** The last segment of a path, decoded. @param {URL} url */
export function lastSegment({pathname}) {
  const text = pathname.slice(pathname.lastIndexOf('/') + 1);
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a stray % in a link typed by hand
  }
}

/** Corrects a URL. Addresses of Jaeger UI lead to the same traces, and ISO times become epoch nanoseconds. @param {URL} url */
export function normalize(url) {
  if (url.pathname !== '/trace/') url.pathname = url.pathname.replace(/\/+$/, '');
  fromJaeger(url);
  if (url.pathname === '/protocols/consumer_group') url.pathname = '/consumers'; // the page of that family
  if (url.pathname === '/protocols') url.pathname = '/protocols/';
  if (url.pathname === '/incident') url.pathname = '/incidents';
  for (const name of ['from', 'to']) {
    const time = url.searchParams.get(name) ?? '';
    if (fromIso(time) !== time) url.searchParams.set(name, fromIso(time));
  }
  return url;
}

/** The name is a parameter, since it may have any character. @param {string} name @param {Record<string, string>} scope */
export const servicePath = (name, scope) => pathTo('/service', {name, ...scope});
