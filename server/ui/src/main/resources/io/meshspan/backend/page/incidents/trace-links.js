// @ts-check
// The links from an incident to its own traces.
import {html} from 'lit';
import {localName, namedMesh} from '../model/meshes.js';
import {rangeAround} from '../model/protocols.js';
import {pathTo} from '../model/route.js';
import {epochNanos} from '../model/sums.js';

/** The kinds whose evidence is a failed span, and those whose evidence is a slow one. Other evidence is a report. */
const FAILED = /^(failing-.*|unanswered-calls|revert|out-of-gas)$/;
const SLOW =
  /^(slow-(replica|service|calls|dependency|follower)|straggler|inference-contention|queue-delay|(incomplete|abandoned)-requests)$/;

/** @param {import('../model/incidents.js').Incident} incident */
export function traceLinks({cause, consequences}) {
  const {about, evidence, mesh, kind, since} = cause;
  const isRefused = kind === 'refused-requests';
  const example = FAILED.test(kind) || SLOW.test(kind) || isRefused ? evidence.find(each => each.span) : undefined;
  const [subject] = about.filter(({type, member}) => type === 'service' || (type === 'node' && !member));
  const [name = ''] = subject?.names ?? [];
  const node = example ? localName(example.node, mesh) : name;
  // A replica is called "service label". The search takes the name of either.
  const service = `${node} `.startsWith(`${name} `) ? name : node;
  const scope = {...rangeAround(cause, 60_000), mesh: namedMesh(cause)};
  const own = {...scope, service, operation: example?.span ?? ''};
  const failure = [cause, ...consequences].find(each => FAILED.test(each.kind));
  const failed =
    failure === cause
      ? own
      : {...scope, mesh: namedMesh(failure ?? cause), operation: failure?.evidence[0]?.span ?? ''};
  const link = (/** @type {string} */ name, /** @type {string} */ href, /** @type {string} */ text) =>
    html`<a class=${name} href=${href}>${text}</a>`;
  return [
    failure && link('failed', pathTo('/traces', {...failed, failed: 'on'}), 'Failed traces'),
    isRefused && example
      ? link('refused', pathTo(`/trace/${example.trace}`), 'A refused request')
      : link('slowest', pathTo('/traces', {...own, sort: 'duration'}), 'Slowest traces'),
    example &&
      link(
        'compare',
        pathTo('/compare', {second: example.trace, before: `${epochNanos(Date.parse(since))}`}),
        'Compare with a healthy trace',
      ),
  ];
}
