// @ts-check
import {LitElement, html} from 'lit';
import {ask} from '../api.js';
import '../changes/change-report.js';
import {panels} from '../charts/styles.js';
import {base, marks} from '../parts/base.js';
import {factsOf, incidentBadge, incidentRows} from '../parts/incident-rows.js';
import {Loader} from '../parts/loader.js';
import {withAffectedGroup} from '../model/consumers.js';
import {findingsOf, incidents, lastedOf, namedSubjects, overlap, titleOf} from '../model/incidents.js';
import {localName, namedMesh} from '../model/meshes.js';
import {GONE, pictureOf} from '../model/protocols.js';
import {lastSegment, pathTo} from '../model/route.js';
import {ALWAYS} from '../model/time-range.js';
import {Actions} from './actions.js';
import {isOutOfDate, notWatched} from './coverage.js';
import {hasChartGrown, loadCharts} from './incident-chart.js';
import {answerPanel, detailsPanel, findingsPanel} from './incident-panels.js';
import './incident-timeline.js';
import {loadIncidents} from './requests.js';
import {silenceList} from './silence-list.js';
import {incidentStyles} from './styles.js';

/**
 * @typedef {import('../model/incidents.js').Incident} Incident
 * @typedef {import('./requests.js').Loaded} Loaded
 */

/** Late reports still join the changes after the end of their time range. */
const AFTER_MILLIS = 30_000;

/** The command forgets a whole cluster at once. */
const MOST_TO_FORGET = 3;

/** @param {URL} url */
export const view = url => html`<incident-view .number=${lastSegment(url)}></incident-view>`;

/** An alert keeps its link when its finding turns out to be the consequence of another. @param {Incident[]} all @param {string} number */
const numbered = (all, number) =>
  all.find(({cause}) => String(cause.incident) === number) ??
  all.find(each => findingsOf(each).some(({id}) => String(id) === number));

/** The list lacks a withdrawn incident. @param {string} number @param {AbortSignal} signal */
async function loadWith(number, signal) {
  const loaded = await loadIncidents(ALWAYS, signal);
  if (!numbered(loaded.all, number) && /^\d{1,18}$/.test(number))
    loaded.all.push(...incidents((await ask(`/api/meshspan/findings?incident=${number}`, signal)).findings));
  return loaded;
}

/** The absent nodes of a finding, or its silent service or mesh. @param {import('../model/incidents.js').Finding} finding */
function namesToForget({kind, about, until}) {
  const isSilence = kind === 'no-data' || kind === 'lost-cluster';
  const absent = about.filter(({type}) => isSilence || (type === 'node' && GONE.includes(kind)));
  return until === null ? absent.flatMap(({names}) => names) : [];
}

/** One incident, whatever the time range: root cause, impact, next step, chart and actions first. */
class IncidentView extends LitElement {
  static properties = {number: {}};
  static styles = [base, marks, panels, incidentStyles];

  constructor() {
    super();
    this.number = '';
    /** Changes when the chart must be loaded again. */
    this.charted = '';
    this.incidents = new Loader(
      this,
      signal => loadWith(this.number, signal),
      () => true,
    );
    this.charts = new Loader(
      this,
      async signal => this.pictured && loadCharts(this.pictured, signal),
      () => Boolean(this.pictured && hasChartGrown(this.pictured)),
    );
    /** @type {Loader<import('../changes/change-report.js').Report>} */
    this.changes = new Loader(
      this,
      signal => ask(`/api/meshspan/changes?incident=${this.incident?.cause.incident}`, signal),
      () => Boolean(this.incident) && !(Date.now() - Number(this.changes.value?.endUnixNano) / 1e6 > AFTER_MILLIS),
    );
    this.actions = new Actions(this, () => this.incidents.run());
  }

  get incident() {
    return numbered(this.incidents.value?.all ?? [], this.number);
  }

  get pictured() {
    const {incident} = this;
    return incident && withAffectedGroup(incident.cause, incident.consequences);
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('number')) {
      this.actions.outcome = null;
      this.charts.clear();
      this.changes.clear();
      this.incidents.run();
    }
    const cause = this.incident?.cause;
    const charted = cause ? [this.number, cause.id, cause.kind, cause.until].join() : '';
    if (charted && charted !== this.charted) {
      this.charts.run();
      this.changes.run();
    }
    this.charted = charted;
  }

  updated() {
    const title = this.incident && titleOf(this.incident.cause);
    if (title && !document.title.includes(title)) document.title = `${title} · Meshspan`;
  }

  render() {
    const {incident} = this;
    return html`<div class="body">
      ${incident ? this.head(incident) : html`<h1 class="unseen">Incident</h1>`}
      ${this.actions.render(this.incidents.value, incident && findingsOf(incident))}
      ${this.incidents.render('Loading the incident', loaded =>
        incident ? this.content(incident, loaded) : this.gone(),
      )}
    </div>`;
  }

  gone() {
    return html`<page-state
      .heading=${`There is no incident ${this.number}`}
      text="It may be too old. A backend with --in-memory forgets incidents when it stops."
      ><a href=${pathTo('/incidents')}>All incidents</a></page-state
    >`;
  }

  /** @param {Incident} incident */
  head(incident) {
    const {cause, consequences, isOpen} = incident;
    const loud = [cause, ...consequences].find(each => !each.silencedBy && (each.until === null || !isOpen));
    const silence = (/** @type {import('../model/incidents.js').Finding} */ finding) =>
      this.actions.silence({
        kind: finding.kind,
        // A finding about several nodes would need a silence for each.
        subject:
          finding.about.filter(({type}) => type === 'node').length > 1
            ? ''
            : localName(namedSubjects(finding)[0] ?? '', finding.mesh),
        mesh: finding.mesh,
      });
    const acceptable = findingsOf(incident).filter(({id}) => cause.acceptable.includes(id));
    const open = (this.incidents.value?.all ?? []).flatMap(findingsOf).filter(({until}) => until === null);
    const forgettable = [cause, ...consequences.filter(({kind}) => kind === cause.kind)].flatMap(each =>
      namesToForget(each).map(node => ({node, mesh: each.mesh})),
    );
    const facts = [...factsOf(incident), cause.cluster ?? namedMesh(cause), `Incident ${cause.incident}`];
    return html`<div class="top">
      <div class="title">
        <h1><bdi>${titleOf(cause)}</bdi></h1>
        <p class="muted">${incidentBadge(incident)} ${facts.filter(Boolean).join(' · ')}</p>
      </div>
      <div class="actions">
        ${acceptable.length > 0
          ? html`<button
              class="accept"
              title="It is the new normal"
              @click=${() => this.actions.accept(cause.incident, acceptable)}
            >
              Accept…
            </button>`
          : ''}
        ${forgettable
          .slice(0, MOST_TO_FORGET)
          .map(
            ({node, mesh}) =>
              html`<button
                class="forget"
                title="It was removed for good"
                @click=${() => this.actions.forget(mesh, node, open)}
              >
                Forget <bdi>${node === 'mesh' ? 'cluster' : node}…</bdi>
              </button>`,
          )}
        ${loud ? html`<button class="silence" @click=${() => silence(loud)}>Silence…</button>` : ''}
      </div>
    </div>`;
  }

  /** @param {Incident} incident @param {Loaded} loaded */
  content(incident, {all, coverage, silences, kinds, registry}) {
    const findings = findingsOf(incident);
    const others = all.filter(each => each !== incident && overlap(lastedOf(each.cause), lastedOf(incident.cause)));
    const own = silences.filter(({id}) => findings.some(each => each.silencedBy === id));
    const fullView = pictureOf(this.pictured ?? incident.cause, registry);
    return html`${incident.isOpen && isOutOfDate(coverage) ? notWatched(coverage) : ''} ${this.fate(incident.cause)}
      <div class="columns">
        <div>
          ${answerPanel(incident, this.charts.value?.impact?.text, fullView)}
          ${this.changes.render(
            'Loading the changes',
            report =>
              html`<change-report
                class="panel answer"
                .report=${report}
                .rootCause=${incident.cause.rootCause}
              ></change-report>`,
          )}
          ${silenceList(own, kinds, ({id}) => this.actions.removeSilence(id))}
          ${findingsPanel('Consequences', incident.consequences)} ${findingsPanel('Earlier', incident.earlier)}
          ${detailsPanel(incident.cause, registry)}
        </div>
        <div>
          ${this.chartPanels()}
          <incident-timeline
            class="panel"
            .findings=${findings}
            .summary=${[incident.cause.rootCause, ...incident.cause.incidentEvidence.map(note => note.sentence)]}
          ></incident-timeline>
          ${others.length > 0
            ? html`<h2>Also at that time</h2>
                ${incidentRows(others)}`
            : ''}
        </div>
      </div>`;
  }

  /** @param {Incident['cause']} cause */
  fate({state, incident}) {
    if (state === 'withdrawn')
      return html`<p class="notice">
        This incident was withdrawn: late spans disproved it, or more urgent findings displaced it. Below is what it had
        said.
      </p>`;
    return String(incident) === this.number
      ? ''
      : html`<p class="notice">Incident ${this.number} is part of incident ${incident}.</p>`;
  }

  chartPanels() {
    const {value, error} = this.charts;
    if (!value) {
      return html`<p class="panel chart muted" role="status">
        ${error ? `No chart. ${error.title}: ${error.message}` : 'Loading the chart'}
      </p>`;
    }
    return [value.main, value.impact?.chart].map(chart =>
      chart
        ? html`<section class="panel chart">
            <h2>${chart.title}</h2>
            ${chart.body}
          </section>`
        : '',
    );
  }
}

customElements.define('incident-view', IncidentView);
