// @ts-check
// All requests go through this module and early-request.js. A request returns data or throws an ApiError that says what to do.
//
// Times (start, end) are epoch nanoseconds in decimal. minDuration and maxDuration are Go durations in
// nanoseconds ("1500000ns").

import {request, takeEarly, traceRequest} from './early-request.js';
import {NO_REGISTRY, readRegistry} from './model/registry.js';
import {warningsOf} from './model/warnings.js';
import {offerSignIn, warn} from './parts/store-warnings.js';

/** @typedef {{start: bigint, end: bigint}} Interval epoch nanoseconds */
/** @typedef {Interval & {mesh?: string}} Scope all meshes unless it names one */
/**
 * @typedef {'sums' | 'spans' | 'rates' | 'nodes' | 'replication' | 'rings' | 'groups' | 'consumers' | 'topics' | 'meshes'
 *   | 'calls' | 'service-map' | 'service' | 'findings' | 'completion' | 'node' | 'flame-graph' | 'verdict' | 'names'
 *   | 'topic' | 'senders' | 'changes' | 'diagram' | 'state'} Route
 */

/** Why a request failed, in words for the reader of the page. */
export class ApiError extends Error {
  /** @param {string} title @param {string} message @param {'missing' | 'rejected' | 'unavailable'} kind unavailable: it may work later */
  constructor(title, message, kind) {
    super(message);
    this.title = title;
    this.kind = kind;
  }
}

/** A direction character would reverse the text after a name, so answers have its code: ⟪202e⟫. @param {string} json */
export const visible = json => json.replace(/\\\\|\\u(202[a-e]|206[6-9])|[\u202a-\u202e\u2066-\u2069]/gi,
    (found, code) => (found === '\\\\' ? found : `⟪${code?.toLowerCase() ?? found.charCodeAt(0).toString(16)}⟫`));

/** Restores direction characters, for requests and files. @param {string} text */
export const original = text => text.replace(/⟪(202[a-e]|206[6-9])⟫/g, (_, code) => String.fromCharCode(parseInt(code, 16)));

/** A list is repeated, and what is empty is left out. @param {object} parameters */
const queryOf = parameters => new URLSearchParams(Object.entries(parameters)
    .flatMap(([key, value]) => [value ?? ''].flat().filter(each => each !== '').map(each => [key, original(String(each))])));

/** @param {string} path @param {AbortSignal} [signal] @param {RequestInit} [options] @returns {Promise<any>} */
export async function ask(path, signal, options) {
  const answer = JSON.parse(visible(await textOf(path, signal, options)) || 'null');
  const warnings = warningsOf(answer, path);
  if (warnings.length > 0 && signal) warn(warnings, signal);
  return answer;
}

/** @param {string} path @param {AbortSignal} [signal] @param {RequestInit} [options] */
export async function textOf(path, signal, options) {
  let response;
  try {
    response = await (takeEarly(path) ?? request(path, {signal, ...options}));
  } catch (error) {
    if (signal?.aborted) throw error;
    if (options?.body instanceof File) throw new ApiError('The file could not be sent', 'It has changed, or the backend does not respond. Open it again.', 'rejected');
    throw new ApiError('The backend does not respond',
        'Start it with ./meshspan up if it is not running. This page retries every few seconds.', 'unavailable');
  }
  const body = await response.text();
  if (response.ok) {
    offerSignIn(null);
    return body;
  }
  const text = visible(body).slice(0, 400);
  // A proxy answers with its own page, or with a redirect to the identity provider.
  const hasEnded = response.type === 'opaqueredirect' || response.status === 401;
  if (hasEnded || (response.status === 403 && !options?.method)) { // a reader whose change is refused is still signed in
    const title = hasEnded ? 'Your session has ended' : 'Access is refused';
    offerSignIn({title, url: response.headers.get('meshspan-sign-in')});
    const isOfProxy = !response.headers.get('www-authenticate')?.includes('meshspan');
    throw new ApiError(title, isOfProxy ? 'Reload the page to sign in again.' : text, 'rejected');
  }
  if (response.status === 404) throw new ApiError('Not found', text, 'missing');
  if (response.status === 503 && response.headers.has('meshspan-warning')) throw new ApiError('A shard is missing', text, 'unavailable');
  if (response.status >= 500) throw new ApiError('The backend failed to respond', text || `HTTP ${response.status}`, 'unavailable');
  throw new ApiError('The backend rejected the request', text || `HTTP ${response.status}`, 'rejected');
}

const MAX_FILE_BYTES = 64 << 20;

/** The file that the reader has opened, and the traces that were found in it. @type {{file: File, ids: Set<string>} | null} */
let opened = null;

/** @param {File | null} file null closes it */
export function openFile(file) { opened = file && {file, ids: new Set()}; }

export const openFileName = () => opened?.file.name ?? '';

/** The backend reads the file for each request, and keeps nothing. @param {string} path @param {AbortSignal} [signal] */
async function fromFile(path, signal) {
  if (!opened) throw new ApiError('The file is no longer open', 'Reloading the page closes it. Open it again.', 'rejected');
  if (opened.file.size > MAX_FILE_BYTES) throw new ApiError('The file is larger than 64 MB', 'Load it with ./meshspan import.', 'rejected');
  const {answer, problems} = await ask(path.replace('/meshspan/', '/meshspan/file/'), signal, {method: 'POST', body: opened.file});
  return {...answer, problems};
}

/** Asks the file if it has this trace, else the store. @param {string} id */
const sourceOf = id => (isInFile(id) ? fromFile : ask);

/**
 * A route that takes the filters of a search.
 * @param {'search' | 'heatmap' | 'differences'} route @param {object} parameters
 * @param {string} file the name of the open file, to ask that and not the store @param {Scope} scope @param {AbortSignal} [signal]
 */
export async function matching(route, parameters, file, scope, signal) {
  const path = `/api/meshspan/${route}?${queryOf({...parameters, ...scope})}`;
  const ids = opened?.ids;
  const answer = await (file ? fromFile : ask)(path, signal);
  // A trace that is in both opens from where it was last listed.
  for (const {traceId} of answer.traces ?? []) ids?.[file ? 'add' : 'delete'](traceId);
  return answer;
}

/** Searches the store. @param {object} parameters @param {Scope} scope @param {AbortSignal} [signal] */
export const search = (parameters, scope, signal) => matching('search', parameters, '', scope, signal);

/** @param {string} id @param {AbortSignal} [signal] */
export async function trace(id, signal) {
  const answer = await sourceOf(id)(traceRequest(id), signal);
  return {...answer, spans: answer.spans.map((/** @type {any} */ span) => expanded(span, answer.sources[span.source]))};
}

/** @param {string} id @param {AbortSignal} [signal] */
export const traceDiagram = (id, signal) => sourceOf(id)(`/api/meshspan/traces/${encodeURIComponent(id)}/diagram`, signal);

/** @type {readonly any[]} */
const NONE = Object.freeze([]);
const UNSET = Object.freeze({code: 'UNSET'});

/** Adds what the compact form leaves out. @param {any} span @param {any} source */
function expanded(span, {name, kind, service, node, family, scope, resource}) {
  const {spanId, parentSpanId, called, follower, startUnixNano, durationNano, status = UNSET, traceState, attributes = NONE, events = NONE, links = NONE,
    linkedFrom = NONE, droppedAttributes, droppedEvents, droppedLinks} = span;
  return {spanId, parentSpanId, name, kind, service, node, family, called, follower, startUnixNano, durationNano, status, traceState,
    attributes, events, links, linkedFrom, droppedAttributes, droppedEvents, droppedLinks, scope, resource};
}

/** @param {string} id */
export const isInFile = id => Boolean(opened?.ids.has(id));

/**
 * A route that takes a time range and a mesh.
 * @param {Route} route @param {object} parameters @param {Scope} scope @param {AbortSignal} [signal]
 */
export const within = (route, parameters, scope, signal) => ask(`/api/meshspan/${route}?${queryOf({...parameters, ...scope})}`, signal);

/** @param {{first: string, second: string, before: string}} traces without the first, the backend chooses one @param {AbortSignal} [signal] */
export async function compare(traces, signal) {
  const answer = await sourceOf(traces.second)(`/api/meshspan/compare?${queryOf(traces)}`, signal);
  if (isInFile(traces.second)) opened?.ids.add(answer.first.traceId);
  return answer;
}

/** The findings of incidents that overlap an interval, each with its incident's severity. @param {Scope} scope @param {AbortSignal} [signal] */
export async function findings(scope, signal) {
  const answer = await within('findings', {}, scope, signal);
  const severities = new Map();
  for (const {incident, severity} of answer.findings) if (severity) severities.set(incident, severity);
  for (const each of answer.findings) each.severity = severities.get(each.incident);
  return answer;
}

/** @param {AbortSignal} [signal] */
export const services = signal => ask('/api/meshspan/services', signal);

/** @param {AbortSignal} [signal] */
export const status = signal => ask('/api/meshspan/status', signal);

/** @type {ReturnType<typeof registry> | null} */
let conventions = null;

/**
 * The registry of conventions. Requested once: it does not change while a backend runs. It only describes data, so that a
 * view works without it: it is empty where it cannot be loaded.
 * @returns {Promise<import('./model/registry.js').Registry>}
 */
export function registry() {
  conventions ??= ask('/api/meshspan/registry').then(readRegistry, error => {
    if (error.kind !== 'missing') conventions = null;
    return NO_REGISTRY;
  });
  return conventions;
}
