// @ts-check
// The texts of an incident's page: the answer, the other findings, and the details of the root.
import {html} from 'lit';
import {labelOf, period} from '../model/incidents.js';
import {nodePageOf, pageOf, rangeAround} from '../model/protocols.js';
import {namedMesh} from '../model/meshes.js';
import {pathTo} from '../model/route.js';
import {affectedNodes, servicesOf} from '../model/service-findings.js';
import '../parts/copy-button.js';
import {sentence} from '../parts/sentence.js';
import './evidence-span.js';
import './evidence-stack.js';
import {traceLinks} from './trace-links.js';

/** @typedef {import('../model/incidents.js').Finding} Finding */

const MOST_LINKS = 8;
const MOST_FLAME_GRAPHS = 3;

/** Stack capture is rate-limited, so the first span of the evidence may have none. */
const MOST_TRIED = 3;

/** Titles by type. The incident's fields show the notes of type cause, impact, evidence and check. */
const NOTES = Object.freeze({member: 'Members', common: 'In common', versions: 'Versions', ending: 'Ending'});

/** The pages of subjects that are neither nodes nor services, by type. @type {Readonly<Record<string, string>>} */
const PAGES = Object.freeze({'consumer-group': '/group', topic: '/topic'});

/** The pages that no subject's link opens. */
const FAMILY_PAGES = /^\/(protocols|brokers|consumers|health)/;

/** @param {string} name @param {unknown[]} items */
function row(name, items, style = '') {
  const shown = items.filter(Boolean);
  return shown.length === 0
    ? ''
    : html`<dt>${name}</dt>
        <dd class=${style}>${shown.map(item => html`<div>${item}</div>`)}</dd>`;
}

/** A line break after the hyphens of a flag would read as two words. @param {string} command */
const unbroken = command => command.split(/( +)/).map(part => (part.trim() ? html`<span>${part}</span>` : part));

/**
 * @param {import('../model/incidents.js').Incident} incident
 * @param {unknown} producerImpact @param {string} fullView the path of the view that shows it
 */
export function answerPanel(incident, producerImpact, fullView) {
  const {cause, consequences} = incident;
  const {rootCause, impact, nextStep, command, runbook, incidentEvidence, suggestion} = cause;
  const stalls = consequences
    .flatMap(each => each.evidence)
    .filter(({span, node}) => span === 'runtime.thread_stall' && node === cause.evidence[0]?.node);
  const withStacks = [...cause.evidence.slice(0, MOST_TRIED), ...stalls.slice(0, 1)].filter(each => each.spanId);
  return html`<section class="panel answer" aria-label="Summary">
    <dl class="fields">
      ${row(
        'Root cause',
        [
          html`<p>
              ${sentence(
                rootCause,
                cause.about.flatMap(({type, names}) => (type === 'mesh' ? [] : names)),
              )}
            </p>
            ${incident.isOpen ? '' : html`<p class="muted small">As reported while the incident was open.</p>`}
            <evidence-stack .evidence=${withStacks}></evidence-stack>`,
        ],
        'cause',
      )}
      ${row('Suggestion', [
        suggestion &&
          html`<details class="suggestion">
            <summary>
              ${suggestion.sentence} <span class="muted">By the language model ${suggestion.model}</span>
            </summary>
            ${suggestion.lines.map(line => html`<p class="muted small">${line}</p>`)}
          </details>`,
      ])}
      ${row('Impact', [impact && sentence(impact), producerImpact])}
      ${row('Next step', [
        nextStep && sentence(nextStep),
        command &&
          html`<p class="command"><code>${unbroken(command)}</code><copy-button .text=${command}></copy-button></p>`,
        runbook && html`<a class="runbook" href=${runbook} target="_blank" rel="noreferrer">Runbook</a>`,
      ])}
      ${row(
        'Evidence',
        incidentEvidence.map(note => sentence(note.sentence)),
      )}
      ${row('Traces', traceLinks(incident), 'links')}
      ${row(
        'Go to',
        [
          ...subjectLinks([cause, ...consequences]),
          ...flameGraphLinks([cause, ...consequences]),
          cause.hasDiagram
            ? html`<a href=${pathTo('/diagram', {incident: `${cause.incident}`})}>Message diagram</a>`
            : '',
          FAMILY_PAGES.test(fullView.slice(pathTo('').length))
            ? html`<a class="full" href=${fullView}>All charts</a>`
            : '',
        ],
        'links',
      )}
    </dl>
  </section>`;
}

/** One link for each subject, and for each node that evidence comes from. @param {Finding[]} findings */
function subjectLinks(findings) {
  const links = findings.flatMap(finding => {
    const scope = {...rangeAround(finding), mesh: namedMesh(finding)};
    const services = servicesOf(finding);
    const nodes = [...affectedNodes(finding), ...(finding.notes ?? []).flatMap(note => note.node ?? [])];
    return [
      ...finding.about
        .filter(({type}) => type in PAGES)
        .map(({type, names: [name]}) => ({name, type, href: pathTo(PAGES[type], {name, ...scope})})),
      ...services.map(name => ({name, type: 'service', href: pageOf(name, finding)})),
      ...nodes.map(name => ({name, type: 'node', href: nodePageOf(name, finding)})),
    ];
  });
  // A group, a service and its only node often share a name. Their pages link to each other.
  return links
    .filter(({name}, index) => links.findIndex(other => other.name === name) === index)
    .slice(0, MOST_LINKS)
    .map(({name, type, href}) => html`<a class=${type} href=${href}><bdi>${name}</bdi></a>`);
}

/** To the services among the subjects. A replica is called "service label". @param {Finding[]} findings */
function flameGraphLinks(findings) {
  const names = findings
    .flatMap(({about}) => about)
    .flatMap(({type, names, member}) =>
      type === 'service' ? names : type === 'node' && !member ? names[0].split(' ', 1) : [],
    );
  const pathOf = (/** @type {string} */ name) => `${pageOf(name, findings[0])}&incident=${findings[0].incident}`;
  return [...new Set(names)]
    .slice(0, MOST_FLAME_GRAPHS)
    .map(name => html`<a class="flame" href=${pathOf(name)}>Flame graph of <bdi>${name}</bdi></a>`);
}

/** @param {import('../model/incidents.js').Evidence} evidence */
const spanOf = evidence => html`<evidence-span .evidence=${evidence}></evidence-span>`;

/** A line for each finding, which unfolds to its sentence and its first span. @param {string} title @param {Finding[]} findings */
export const findingsPanel = (title, findings) =>
  findings.length === 0
    ? ''
    : html`<section class="panel findings">
        <h2>${title} <span class="muted">${findings.length}</span></h2>
        ${findings.map(
          finding =>
            html`<details>
              <summary>
                <bdi>${labelOf(finding)}</bdi>
                <span class="muted small">${period(finding, Date.now())}${finding.silencedBy ? ', silenced' : ''}</span>
              </summary>
              <p>${sentence(finding.sentence)}</p>
              ${finding.evidence.slice(0, 1).map(spanOf)}
            </details>`,
        )}
      </section>`;

/** @param {import('../model/incidents.js').Incident['cause']} cause @param {import('../model/registry.js').Registry} registry */
export function detailsPanel(cause, registry) {
  const kind = registry.findings.get(cause.kind);
  const isSymptomShown = [cause.rootCause, cause.impact].some(text => text.includes(cause.sentence));
  const notesOf = (/** @type {string} */ type) =>
    (cause.notes ?? []).filter(note => note.type === type).map(note => sentence(note.sentence));
  return html`<section class="panel">
    <h2>Details</h2>
    <dl class="fields">
      ${row('State', [cause.noDataSince && !cause.incidentNoDataSince && period(cause, Date.now())])}
      ${row('Symptom', [!isSymptomShown && sentence(cause.sentence)])}
      ${Object.entries(NOTES).map(([type, title]) => row(title, notesOf(type)))}
      ${row('Spans', cause.evidence.map(spanOf), 'spans')}
      ${row('Kind', [html`<code>${cause.kind}</code> ${kind?.brief}`])} ${row('Confidence', [cause.confidence])}
    </dl>
  </section>`;
}
