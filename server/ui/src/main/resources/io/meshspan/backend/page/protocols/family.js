// @ts-check
// What the module of a family exports. Most have only `sources` and `panels`.
import * as api from '../api.js';
import {loaderOf} from './sources.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {Record<string, string>} State the parameters of the URL
 * @typedef {Record<string, import('./sources.js').Loaded>} Data by source
 * @typedef {object} Family
 * @property {(items: any, selection: any) => import('./panel-page.js').Panel[]} panels of one mesh
 * @property {(state: State, scope: import('../api.js').Scope, signal: AbortSignal) => Promise<Data>} load by default
 *   its `sources`, with the TraceQL filter
 * @property {State} [parameters] its own in the URL, with their defaults; protocol-view.js lists them too
 * @property {(finding: Finding) => State} [selectionOf] what to load for the chart of a finding
 * @property {(data: Data) => string | undefined} [forwardsTo] the page that shows this data instead
 * @property {import('lit').CSSResult[]} [styles]
 */

/** @param {string} family @returns {Promise<Family>} */
export async function moduleOf(family) {
  const registry = await api.registry();
  const described = registry.families.get(family);
  const module =
    described?.own || described?.charts
      ? (await import('./declared.js')).declaredView(described, registry)
      : await (family === 'consumer_group'
          ? import('../consumers/lag-panels.js')
          : import(`./${family.replace('_', '-')}.js`));
  return {load: ({filter}, scope, signal) => loaderOf(module.sources, filter)(scope, signal), ...module};
}
