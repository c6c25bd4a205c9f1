// @ts-check
// The charts of findings about services and dependencies, which show a subject against its own past.
import {curves} from '../charts/curves.js';
import {localName} from '../model/meshes.js';
import {servicesOf} from '../model/service-findings.js';
import {MEASURES, pointsOf, unitOf} from '../model/service-series.js';
import {counted, figure, groups, millis, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {loaderOf} from '../protocols/sources.js';
import {chartOf} from '../services/service-charts.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {import('../model/service-series.js').Service} Service
 * @typedef {import('../model/service-series.js').Operation} Operation
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('./pictures.js').Picture} Picture
 */

const STEPS = 40;

/** A queue's name ends in the value of one of these. */
const DESTINATIONS = ['messaging.destination.template', 'messaging.destination.name', 'messaging.destination'];

const STATUS_CODES = ['http.response.status_code', 'http.status_code', 'status', 'rpc.grpc.status_code'];

/** @type {Readonly<Record<string, string>>} */
const VERBS = Object.freeze({PRODUCER: 'sent', CONSUMER: 'consumed'});

/** @param {Finding} finding about a service or dependency @returns {Picture[]} the best first; none for other kinds */
export function requestPictures(finding) {
  const [name] = servicesOf(finding);
  const [latency, errors] = [ofSubject(name, finding, () => 'latency'), ofSubject(name, finding, () => 'errors')];
  switch (finding.kind) {
    case 'slow-service':
    case 'slow-dependency':
      return [latency];
    case 'failing-requests':
    case 'failing-dependency':
      return [errors];
    case 'affected-service':
      return [ofSubject(name, finding, part => (failsMore(part, finding) ? 'errors' : 'latency'))];
    case 'unanswered-calls':
      return [failuresOfCallers(finding), errors];
    case 'slow-calls':
      return [bothEnds(name, finding), latency];
    case 'queue-delay':
      return [throughput(cell => isIn(cell, queue => name.endsWith(` ${queue}`)))];
    case 'stopped-consumer':
      // Its evidence is the sends, and only its sentence names the consumer's queue.
      return [
        throughput(cell =>
          cell.kind === 'PRODUCER'
            ? evidenceNames(finding).includes(cell.name)
            : cell.service === name && isIn(cell, queue => finding.sentence.includes(` ${queue} `)),
        ),
      ];
    case 'no-requests':
      return [requestRates(`Requests/s of ${name}`, name, [], cell => cell.name)];
    case 'refused-requests':
      return [requestRates('Requests/s by status code', name, evidenceNames(finding), statusOf)];
    case 'incomplete-requests':
      return [callsPerRequest(name)];
    default:
      return [];
  }
}

/**
 * A chart of the subject's page: of the operation that is the evidence, if the subject has it.
 * @param {string} name
 * @param {Finding} finding
 * @param {(part: Operation) => 'latency' | 'errors'} choose
 * @returns {Picture}
 */
const ofSubject = (name, {evidence}, choose) => ({
  load: loaderOf({subject: {service: name}}),
  panel(/** @type {{subject: Service[]}} */ {subject: [service]}) {
    if (!service) return {title: '', source: 'subject', draw: () => null};
    const part = service.operations.find(each => evidence.some(({span}) => span === each.name)) ?? service;
    const chosen = choose(part);
    const what = part === service ? `${unitOf(service)}s to ${name}` : part.name;
    const title = {
      latency: `Duration of ${what}`,
      errors: `Error rate of ${what}`,
    }[chosen];
    return {
      title,
      source: 'subject',
      draw: frame => chartOf(title, chosen === 'latency' ? ['p95', 'median'] : [chosen], {service, part}, frame),
    };
  },
});

/** Whether the share of errors has risen by five points since a finding began. @param {Operation} part @param {Finding} finding */
function failsMore({series}, {since}) {
  const steps = groups(series, step => millis(step.at) >= Date.parse(since));
  const [before, after] = [false, true].map(isAfter => {
    const some = steps.get(isAfter) ?? [];
    return sum(some, step => step.errors) / (sum(some, step => step.count) || 1);
  });
  return after > before + 0.05;
}

/** @param {Cell[]} cells */
const spans = cells => sum(cells, cell => cell.count);

/** @param {string} series @param {Cell[]} cells @param {(cells: Cell[]) => number} valueOf those of a step */
const curveOf = (series, cells, valueOf) =>
  [...groups(cells, cell => cell.from).values()].map(same => ({
    series,
    at: (same[0].from + same[0].to) / 2,
    value: valueOf(same),
    href: (same.find(cell => cell.errors > 0) ?? same[0]).href,
    detail: counted(spans(same), 'span'),
  }));

/** @param {Finding} finding */
const evidenceNames = ({evidence}) => [...new Set(evidence.map(each => each.span).filter(Boolean))];

/** The cells that are like the spans of the evidence, on any replica. @param {Cell[]} cells @param {Finding} finding */
function likeEvidence(cells, {evidence, mesh}) {
  const nodes = evidence.map(({node}) => localName(node, mesh));
  const services = new Set(cells.filter(cell => nodes.includes(cell.node)).map(cell => cell.service));
  return cells.filter(cell => services.has(cell.service));
}

/**
 * Only the callers' spans show unanswered calls. Without a connection, those are the spans of their requests.
 * @param {Finding} finding
 * @returns {Picture}
 */
const failuresOfCallers = finding => ({
  load: loaderOf({cells: {name: evidenceNames(finding), steps: STEPS}}),
  panel(/** @type {{cells: Cell[]}} */ {cells}) {
    const title = 'Error rate at the callers';
    const points = [...groups(likeEvidence(cells, finding), cell => `${cell.name} on ${cell.service}`)].flatMap(
      ([series, own]) => curveOf(series, own, same => (100 * sum(same, cell => cell.errors)) / spans(same)),
    );
    return {title, source: 'cells', draw: frame => curves(title, points, frame, {format: MEASURES.errors.format})};
  },
});

/** The time of the calls as their client sees it, and as the server does. @param {string} name @param {Finding} finding @returns {Picture} */
const bothEnds = (name, finding) => ({
  load: loaderOf({cells: {name: evidenceNames(finding), steps: STEPS}, subject: {service: name}}, '{ kind = client }'),
  panel(/** @type {{cells: Cell[], subject: Service[]}} */ {cells, subject: [service]}) {
    const title = 'Duration of the calls at both ends';
    const mean = (/** @type {Cell[]} */ same) => sum(same, cell => cell.mean * cell.count) / spans(same);
    const clients = [...groups(likeEvidence(cells, finding), cell => `${cell.name} from ${cell.service}, mean`)];
    const points = clients.flatMap(([series, own]) => curveOf(series, own, mean));
    const served = service ? pointsOf(`within ${name}, median`, service.series, 'median', service) : [];
    const highlighted = clients.map(([series]) => series);
    return {
      title,
      source: 'cells',
      draw: frame =>
        points.length > 0 && curves(title, [...points, ...served], {...frame, highlighted}, {format: duration}),
    };
  },
});

/** @param {Cell} cell @param {(queue: string) => boolean} matches */
const isIn = ({by}, matches) => DESTINATIONS.some(key => by[key] && matches(by[key]));

/** @param {Cell} cell */
const statusOf = ({by}) => STATUS_CODES.map(key => by[key]).find(Boolean) ?? 'none';

/**
 * Whole steps only, since a part of one would look like a drop.
 * @param {Cell[]} cells @param {(cell: Cell) => string} seriesOf @param {{from: number, to: number}} frame
 * @param {Cell[]} steps in these, a series that has stopped has the rate 0
 */
const ratesOf = (cells, seriesOf, {from, to}, steps = cells) =>
  [...groups(cells, seriesOf)].flatMap(([series, some]) =>
    curveOf(
      series,
      [...some, ...steps.map(cell => ({...cell, count: 0, errors: 0, href: ''}))].filter(
        cell => cell.from >= from && cell.to <= to,
      ),
      same => (1000 * spans(same)) / (same[0].to - same[0].from),
    ).sort((a, b) => a.at - b.at),
  );

/** A queue grows while more is sent than consumed. @param {(cell: Cell) => boolean} isOwn @returns {Picture} */
const throughput = isOwn => ({
  load: loaderOf({cells: {name: [], by: DESTINATIONS, steps: STEPS}}, '{ span.messaging.system != "" }'),
  panel(/** @type {{cells: Cell[]}} */ {cells}) {
    const title = 'Messages/s';
    const own = cells.filter(cell => cell.kind in VERBS && isOwn(cell));
    const seriesOf = (/** @type {Cell} */ cell) => `${VERBS[cell.kind]} by ${cell.service}`;
    return {title, source: 'cells', draw: frame => curves(title, ratesOf(own, seriesOf, frame), frame)};
  },
});

/**
 * @param {string} title @param {string} service @param {string[]} name of the operations; empty for all
 * @param {(cell: Cell) => string} seriesOf
 * @returns {Picture}
 */
const requestRates = (title, service, name, seriesOf) => ({
  load: loaderOf(
    {cells: {name, by: STATUS_CODES, steps: STEPS}},
    `{ resource.service.name = ${JSON.stringify(service)} }`,
  ),
  panel(/** @type {{cells: Cell[]}} */ {cells}) {
    // Its other spans give the steps in which it has served nothing.
    const served = cells.filter(cell => cell.kind === 'SERVER');
    return {
      title,
      source: 'cells',
      draw: frame => served.length > 0 && curves(title, ratesOf(served, seriesOf, frame, cells), frame),
    };
  },
});

/** @param {string} name of a service @returns {Picture} */
const callsPerRequest = name => ({
  load: loaderOf({cells: {name: [], steps: STEPS}}, `{ resource.service.name = ${JSON.stringify(name)} }`),
  panel(/** @type {{cells: Cell[]}} */ {cells}) {
    const title = `Calls that ${name} makes for a request`;
    /** @param {Cell[]} same @param {string[]} kinds */
    const count = (same, kinds) => spans(same.filter(cell => kinds.includes(cell.kind)));
    const points = curveOf(
      name,
      cells,
      same => count(same, ['CLIENT', 'PRODUCER']) / count(same, ['SERVER', 'CONSUMER']),
    );
    return {title, source: 'cells', draw: frame => curves(title, points, frame, {format: figure})};
  },
});
