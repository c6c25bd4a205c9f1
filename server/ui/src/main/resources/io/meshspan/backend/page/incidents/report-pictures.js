// @ts-check
// The charts of findings whose evidence is a figure that servers report at intervals.
import {curves} from '../charts/curves.js';
import {affectedNodes} from '../model/service-findings.js';
import {figure, groups, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {loaderOf} from '../protocols/sources.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {{title: string, span: string, value: string, format?: (value: number) => string}} Report with a format the
 *   chart has the highest value of each node, otherwise the sum of all
 */

const CLIENT_NAMES = ['mesh.client.id', 'mesh.client.user', 'mesh.client.address'];
const STEP_MILLIS = 10_000;
const WRITES = 'runtime.socket.writes';

/** @param {number} value */
const seconds = value => duration(value * 1e9);

/** By kind; null where no chart says more than the sentence. @type {Readonly<Record<string, Report | null>>} */
const REPORTS = Object.freeze({
  'failed-login': {title: 'Rejected logins', span: 'mesh.login_failure', value: 'mesh.login.failures'},
  'oversized-batch': {
    title: 'Rejected batches',
    span: 'replication.oversized_batch',
    value: 'replication.batches.rejected',
  },
  'throttled-client': {
    title: 'Longest delay by the quota',
    span: 'mesh.client_throttle',
    value: 'mesh.throttle.delay',
    format: seconds,
  },
  'saturated-handlers': {
    title: 'Longest wait for a handler',
    span: 'mesh.request_backlog',
    value: 'mesh.backlog.wait',
    format: seconds,
  },
  'dead-cleaner': null,
  'expiring-certificate': null,
});

/**
 * @param {import('../model/incidents.js').Finding} finding
 * @returns {import('./pictures.js').Picture[] | undefined} undefined for other kinds
 */
export function reportPictures({kind, about}) {
  if (kind === 'filling-disk') return [freeSpace(about[0].names[0])];
  if (!Object.hasOwn(REPORTS, kind)) return undefined;
  const report = REPORTS[kind];
  if (!report) return [];
  const {title, span, value, format} = report;
  const client = about.find(({type}) => type === 'client')?.names[0];
  // As the diagnosis names clients: several may share an address.
  const keys = kind === 'failed-login' ? CLIENT_NAMES.slice(1) : CLIENT_NAMES;
  const nameOf = (/** @type {Cell['by']} */ by) => keys.map(key => by[key]).find(Boolean);
  /** @param {Cell[]} cells */
  const points = cells => {
    const own = cells.filter(({by, values}) => values[value] && (!client || nameOf(by) === client));
    const seriesOf = (/** @type {Cell} */ cell) => (format ? cell.node : title);
    return [...groups(own, cell => `${cell.from} ${seriesOf(cell)}`).values()].map(same => ({
      series: seriesOf(same[0]),
      at: (same[0].from + same[0].to) / 2,
      value: format
        ? Math.max(...same.map(cell => cell.values[value]?.max ?? 0))
        : sum(same, cell => cell.values[value]?.sum),
      href: same[0].href,
    }));
  };
  return [
    {
      load: loaderOf({cells: {name: [span], by: CLIENT_NAMES, value: [value], shortestStep: STEP_MILLIS}}),
      panel: ({cells}) => ({
        title,
        source: 'cells',
        draw: frame => curves(title, points(cells), frame, {format, asColumns: !format}),
      }),
    },
  ];
}

/** @param {string} node @returns {import('./pictures.js').Picture} */
const freeSpace = node => ({
  load: loaderOf({
    cells: {name: ['mesh.disk_status'], by: ['mesh.disk.directory'], value: ['mesh.disk.free', 'mesh.disk.size']},
  }),
  panel(/** @type {{cells: Cell[]}} */ {cells}) {
    const title = `Free space on ${node}`;
    const points = cells
      .filter(cell => cell.node === node)
      .map(({by, at, values, href}) => ({
        series: by['mesh.disk.directory'] ?? node,
        at,
        value: (100 * Number(values['mesh.disk.free']?.last)) / Number(values['mesh.disk.size']?.last),
        href,
      }));
    return {
      title,
      source: 'cells',
      draw: frame => curves(title, points, frame, {format: share => `${figure(share)} %`}),
    };
  },
});

/** The work of a finding's nodes. @param {import('../model/incidents.js').Finding} finding @returns {import('./pictures.js').Picture} */
export const socketWrites = finding => ({
  load: loaderOf({cells: {name: ['runtime.status'], value: [WRITES], shortestStep: STEP_MILLIS}}),
  panel(/** @type {{cells: Cell[]}} */ {cells}) {
    const title = 'Socket writes/s';
    const own = cells.filter(({node, values}) => values[WRITES] && affectedNodes(finding).includes(node));
    const points = [...groups(own, cell => cell.node)].flatMap(([series, some]) =>
      some
        .toSorted((a, b) => a.at - b.at)
        .flatMap(({at, values, href}, index, all) => {
          const before = all[index - 1];
          const added = (values[WRITES]?.last ?? 0) - (before?.values[WRITES]?.last ?? Infinity);
          // A restart resets the total.
          return added < 0 ? [] : [{series, at, value: (1000 * added) / (at - before.at), href}];
        }),
    );
    return {title, source: 'cells', draw: frame => points.length > 0 && curves(title, points, frame)};
  },
});
