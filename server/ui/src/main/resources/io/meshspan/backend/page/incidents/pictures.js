// @ts-check
// Which chart shows a finding: a panel of its family's view, or one that compares its nodes with their peers.
import {curves} from '../charts/curves.js';
import {GONE, protocols, familyOf} from '../model/protocols.js';
import {isOfRing} from '../model/rings.js';
import {pathTo} from '../model/route.js';
import {affectedNodes, servicesOf} from '../model/service-findings.js';
import {counted, figure, groups, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {moduleOf} from '../protocols/family.js';
import {loaderOf} from '../protocols/sources.js';
import {reportPictures, socketWrites} from './report-pictures.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('../protocols/protocol-view.js').Panel} Panel
 * @typedef {object} Picture
 * @property {import('../protocols/sources.js').Load} load
 * @property {(data: any) => Panel} panel
 */

const STEPS = 40;
const MOST_PEERS = 5;

/** Exporters send in batches, so the last seconds would look like silence. */
const BATCH_MILLIS = 6000;

/**
 * @param {Finding} finding with the names that its subjects have within their mesh
 * @param {import('../model/registry.js').Registry} registry
 * @param {boolean} isOfBrokers whether it is a fault of a cluster with replicated partitions
 * @returns {Promise<Picture[]>} the best first
 */
export async function picturesOf(finding, registry, isOfBrokers) {
  const {kind, subjects} = finding;
  if (kind === 'clock-skew') return []; // only a trace shows the order of its spans
  if (!registry.findings.has(kind)) return []; // an operator's rule
  if (familyOf(finding, registry) === 'runtime' && kind !== 'abandoned-requests') {
    const [node] = affectedNodes(finding);
    const ofNode = node === undefined ? [] : [(await import('./node-picture.js')).nodePicture(node, finding)];
    const own = ['less-work', 'impaired-work'].includes(kind) ? [socketWrites(finding), ...ofNode] : ofNode;
    return isOfBrokers ? [await panelOf('replication', finding, registry), ...own] : own;
  }
  const ofReports = reportPictures(finding);
  if (ofReports) return ofReports;
  if (isOfBrokers && [...GONE, 'failed-disk', 'failed-handshake'].includes(kind))
    return [await panelOf('replication', finding, registry)];
  const activity = comparison('Spans/s', [], (cells, frame, title) =>
    curves(title, perSecond(cells, subjects, frame), frame),
  );
  if (kind === 'no-data') return [activity];
  if (isOfRing(finding)) return [await panelOf('replication', finding, registry), activity];
  if (GONE.includes(kind)) return [activity];
  const operation = finding.evidence.find(each => each.span)?.span ?? '';
  const family = familyOf(finding, registry);
  if (['slow-replica', 'abandoned-requests'].includes(kind) && operation) {
    return [
      comparison(`Mean duration of ${operation}`, [operation], (cells, frame, title) => {
        const points = besidePeers(ofOneKind(cells, subjects), subjects);
        return curves(title, byStep(points, meanDuration), frame, {format: duration});
      }),
    ];
  }
  const ofRequests =
    servicesOf(finding).length > 0 ? (await import('./request-pictures.js')).requestPictures(finding) : [];
  if (kind === 'failing-requests' && operation) {
    return [
      comparison(`Error rate of ${operation}`, [operation], (cells, frame, title) => {
        const points = besidePeers(ofOneKind(cells, subjects), subjects);
        return curves(title, byStep(points, errorPercent), frame, {format: share => `${figure(share)} %`});
      }),
      ...ofRequests,
    ];
  }
  if (ofRequests.length > 0) return [...ofRequests, activity];
  // Servers report at a fixed rate, so the number of their spans says nothing.
  const fallback = isOfBrokers
    ? [await panelOf('replication', finding, registry)]
    : family === 'consumer_group'
      ? []
      : [activity];
  return Object.hasOwn(protocols(registry), family)
    ? [await panelOf(family, finding, registry), ...fallback]
    : fallback;
}

/**
 * @param {string} family @param {Finding} finding @param {import('../model/registry.js').Registry} registry
 * @returns {Promise<Picture>}
 */
async function panelOf(family, finding, registry) {
  const module = await moduleOf(family);
  const pathWith = (/** @type {Record<string, string>} */ change) =>
    pathTo(`/protocols/${family}`, {...change, mesh: finding.mesh});
  const state = {...module.parameters, ...module.selectionOf?.(finding)};
  return {
    load: (scope, signal) => module.load(state, scope, signal),
    panel(data) {
      const all = module.panels(data, {...state, pathWith, registry});
      return all.find(panel => panel.shows?.includes(finding.kind)) ?? all.find(panel => !panel.isSummary) ?? all[0];
    },
  };
}

/**
 * @param {string} title
 * @param {string[]} name of the spans; empty for all
 * @param {(cells: Cell[], frame: Frame, title: string) => unknown} draw
 * @returns {Picture}
 */
const comparison = (title, name, draw) => ({
  load: loaderOf({cells: {name, steps: STEPS}}),
  panel: ({cells}) => ({title, source: 'cells', draw: frame => draw(cells, frame, title)}),
});

/** A subject is a node or a service. @param {string[]} subjects @returns {(cell: Cell) => boolean} */
const isOf = subjects => cell => subjects.includes(cell.node) || subjects.includes(cell.service);

/** A client's span may have the name of the server's. @param {Cell[]} cells @param {string[]} subjects */
function ofOneKind(cells, subjects) {
  const own = cells.filter(isOf(subjects));
  const kind = own.some(cell => cell.kind === 'SERVER') ? 'SERVER' : own[0]?.kind;
  return cells.filter(cell => cell.kind === (kind ?? cell.kind));
}

/**
 * The cells of the subjects and of their busiest peers: nodes of the same service, or any where it has no others.
 * @param {Cell[]} cells
 * @param {string[]} subjects
 */
function besidePeers(cells, subjects) {
  const own = cells.filter(isOf(subjects));
  const services = new Set(own.map(cell => cell.service));
  const others = cells.filter(cell => !isOf(subjects)(cell));
  const replicas = others.filter(cell => services.has(cell.service));
  const peers = [...groups(replicas.length > 0 ? replicas : others, cell => cell.node).values()]
    .sort((a, b) => spans(b) - spans(a))
    .slice(0, MOST_PEERS);
  return [...own.map(cell => (subjects.includes(cell.node) ? cell : {...cell, node: cell.service})), ...peers.flat()];
}

/** @param {Cell[]} cells */
const spans = cells => sum(cells, cell => cell.count);

/** @param {Cell[]} cells */
const meanDuration = cells => sum(cells, cell => cell.mean * cell.count) / spans(cells);

/** @param {Cell[]} cells */
const errorPercent = cells => (100 * sum(cells, cell => cell.errors)) / spans(cells);

/** A point for each node and step. @param {Cell[]} cells @param {(cells: Cell[]) => number} valueOf */
const byStep = (cells, valueOf) =>
  [...groups(cells, cell => `${cell.from} ${cell.node}`).values()].map(same => ({
    series: same[0].node,
    at: (same[0].from + same[0].to) / 2,
    value: valueOf(same),
    href: (same.find(cell => cell.errors > 0) ?? same[0]).href,
    detail: counted(spans(same), 'span'),
  }));

/** Whole steps only, and 0 for a step without spans. @param {Cell[]} cells @param {string[]} subjects @param {Frame} frame */
function perSecond(cells, subjects, frame) {
  if (cells.length === 0) return [];
  const step = cells[0].to - cells[0].from;
  const first = cells[0].from + Math.ceil((frame.from - cells[0].from) / step) * step;
  const length = Math.floor((Math.min(frame.to, Date.now() - BATCH_MILLIS) - first) / step);
  return [...groups(besidePeers(cells, subjects), cell => cell.node)].flatMap(([series, own]) => {
    const steps = groups(own, cell => Math.round((cell.from - first) / step));
    return Array.from({length}, (_, index) => ({
      series,
      at: first + (index + 0.5) * step,
      value: (1000 * spans(steps.get(index) ?? [])) / step,
      href: steps.get(index)?.[0].href ?? '',
    }));
  });
}
