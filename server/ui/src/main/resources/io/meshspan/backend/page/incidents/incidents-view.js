// @ts-check
import {LitElement, html} from 'lit';
import {panels} from '../charts/styles.js';
import {base, detail, go} from '../parts/base.js';
import {incidentRows} from '../parts/incident-rows.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/time-range.js';
import {pathTo, readState} from '../model/route.js';
import {isFixed, isLive, scope, timeProblems} from '../model/time-range.js';
import {findingsOf} from '../model/incidents.js';
import {Actions} from './actions.js';
import {isOutOfDate, notWatched, watched} from './coverage.js';
import {entryPoints} from './entry-points.js';
import {loadIncidents} from './requests.js';
import {silenceList} from './silence-list.js';
import {incidentStyles} from './styles.js';

const MAX_SHOWN = 200;

/** @param {URL} url */
export const view = url => html`<incidents-view .state=${readState(url, {})}></incidents-view>`;

/** The incidents of a time range, open ones first, and the silences. */
class IncidentsView extends LitElement {
  static properties = {state: {}};
  static styles = [base, panels, incidentStyles];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    this.incidents = new Loader(
      this,
      signal => loadIncidents(scope(this.state, Date.now()), signal),
      () => this.isValid && isLive(this.state),
    );
    this.actions = new Actions(this, () => this.incidents.run());
  }

  get isValid() {
    return Object.keys(timeProblems(this.state)).length === 0;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    this.actions.outcome = null;
    if (this.isValid) this.incidents.run();
    else this.incidents.clear();
  }

  render() {
    const loaded = this.incidents.value;
    const write = (/** @type {Record<string, string>} */ change) =>
      go(this, pathTo('/incidents', {...this.state, ...change}));
    return html`<div class="body">
      <div class="top">
        <h1>Incidents</h1>
        <mesh-chooser
          .state=${this.state}
          .watched=${loaded?.coverage.meshes}
          @state-change=${detail(write)}
        ></mesh-chooser>
        <time-range .time=${this.state} @state-change=${detail(write)}></time-range>
        <button
          class="new-silence"
          @click=${() => this.actions.silence({kind: '', subject: '', mesh: this.state.mesh})}
        >
          New silence…
        </button>
      </div>
      ${this.actions.render(loaded, loaded?.all.flatMap(findingsOf))}
      ${invalidFilters(timeProblems(this.state), write) ??
      this.incidents.render('Loading incidents', each => this.content(each))}
    </div>`;
  }

  /** @param {import('./requests.js').Loaded} loaded */
  content({all, coverage, silences, kinds}) {
    const shown = all.slice(0, MAX_SHOWN);
    const isUrgent = all.length > 0 && isOutOfDate(coverage);
    return html`${isUrgent ? notWatched(coverage) : ''} ${all.length === 0 ? this.nothing(coverage) : ''}
    ${incidentRows(shown, {most: MAX_SHOWN, mostHints: MAX_SHOWN})}
    ${all.length > MAX_SHOWN
      ? html`<p class="notice">Only the newest ${MAX_SHOWN} are shown. Choose a shorter time range.</p>`
      : ''}
    ${silenceList(silences, kinds, ({id}) => this.actions.removeSilence(id))} ${entryPoints(coverage)}
    ${isUrgent ? '' : notWatched(coverage)}`;
  }

  /** @param {import('./coverage.js').Coverage} coverage */
  nothing(coverage) {
    /** @param {string} heading @param {string} text */
    const state = (heading, text) => html`<page-state .heading=${heading} .text=${text}></page-state>`;
    if (isOutOfDate(coverage)) return state('The diagnosis is not up to date', 'Faults may be missing; see below.');
    if (coverage.forming) return state('The cluster is starting', `Nodes seen so far: ${coverage.nodes}.`);
    if (coverage.nodes === 0) {
      return state(
        'No nodes to watch',
        'The diagnosis reads spans as they arrive. For recorded spans, run: meshspan findings FILE',
      );
    }
    return state('No incidents in this time range', isFixed(this.state) ? '' : watched(coverage, this.state.mesh));
  }
}

customElements.define('incidents-view', IncidentsView);
