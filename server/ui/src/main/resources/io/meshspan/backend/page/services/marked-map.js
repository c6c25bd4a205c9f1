// @ts-check
// Loads the service map, with the findings that its boxes are marked with.
import * as api from '../api.js';
import {concernedInCluster, withClusters} from '../model/cluster-services.js';
import {isHint} from '../model/incidents.js';
import {concerned, marksOf} from '../model/service-findings.js';
import {graphOfNodes} from '../model/services.js';
import {clustersWithin, processesFor} from './requests.js';

/**
 * @param {api.Scope} within @param {AbortSignal} signal
 * @param {object} options
 * @param {boolean} options.isPast whether resolved findings of the range count too
 * @param {boolean} [options.showsNodes] @param {boolean} [options.trends]
 */
export async function loadMarkedMap(within, signal, {isPast, showsNodes, trends}) {
  const [answer, {findings}, clusters, registry] = await Promise.all([
    api.within(showsNodes ? 'calls' : 'service-map', {trends}, within, signal),
    api.findings(within, signal),
    showsNodes ? [] : clustersWithin(within, signal),
    api.registry(),
  ]);
  /** @type {import('../model/services.js').Graph} */
  const graph = showsNodes ? graphOfNodes(answer) : withClusters(answer, clusters);
  const marked = /** @type {import('../model/incidents.js').Finding[]} */ (findings).filter(
    each => !isHint(each) && (isPast ? overlaps(each, within) : each.until === null),
  );
  const processes = await processesFor(marked, within, signal);
  const inCluster = (/** @type {typeof marked[0]} */ finding) =>
    concernedInCluster(finding, graph.nodes, clusters, registry);
  const marks = marksOf(
    marked,
    finding => [...concerned(finding, graph.nodes, processes), ...inCluster(finding).subjects],
    finding => inCluster(finding).affected,
  );
  return {graph, marks};
}

/** @param {import('../model/incidents.js').Finding} finding @param {api.Interval} time */
const overlaps = ({since, until}, {start, end}) =>
  Date.parse(since) * 1e6 <= Number(end) && (until === null || Date.parse(until) * 1e6 >= Number(start));
