// @ts-check
// The only module that sends requests, with early-request.js. A request returns data or throws an ApiError that says what to do.
//
// Times (start, end) are epoch nanoseconds in decimal. minDuration and maxDuration are Go durations in
// nanoseconds ("1500000ns"). tags is a JSON object of strings, as in Jaeger's API.

import {request, takeEarly, traceRequest} from './early-request.js';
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

/** @param {string} path @param {AbortSignal} [signal] @param {RequestInit} [options] @returns {Promise<any>} */
async function get(path, signal, options) {
  let response;
  try {
    response = await (takeEarly(path) ?? request(path, {signal, ...options}));
  } catch (error) {
    if (signal?.aborted) throw error;
    if (options?.body) throw new ApiError('The file could not be sent', 'It has changed, or the backend does not respond. Open it again.', 'rejected');
    throw new ApiError('The backend does not respond',
        'Start it with ./meshspan up if it is not running. This page retries every few seconds.', 'unavailable');
  }
  if (response.ok) return response.json();
  const text = (await response.text()).slice(0, 400);
  if (response.status === 404) throw new ApiError('Not found', text, 'missing');
  if (response.status >= 500) throw new ApiError('The backend failed to respond', text || `HTTP ${response.status}`, 'unavailable');
  throw new ApiError('The backend rejected the request', text || `HTTP ${response.status}`, 'rejected');
}

const MAX_FILE_BYTES = 64 << 20;

/** The file that the reader has opened, and the traces that were found in it. @type {{file: File, ids: Set<string>} | null} */
let opened = null;

/** @param {File | null} file null closes it */
export function openFile(file) { opened = file && {file, ids: new Set()}; }

/** The backend reads the file for each request, and keeps nothing. @param {string} path @param {AbortSignal} [signal] */
async function fromFile(path, signal) {
  if (!opened) throw new ApiError('The file is no longer open', 'Reloading the page closes it. Open it again.', 'rejected');
  if (opened.file.size > MAX_FILE_BYTES) throw new ApiError('The file is larger than 64 MB', 'Load it with ./meshspan import.', 'rejected');
  const {answer, problems} = await get(path.replace('/meshspan/', '/meshspan/file/'), signal, {method: 'POST', body: opened.file});
  return {...answer, problems};
}

/** Asks the file if it has these traces, else the store. @param {string[]} ids */
const sourceOf = (...ids) => (ids.every(id => opened?.ids.has(id)) ? fromFile : get);

const FILTERS = ['service', 'operation', 'tags', 'minDuration', 'maxDuration', 'limit', 'grouped', 'q', 'by'];

/** @param {Record<string, string>} filter any of FILTERS, and `file` to search the open file @param {Interval} interval @param {AbortSignal} [signal] */
export async function search(filter, {start, end}, signal) {
  const query = new URLSearchParams(FILTERS.filter(key => filter[key]).map(key => [key, filter[key]]));
  const path = `/api/meshspan/search?${query}${query.size ? '&' : ''}start=${start}&end=${end}`;
  if (!filter.file) return get(path, signal);
  const ids = opened?.ids;
  const answer = await fromFile(path, signal);
  for (const {traceId} of answer.traces) ids?.add(traceId);
  return answer;
}

/** @param {string} id @param {AbortSignal} [signal] */
export async function trace(id, signal) {
  const answer = await sourceOf(id)(traceRequest(id), signal);
  return {...answer, spans: answer.spans.map((/** @type {any} */ span) => expanded(span, answer.sources[span.source]))};
}

/** @type {readonly any[]} */
const NONE = Object.freeze([]);
const UNSET = Object.freeze({code: 'UNSET'});

/** Adds what the compact form leaves out. @param {any} span @param {any} source */
function expanded(span, {name, kind, service, nodeId, instance, family, scope, resource}) {
  const {spanId, parentSpanId, called, startUnixNano, durationNano, status = UNSET, traceState, attributes = NONE, events = NONE, links = NONE,
    linkedFrom = NONE, droppedAttributes, droppedEvents, droppedLinks} = span;
  return {spanId, parentSpanId, name, kind, service, nodeId, instance, family, called, startUnixNano, durationNano, status, traceState,
    attributes, events, links, linkedFrom, droppedAttributes, droppedEvents, droppedLinks, scope, resource};
}

/** A trace as one line of OTLP JSON, as `meshspan export` writes it. @param {string} id @param {AbortSignal} [signal] */
export const otlpLine = async (id, signal) => `${JSON.stringify((await get(`/api/v3/traces/${encodeURIComponent(id)}?raw=true`, signal)).result)}\n`;

/** @param {string} id */
export const isInFile = id => Boolean(opened?.ids.has(id));

/**
 * One of the routes behind the overview and the protocols. A parameter with a list is repeated.
 * @param {'sums' | 'spans' | 'rates' | 'nodes' | 'completion'} route @param {object} parameters @param {Interval} interval @param {AbortSignal} [signal]
 */
export function within(route, parameters, {start, end}, signal) {
  const pairs = Object.entries({...parameters, start, end}).flatMap(([key, value]) => [value].flat().map(each => [key, String(each)]));
  return get(`/api/meshspan/${route}?${new URLSearchParams(pairs)}`, signal);
}

/** @param {string} first @param {string} second trace IDs @param {AbortSignal} [signal] */
export const compare = (first, second, signal) => sourceOf(first, second)(`/api/meshspan/compare?${new URLSearchParams({first, second})}`, signal);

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
