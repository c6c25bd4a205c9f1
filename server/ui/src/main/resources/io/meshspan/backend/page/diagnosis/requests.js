// @ts-check
// The requests that only the diagnosis view makes: silences, and forgetting a node.
import {ask, original} from '../api.js';

/**
 * @typedef {object} Silence an empty kind, subject or mesh matches all
 * @property {string} id
 * @property {string} kind
 * @property {string} subject
 * @property {string} mesh
 * @property {string} until in RFC 3339
 * @property {string} comment
 */

/** @param {string} route @param {object} body */
const post = (route, body) =>
  ask(`/api/meshspan/${route}`, undefined, {
    method: 'POST',
    headers: {'content-type': 'application/json'},
    body: original(JSON.stringify(body)),
  });

/** @param {AbortSignal} [signal] @returns {Promise<Silence[]>} */
export const silences = async signal => (await ask('/api/meshspan/silences', signal)).silences;

/** @param {Record<string, string>} fields kind, subject, mesh, for and comment @returns {Promise<Silence>} */
export const addSilence = fields => post('silences', fields);

/** @param {string} id */
export const removeSilence = id =>
  ask(`/api/meshspan/silences/${encodeURIComponent(id)}`, undefined, {method: 'DELETE'});

/** @param {string} mesh @param {string} node */
export const forget = (mesh, node) => post('forget', {mesh, node});
