// @ts-check
// The views of the page. To add one, add a line here and its module, which exports `view`: what to render for a URL.
// `readState` gives the parameters of the URL with the time range and the mesh that all views share;
// `Loader` loads, aborts, shows errors and retries; `Shortcuts` adds keys and their help.
import {pathTo} from './model/route.js';

/**
 * @typedef {object} View
 * @property {string} path ends in `:id` where its last segment names what is shown
 * @property {string} title in the navigation and of the document
 * @property {string} [key] the shortcut that opens it
 * @property {string} [needs] the type of things that must exist for the navigation to offer it
 * @property {string} [parent] the path of the view that it is reached from; it is not in the navigation then
 * @property {() => Promise<{view: (url: URL) => import('lit').TemplateResult}>} load imports the module
 */

/** In the order of the navigation. @type {readonly View[]} */
export const VIEWS = Object.freeze([
  {path: '/', title: 'Overview', key: 'o', load: () => import('./overview/overview-view.js')},
  {path: '/incidents', title: 'Incidents', key: 'd', load: () => import('./incidents/incidents-view.js')},
  {path: '/changes', title: 'Changes', load: () => import('./changes/changes-view.js')},
  {path: '/brokers', title: 'Brokers', needs: 'broker', load: () => import('./brokers/brokers-view.js')},
  {path: '/topics', title: 'Topics', needs: 'topic', load: () => import('./topics/topics-view.js')},
  {path: '/consumers', title: 'Consumers', needs: 'group', load: () => import('./consumers/consumers-view.js')},
  {path: '/services', title: 'Services', needs: 'service', key: 's', load: () => import('./services/services-view.js')},
  {path: '/traces', title: 'Traces', key: 'g', load: () => import('./traces/search-view.js')},
  {
    path: '/protocols/:id',
    title: 'Protocols',
    needs: 'protocol',
    key: 'p',
    load: () => import('./protocols/protocol-view.js'),
  },
  {path: '/health', title: 'Ingest', load: () => import('./health/health-view.js')},
  {path: '/incident/:id', title: 'Incident', parent: '/incidents', load: () => import('./incidents/incident-view.js')},
  {path: '/topic', title: 'Topic', parent: '/topics', load: () => import('./topics/topic-view.js')},
  {path: '/group', title: 'Consumer group', parent: '/consumers', load: () => import('./consumers/group-view.js')},
  {path: '/trace/:id', title: 'Trace', parent: '/traces', load: () => import('./traces/trace-view.js')},
  {path: '/service', title: 'Service', parent: '/services', load: () => import('./services/service-view.js')},
  {path: '/node', title: 'Node', parent: '/', load: () => import('./nodes/node-view.js')},
  {path: '/diagram', title: 'Messages', parent: '/protocols/:id', load: () => import('./diagram/diagram-view.js')},
  {path: '/compare', title: 'Compare', parent: '/traces', load: () => import('./traces/compare-view.js')},
]);

/** The path that the navigation leads to. @param {View} view */
export const entryOf = view => pathTo(view.path.replace(':id', ''));

/** @param {string} path @returns {View | undefined} */
export function viewAt(path) {
  const wanted = path === '/index.html' ? '/' : path;
  return VIEWS.find(view => view.path === wanted || view.path === wanted.replace(/[^/]*$/, ':id'));
}
