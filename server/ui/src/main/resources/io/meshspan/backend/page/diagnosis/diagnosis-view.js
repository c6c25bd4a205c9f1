// @ts-check
import {LitElement, html} from 'lit';
import * as api from '../api.js';
import {base, detail, go} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/time-range.js';
import {incidents, namedSubjects, timeOf} from '../model/incidents.js';
import {localName} from '../model/meshes.js';
import {pathTo, readState} from '../model/route.js';
import {ALWAYS, isLive, scope, timeProblems} from '../model/time-range.js';
import {isOutOfDate, notWatched, watched} from './coverage.js';
import {entryPoints} from './entry-points.js';
import {incident} from './incident.js';
import {forget, removeSilence, silences} from './requests.js';
import './silence-dialog.js';
import {silenceList} from './silence-list.js';
import {diagnosisStyles} from './styles.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {Awaited<ReturnType<DiagnosisView['load']>>} Loaded
 */

const MAX_SHOWN = 100;

/** Each expanded incident loads a chart. */
const MAX_EXPANDED = 3;

/** @param {URL} url */
export const view = url => html`<diagnosis-view .state=${readState(url, {incident: ''})}></diagnosis-view>`;

/** The incidents of a time range, or the one that the URL names, and the silences. */
class DiagnosisView extends LitElement {
  static properties = {state: {}, outcome: {state: true}};
  static styles = [base, diagnosisStyles];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    /** What the reader has expanded or collapsed, by incident. @type {Map<number, boolean>} */
    this.toggled = new Map();
    /** Of the reader's last action. @type {{text: string, isRefused: boolean} | null} */
    this.outcome = null;
    /** @type {Loader<Loaded>} */
    this.findings = new Loader(
      this,
      signal => this.load(signal),
      () => Object.keys(this.problems).length === 0 && (Boolean(this.state.incident) || isLive(this.state)),
    );
  }

  get problems() {
    return this.state.incident ? {} : timeProblems(this.state);
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    this.outcome = null;
    if (changed.get('state')?.incident !== this.state.incident) {
      this.toggled.clear();
      this.findings.clear();
    }
    if (Object.keys(this.problems).length === 0) this.findings.run();
    else this.findings.clear();
  }

  /** @param {AbortSignal} signal */
  async load(signal) {
    const id = this.state.incident;
    const [answer, inEffect, registry] = await Promise.all([
      api.findings(id ? ALWAYS : scope(this.state, Date.now()), signal),
      silences(signal),
      api.registry(),
    ]);
    /** @type {Finding[]} */
    const findings = answer.findings;
    // An alert keeps its link when its finding turns out to be the consequence of another.
    const wanted = (
      findings.find(each => String(each.incident) === id) ?? findings.find(each => String(each.id) === id)
    )?.incident;
    return {
      all: incidents(findings.filter(each => !id || each.incident === wanted)),
      /** @type {import('./coverage.js').Coverage} */
      coverage: answer,
      silences: inEffect,
      registry,
      kinds: new Map(
        // The registry lacks the kinds that the operator declares.
        [
          ...findings
            .filter(each => !registry.findings.has(each.kind))
            .map(each => /** @type {const} */ ([each.kind, each])),
          ...registry.findings,
        ]
          .map(([kind, {title}]) => /** @type {[string, string]} */ ([kind, title ?? kind]))
          .sort(([, a], [, b]) => a.localeCompare(b)),
      ),
    };
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, pathTo('/diagnosis', {...this.state, ...change}));
  }

  /** @param {Promise<unknown>} request @param {string} done @param {string} refused */
  async act(request, done, refused) {
    try {
      await request;
      await this.report(done);
    } catch (error) {
      await this.report(`${refused} ${/** @type {Error} */ (error).message}`, {isRefused: true});
    }
  }

  /** Says what came of an action, and shows its effect. @param {string} text */
  async report(text, {isRefused = false} = {}) {
    this.outcome = {text, isRefused};
    this.findings.run();
    await this.updateComplete;
    this.renderRoot.querySelector('.outcome')?.scrollIntoView({block: 'nearest'});
  }

  /** @param {Finding} [finding] what the form starts with */
  silence(finding) {
    /** @type {any} */ (this.renderRoot.querySelector('silence-dialog')).open(
      finding
        ? {kind: finding.kind, subject: localName(namedSubjects(finding)[0] ?? '', finding.mesh), mesh: finding.mesh}
        : {kind: '', subject: '', mesh: this.state.mesh},
    );
  }

  render() {
    const loaded = this.findings.value;
    const write = (/** @type {Record<string, string>} */ change) => this.write(change);
    const {outcome} = this;
    return html`<div class="body">
        <div class="top">
          <h1>Diagnosis</h1>
          ${this.state.incident
            ? html`<a href=${pathTo('/diagnosis', {...this.state, incident: ''})}>All incidents</a>`
            : html`<mesh-chooser
                  .state=${this.state}
                  .watched=${loaded?.coverage.meshes}
                  @state-change=${detail(write)}
                ></mesh-chooser>
                <time-range .time=${this.state} @state-change=${detail(write)}></time-range>
                <button class="new-silence" @click=${() => this.silence()}>New silence…</button>`}
        </div>
        ${outcome
          ? html`<p class="notice outcome ${outcome.isRefused ? 'failure' : ''}" role="alert">${outcome.text}</p>`
          : ''}
        ${invalidFilters(this.problems, write) ?? this.findings.render('Loading findings', each => this.content(each))}
      </div>
      <silence-dialog
        .kinds=${loaded?.kinds ?? new Map()}
        .meshes=${loaded?.coverage.meshes.map(mesh => mesh.name) ?? []}
        @silenced=${detail(({until}) => this.report(`The silence is in effect until ${timeOf(until, Date.now())}.`))}
      ></silence-dialog>`;
  }

  /** @param {Loaded} loaded */
  content(loaded) {
    const {all, coverage, kinds} = loaded;
    const isUrgent = all.length > 0 && isOutOfDate(coverage);
    return html`${isUrgent ? notWatched(coverage) : ''} ${all.length === 0 ? this.nothing(coverage) : this.list(loaded)}
    ${this.state.incident ? '' : entryPoints(coverage)} ${isUrgent ? '' : notWatched(coverage)}
    ${silenceList(loaded.silences, kinds, ({id}) =>
      this.act(removeSilence(id), 'The silence is removed.', 'The silence was not removed.'),
    )}`;
  }

  /** @param {Loaded} loaded */
  list({all, registry, silences: inEffect}) {
    return html`${all.slice(0, MAX_SHOWN).map((each, index) => {
      const id = each.cause.incident;
      const isExpanded = this.toggled.get(id) ?? (index === 0 || (index < MAX_EXPANDED && each.isOpen));
      return incident(each, {
        registry,
        silences: inEffect,
        isExpanded,
        toggle: () => {
          this.toggled.set(id, !isExpanded);
          this.requestUpdate();
        },
        silence: finding => this.silence(finding),
        forget: (mesh, node) =>
          this.act(
            forget(mesh, node),
            `${node} is forgotten. It is watched again if it sends spans.`,
            `${node} was not forgotten.`,
          ),
      });
    })}
    ${all.length > MAX_SHOWN
      ? html`<p class="notice">
          ${all.length - MAX_SHOWN} older incidents are not shown; choose a shorter time range.
        </p>`
      : ''}`;
  }

  /** @param {import('./coverage.js').Coverage} coverage */
  nothing(coverage) {
    /** @param {string} heading @param {string} text */
    const state = (heading, text) => html`<page-state .heading=${heading} .text=${text}></page-state>`;
    if (this.state.incident) {
      return state(
        `There is no incident ${this.state.incident}`,
        'Late spans may have disproved it, or it is too old. A backend without --data forgets incidents when it stops.',
      );
    }
    if (isOutOfDate(coverage)) return state('The diagnosis is not up to date', 'Faults may be missing; see below.');
    if (coverage.forming) return state('The mesh is forming', `Nodes heard so far: ${coverage.nodes}.`);
    return coverage.nodes === 0
      ? state(
          'No nodes to watch',
          'The diagnosis reads spans as they arrive. For recorded spans, run: meshspan findings FILE',
        )
      : state('No findings in this time range', watched(coverage, this.state.mesh));
  }
}

customElements.define('diagnosis-view', DiagnosisView);
