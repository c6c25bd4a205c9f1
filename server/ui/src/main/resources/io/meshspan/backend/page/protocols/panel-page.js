// @ts-check
// The frame of the pages that consist of panels: brokers, topics, consumer groups and protocols. It has the filters and
// the time range, and loads each part of a page separately.
import {LitElement, adoptStyles, html} from 'lit';
import * as api from '../api.js';
import {panels} from '../charts/styles.js';
import {pathTo, readState} from '../model/route.js';
import {epochNanos, millis} from '../model/sums.js';
import {interval, isLive, stored, timeProblems} from '../model/time-range.js';
import {CUT} from '../model/warnings.js';
import {base, detail, go, value} from '../parts/base.js';
import {incidentRows} from '../parts/incident-rows.js';
import {invalidFilters} from '../parts/invalid-filters.js';
import {Loader} from '../parts/loader.js';
import '../parts/mesh-chooser.js';
import {badge} from '../parts/stats.js';
import {warn} from '../parts/store-warnings.js';
import '../parts/time-range.js';
import {arrange, content} from './page-content.js';
import {pageStyles} from './page-styles.js';

/**
 * @typedef {import('../model/incidents.js').Finding} Finding
 * @typedef {import('../charts/frame.js').Frame} Frame
 * @typedef {import('./family.js').Data} Data
 * @typedef {object} Panel
 * @property {string} title @property {string} source the one that limits its time @property {string[]} [sources] if several do
 * @property {string[]} [shows] the kinds of findings that have it as their chart; others have the first panel
 * @property {boolean} [isSummary] it is about the end of the time range, and the chart only of the findings that it shows
 * @property {boolean} [isBare] it shows its title only beside the panels of other clusters
 * @property {(frame: Frame, title: string) => unknown} draw null where there is nothing to show
 * @typedef {object} Summary a cluster at the end of the time range
 * @property {Parameters<typeof import('../parts/stats.js').stats>[0]} figures @property {[string, import('../parts/stats.js').Tone]} [state]
 * @property {string} [silentSince] epoch nanoseconds; set if the last report is too old to describe that time
 * @typedef {object} Part what one request adds to a page
 * @property {(state: any, scope: api.Scope, signal: AbortSignal) => Promise<Data>} load
 * @property {(items: any, selection: any) => Panel[]} [panels] of one cluster, with the items of all loaded parts
 * @property {string} [fold] the label of the button that opens it; it is not loaded before
 * @property {number} [refreshMillis] for data that rarely changes
 * @typedef {object} Page
 * @property {string} path @property {Record<string, string>} parameters its own in the URL, with their defaults
 * @property {(state: any) => string} title @property {[title: string, path: string]} [parent]
 * @property {Part[]} parts the first is the main one
 * @property {(state: any) => unknown} [link] beside its title
 * @property {(state: any, write: (change: Record<string, string>) => void) => unknown} [filter] its field, or the
 *   placeholder of a plain one
 * @property {(finding: Finding, items: any, selection: any) => boolean} concerns
 * @property {(items: any, selection: any, frame: Frame) => Summary | undefined} [summary]
 * @property {(context: Context) => unknown} empty what it shows without any panel
 * @property {(context: Context) => unknown} [footer]
 * @property {(data: Data) => string | undefined} [forwardsTo] the page that has this data instead
 * @property {() => import('lit').CSSResult[] | undefined} [styles]
 * @typedef {{data: Data, selection: any, frame: Frame, isCut: boolean}} Context isCut: a panel lacks a part of the time
 */
/**
 * @template [P={}] the page's parameters
 * @typedef {P & {pathWith: (change: Record<string, string>) => string, registry: import('../model/registry.js').Registry,
 *   mesh: string}} Selection mesh: what a link to another page must name
 */

const MOST_PARTS = 3;
const MOST_RESOLVED = 2;
const TYPING_MILLIS = 300;

/** The parts of one refresh share one request for the time of the oldest span. */
const STATUS_MILLIS = 1000;

/** @param {Page} page @param {URL} url @param {unknown} [above] its heading */
export const panelPage = (page, url, above) =>
  html`<panel-page .page=${page} .state=${readState(url, page.parameters)}>${above}</panel-page>`;

class PanelPage extends LitElement {
  static properties = {page: {}, state: {}};

  static styles = [base, panels, pageStyles];

  constructor() {
    super();
    this.page = /** @type {Page} */ ({});
    /** @type {any} */
    this.state = {};
    this.isHeld = false;
    this.typing = 0;
    /** The label of what was selected at the last rendering. @type {string | undefined} */
    this.selected = undefined;
    /** @type {import('lit').CSSResult[] | undefined} */
    this.adopted = undefined;
    /** @type {{at: number, answer: Promise<any>} | undefined} */
    this.status = undefined;
    this.findings = new Loader(
      this,
      async signal => {
        const {start, end} = interval(this.state, Date.now());
        const [answer, registry] = await Promise.all([
          api.findings({start, end, mesh: this.state.mesh}, signal),
          api.registry(),
        ]);
        return {all: /** @type {Finding[]} */ (answer.findings), registry, from: millis(start), to: millis(end)};
      },
      () => this.refreshes,
    );
    this.parts = Array.from({length: MOST_PARTS}, (_, index) => this.loaderOf(index));
  }

  /** @param {number} index of a part */
  loaderOf(index) {
    let loadedAt = 0;
    return new Loader(
      this,
      async signal => {
        loadedAt = Date.now();
        const {page, state} = this;
        const status = await this.backendStatus();
        const scope = {...stored(interval(state, Date.now()), status), mesh: state.mesh};
        const [data, registry] = await Promise.all([page.parts[index].load(state, scope, signal), api.registry()]);
        if (Object.values(data).some(each => !each.isList && each.readFrom > millis(scope.start))) warn([CUT], signal);
        const maxSilence = millis(status.maxSilenceNano);
        return {data, state, registry, from: millis(scope.start), to: millis(scope.end), maxSilence};
      },
      () => this.refreshes && this.isOpen(index) && Date.now() - loadedAt > (this.page.parts[index].refreshMillis ?? 0),
    );
  }

  backendStatus() {
    if (!this.status || Date.now() - this.status.at > STATUS_MILLIS)
      this.status = {at: Date.now(), answer: api.status()};
    return this.status.answer;
  }

  get isValid() {
    return Object.keys(timeProblems(this.state)).length === 0;
  }

  get refreshes() {
    return this.isValid && isLive(this.state) && !this.isHeld;
  }

  /** @param {number} index of a part */
  isOpen(index) {
    const part = this.page.parts[index];
    return part !== undefined && (!part.fold || this.state.details === 'on');
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.typing);
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    const styles = this.page.styles?.();
    if (styles !== this.adopted)
      adoptStyles(/** @type {ShadowRoot} */ (this.renderRoot), [...PanelPage.styles, ...(styles ?? [])]);
    this.adopted = styles;
    if (!changed.has('state')) return;
    this.isHeld = false;
    document.title = `${this.page.title(this.state)} · Meshspan`;
    const isOther = changed.has('page') || changed.get('state')?.name !== this.state.name;
    if (isOther) clearTimeout(this.typing);
    [this.findings, ...this.parts].forEach((loader, index) => {
      const isWanted = this.isValid && (index === 0 || this.isOpen(index - 1));
      if (isOther || !isWanted) loader.clear();
      if (isWanted) loader.run();
    });
  }

  updated() {
    const main = this.parts[0].value;
    const path = main && this.page.forwardsTo?.(main.data);
    if (path) go(this, pathTo(path), 'replace');
    // Scrolls to what the reader has just selected.
    const element = this.renderRoot.querySelector('.selected');
    const selected = main && (element?.getAttribute('aria-label') ?? '');
    if (this.selected !== undefined && selected !== this.selected) element?.scrollIntoView({block: 'nearest'});
    this.selected = selected;
  }

  /** @param {Record<string, string>} change */
  pathWith(change) {
    return pathTo(this.page.path, {...this.state, ...change}, this.page.parameters);
  }

  /** @param {Record<string, string>} change */
  write(change) {
    go(this, this.pathWith(change));
  }

  render() {
    const {page, state} = this;
    const first = this.parts[0].value ?? this.findings.value;
    const loaded = this.parts.map(part => part.value?.data);
    // Panels must not read old data as the answer to new parameters.
    const selection = {
      ...(this.parts[0].value?.state ?? state),
      pathWith: this.pathWith.bind(this),
      registry: first?.registry,
    };
    const shown = first && arrange(page, loaded, this.findings.value?.all ?? [], selection, first);
    const [only, other] = shown?.clusters ?? [];
    return html`<div
      class="body"
      @hold-chart=${detail(isHeld => (this.isHeld = isHeld))}
      @select-time=${detail(([from, to]) => this.write({from: `${epochNanos(from)}`, to: `${epochNanos(to)}`}))}
    >
      <slot></slot>
      <div class="top">
        <div class="heading">
          ${page.parent
            ? html`<a href=${pathTo(page.parent[1])}>${page.parent[0]}</a><span aria-hidden="true">/</span>`
            : ''}
          <h1><bdi>${page.title(state)}</bdi></h1>
          ${only?.label && !other ? badge(...only.label) : ''}
        </div>
        ${page.link?.(state)} ${this.filterField()}
        <mesh-chooser .state=${state} @state-change=${detail(change => this.write(change))}></mesh-chooser>
        <time-range
          .time=${state}
          .isLive=${isLive(state)}
          @state-change=${detail(change => this.write(change))}
          @switch-live=${() => this.write({live: isLive(state) ? 'off' : 'on'})}
        ></time-range>
      </div>
      ${invalidFilters(timeProblems(state), change => this.write(change)) ??
      html`${rowsOf(shown?.incidents ?? [])}
      ${this.parts[0].render(
        'Loading spans',
        () => shown && html`${content(shown, this.foldButton())}${this.otherStates()}`,
      )}`}
    </div>`;
  }

  filterField() {
    const field = this.page.filter?.(this.state, change => this.write(change));
    if (typeof field !== 'string') return field;
    /** @param {number} millis */
    const after = millis =>
      value(filter => {
        clearTimeout(this.typing);
        this.typing = setTimeout(() => go(this, this.pathWith({filter}), 'replace'), millis);
      });
    return html`<input
      type="search"
      name="filter"
      aria-label=${field}
      placeholder=${field}
      .value=${this.state.filter}
      @input=${after(TYPING_MILLIS)}
      @change=${after(0)}
    />`;
  }

  foldButton() {
    const label = this.page.parts.find(part => part.fold)?.fold;
    const isOpen = this.state.details === 'on';
    return label
      ? html`<button
          class="fold"
          aria-expanded=${isOpen}
          @click=${() => go(this, this.pathWith({details: isOpen ? '' : 'on'}), 'replace')}
        >
          ${label}
        </button>`
      : '';
  }

  /** The state of the requests beside the main one. If that has failed too, its error says enough. */
  otherStates() {
    if (this.parts[0].error) return '';
    const others = this.parts.filter((_, index) => index > 0 && this.isOpen(index));
    return html`${failure('Incidents', this.findings)}${others.map(loader => failure('A part of this page', loader))}
    ${others.some(({value, error}) => !value && !error)
      ? html`<p class="muted small" role="status">Loading more…</p>`
      : ''}`;
  }
}

/** Resolved incidents must not push the figures down. @param {import('../model/incidents.js').Incident[]} all open ones first */
const rowsOf = all => incidentRows(all, all[MOST_RESOLVED]?.isOpen ? {} : {most: MOST_RESOLVED});

/** @param {string} what @param {Loader<any>} loader */
const failure = (what, {error}) =>
  error ? html`<p class="notice" role="alert">${what} could not be loaded. ${error.title}: ${error.message}</p>` : '';

customElements.define('panel-page', PanelPage);
