// @ts-check
// A link to a trace requests it while the other modules still load. This one imports nothing, so that it runs first.

/** The backend's --base-path, such as `/tracing`; usually empty. */
export const BASE = new URL('.', import.meta.url).pathname.replace(/(\/lib\/\w+)?\/page\/$/, '');

/** @param {string} id */
export const traceRequest = id => `/api/meshspan/traces/${encodeURIComponent(id)}?replications=true&compact=true`;

/** @param {string} path @param {RequestInit} [options] */
export const request = (path, options) =>
  fetch(BASE + path, {redirect: 'manual', ...options, headers: {accept: 'application/json', ...options?.headers}});

const id = /^\/trace\/([\da-f]{1,32})$/i.exec(location.pathname.slice(BASE.length))?.[1];
let early = id ? {path: traceRequest(id), response: request(traceRequest(id))} : null;
early?.response.catch(() => {}); // reported when it is taken

/** The early response, if it is for this path. It is given once. @param {string} path */
export function takeEarly(path) {
  if (early?.path !== path) return undefined;
  const {response} = early;
  early = null;
  return response;
}
