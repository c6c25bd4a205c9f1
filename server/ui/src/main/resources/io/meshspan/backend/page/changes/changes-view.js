// @ts-check
import {LitElement, html} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {pathTo, readState} from '../model/route.js';
import {isLive, scope, timeProblems} from '../model/time-range.js';
import {base, detail, go, value} from '../parts/base.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import '../parts/time-range.js';
import './change-report.js';

/** @param {URL} url */
export const view = url => html`<changes-view .state=${readState(url, {service: '', incident: ''})}></changes-view>`;

/** The change report of a time range or of an incident, for all services or one. */
class ChangesView extends LitElement {
  static properties = {state: {}};
  static styles = [base, panels];

  constructor() {
    super();
    /** @type {any} */
    this.state = {};
    /** @type {Loader<import('./change-report.js').Report>} */
    this.report = new Loader(
      this,
      signal => {
        const {incident, service} = this.state;
        return incident
          ? api.ask(`/api/meshspan/changes?${new URLSearchParams({incident, service})}`, signal)
          : api.within('changes', {service}, scope(this.state, Date.now()), signal);
      },
      () => this.isValid && isLive(this.state),
    );
    /** @type {Loader<{services: {name: string}[]}>} */
    this.services = new Loader(this, api.services);
  }

  get isValid() {
    return Object.keys(timeProblems(this.state)).length === 0;
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has('state')) return;
    if (!this.services.value) this.services.run();
    if (this.isValid) this.report.restart();
    else this.report.clear();
  }

  render() {
    const {incident, service} = this.state;
    const write = (/** @type {Record<string, string>} */ change) =>
      go(this, pathTo('/changes', {...this.state, ...change}));
    const names = new Set([service, ...(this.services.value?.services ?? []).map(({name}) => name)].filter(Boolean));
    return html`<div class="body">
      <div class="top">
        <h1>
          Changes
          ${incident
            ? html`of <a href=${pathTo(`/incident/${encodeURIComponent(incident)}`)}>incident ${incident}</a>`
            : ''}
        </h1>
        <select aria-label="Service" @change=${value(name => write({service: name}))}>
          <option value="" .selected=${!service}>All services</option>
          ${[...names].map(name => html`<option value=${name} .selected=${name === service}>${name}</option>`)}
        </select>
        ${incident
          ? ''
          : html`<mesh-chooser .state=${this.state} @state-change=${detail(write)}></mesh-chooser>
              <time-range .time=${this.state} @state-change=${detail(write)}></time-range>`}
      </div>
      ${invalidFilters(timeProblems(this.state), write) ??
      this.report.render(
        'Comparing with the time before',
        report => html`<change-report class="panel" .report=${report}></change-report>`,
      )}
    </div>`;
  }
}
customElements.define('changes-view', ChangesView);
