// @ts-check
// The requests of the pages of incidents: findings with their silences, and the reader's actions.
import {ask, findings, original, registry} from '../api.js';
import {incidents} from '../model/incidents.js';

/**
 * @typedef {object} Silence an empty kind, subject or mesh matches all
 * @property {string} id
 * @property {string} kind
 * @property {string} subject
 * @property {string} mesh
 * @property {string} until in RFC 3339
 * @property {string} comment
 * @property {string} createdBy empty without single sign-on
 */

/** @param {string} route @param {object} body */
const post = (route, body) =>
  ask(`/api/meshspan/${route}`, undefined, {
    method: 'POST',
    headers: {'content-type': 'application/json'},
    body: original(JSON.stringify(body)),
  });

/** @typedef {Awaited<ReturnType<typeof loadIncidents>>} Loaded */

/** @param {import('../api.js').Scope} scope @param {AbortSignal} signal */
export async function loadIncidents(scope, signal) {
  const [answer, {silences}, conventions] = await Promise.all([
    findings(scope, signal),
    ask('/api/meshspan/silences', signal),
    registry(),
  ]);
  // The registry lacks the kinds that the operator declares.
  const kinds = [...answer.findings.map((/** @type {any} */ each) => [each.kind, each]), ...conventions.findings];
  return {
    all: incidents(answer.findings),
    /** @type {import('./coverage.js').Coverage} */
    coverage: answer,
    /** @type {Silence[]} */
    silences,
    registry: conventions,
    /** Titles by kind. @type {Map<string, string>} */
    kinds: new Map(
      [...new Map(kinds.map(([kind, {title}]) => [kind, title ?? kind]))].sort(([, a], [, b]) => a.localeCompare(b)),
    ),
  };
}

/** @param {Record<string, string>} fields kind, subject, mesh, for and comment @returns {Promise<Silence>} */
export const addSilence = fields => post('silences', fields);

/** @param {string} id */
export const removeSilence = id =>
  ask(`/api/meshspan/silences/${encodeURIComponent(id)}`, undefined, {method: 'DELETE'});

/** @param {string} mesh @param {string} node */
export const forget = (mesh, node) => post('forget', {mesh, node});
