// @ts-check
// The only module that sends requests. A request returns data or throws an ApiError that says what to do.
//
// Times (start, end) are epoch nanoseconds in decimal. minDuration and maxDuration are Go durations in
// nanoseconds ("1500000ns"). tags is a JSON object of strings, as in Jaeger's API.

import {NO_REGISTRY, readRegistry} from './model/registry.js';

/** @typedef {{start: bigint, end: bigint}} Interval epoch nanoseconds */

/** Why a request failed, in words for the reader of the page. */
export class ApiError extends Error {
  /** @param {string} title @param {string} message @param {'missing' | 'rejected' | 'unavailable'} kind unavailable: it may work later */
  constructor(title, message, kind) {
    super(message);
    this.title = title;
    this.kind = kind;
  }
}

/** @param {string} path @param {AbortSignal} [signal] @returns {Promise<any>} */
async function get(path, signal) {
  let response;
  try {
    response = await fetch(path, {signal, headers: {accept: 'application/json'}});
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new ApiError('The backend does not respond',
        'Start it with ./meshspan up if it is not running. This page retries every few seconds.', 'unavailable');
  }
  if (response.ok) return response.json();
  const text = (await response.text()).slice(0, 400);
  if (response.status === 404) throw new ApiError('Not found', text, 'missing');
  if (response.status >= 500) throw new ApiError('The backend failed to respond', text || `HTTP ${response.status}`, 'unavailable');
  throw new ApiError('The backend rejected the request', text || `HTTP ${response.status}`, 'rejected');
}

const FILTERS = ['service', 'operation', 'tags', 'minDuration', 'maxDuration', 'limit', 'grouped', 'q'];

/** @param {Record<string, string>} filter any of FILTERS @param {Interval} interval @param {AbortSignal} [signal] */
export function search(filter, {start, end}, signal) {
  const query = new URLSearchParams(FILTERS.filter(key => filter[key]).map(key => [key, filter[key]]));
  return get(`/api/meshspan/search?${query}${query.size ? '&' : ''}start=${start}&end=${end}`, signal);
}

/** @param {string} id @param {AbortSignal} [signal] */
export const trace = (id, signal) => get(`/api/meshspan/traces/${encodeURIComponent(id)}?replications=true`, signal);

/**
 * One of the routes behind the overview and the protocols. A parameter with a list is repeated.
 * @param {'sums' | 'spans' | 'rates' | 'nodes' | 'completion'} route @param {object} parameters @param {Interval} interval @param {AbortSignal} [signal]
 */
export function within(route, parameters, {start, end}, signal) {
  const pairs = Object.entries({...parameters, start, end}).flatMap(([key, value]) => [value].flat().map(each => [key, String(each)]));
  return get(`/api/meshspan/${route}?${new URLSearchParams(pairs)}`, signal);
}

/** @param {string} first @param {string} second trace IDs @param {AbortSignal} [signal] */
export const compare = (first, second, signal) => get(`/api/meshspan/compare?${new URLSearchParams({first, second})}`, signal);

/** Calls between processes. @param {Interval} interval @param {AbortSignal} [signal] */
export const calls = ({start, end}, signal) => get(`/api/meshspan/calls?start=${start}&end=${end}`, signal);

/** The findings of incidents that overlap an interval. @param {Interval} interval @param {AbortSignal} [signal] */
export const findings = ({start, end}, signal) => get(`/api/meshspan/findings?start=${start}&end=${end}`, signal);

/** @param {AbortSignal} [signal] */
export const services = signal => get('/api/meshspan/services', signal);

/** @param {AbortSignal} [signal] */
export const status = signal => get('/api/meshspan/status', signal);

/** @type {ReturnType<typeof registry> | null} */
let conventions = null;

/**
 * The registry of conventions. Requested once: it does not change while a backend runs. It only describes data, so that a
 * view works without it: it is empty where it cannot be loaded.
 * @returns {Promise<import('./model/registry.js').Registry>}
 */
export function registry() {
  conventions ??= get('/api/meshspan/registry').then(readRegistry, error => {
    if (error.kind !== 'missing') conventions = null;
    return NO_REGISTRY;
  });
  return conventions;
}
