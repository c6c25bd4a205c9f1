// @ts-check
import {LitElement, html, css, nothing} from 'lit';
import * as api from '../api.js';
import {VIEWS, entryOf} from '../views.js';
import {base, send} from './base.js';
import './find-box.js';
import {Loader} from './loader.js';
import {prefer, preference} from './preferences.js';
import {badge} from './stats.js';
import {currentTheme, switchTheme} from './theme.js';
import {pathTo} from '../model/route.js';
import {ALWAYS, TIME_DEFAULTS, interval, timeProblems} from '../model/time-range.js';
import {isUtc} from '../model/time.js';

/** New kinds of things are rare once there is data. */
const NAMES_REFRESH_MILLIS = 20_000;

const LOGO = html`<svg width="18" height="18" viewBox="0 0 16 16" aria-hidden="true">
  <rect x="1" y="2" width="14" height="3" rx="1.5" fill="var(--family-raft)"></rect>
  <rect x="4" y="7" width="8" height="3" rx="1.5" fill="var(--family-mesh)"></rect>
  <rect x="7" y="12" width="5" height="3" rx="1.5" fill="var(--family-mape_k)"></rect>
</svg>`;

/** The navigation with the open incidents, and the box that finds things. Sends `switch-zone` and `show-help`. */
class AppHeader extends LitElement {
  static properties = {view: {}, state: {}};
  static styles = [
    base,
    css`
      header {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 0 var(--s4);
        padding: 0 var(--s5);
        background: var(--panel);
        border-bottom: 1px solid var(--line);
      }
      .name {
        display: flex;
        align-items: center;
        gap: var(--s2);
        min-height: 48px;
        font-weight: 650;
        font-size: 16px;
        color: var(--ink);
      }
      nav {
        flex: 1 1 auto;
        display: flex;
        flex-wrap: wrap;
        gap: 0 var(--s4);
        white-space: nowrap;
      }
      nav a {
        color: var(--muted);
        line-height: 46px;
        border-bottom: 2px solid transparent;
        font-weight: 550;
      }
      nav a[aria-current] {
        color: var(--ink);
        border-color: var(--accent);
      }
      a:hover {
        color: var(--ink);
        text-decoration: none;
      }
      nav a:focus-visible {
        outline-offset: -2px;
      }
      find-box {
        flex: 1000 1 120px;
        max-width: 260px;
        min-width: 0;
      }
      .tools {
        display: flex;
      }
      .tools button {
        padding-inline: var(--s2);
      }
      @media (max-width: 1280px) {
        nav {
          order: 1;
          flex-basis: 100%;
        }
        nav a {
          line-height: 30px;
        }
        find-box {
          flex: 1 1 0;
          max-width: none;
        }
      }
      @media (max-width: 640px) {
        header {
          padding: 0 var(--s3);
          column-gap: var(--s2);
        }
        .name span,
        .help {
          display: none;
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {import('../views.js').View | undefined} */
    this.view = undefined;
    this.state = {...TIME_DEFAULTS, mesh: ''};
    this.scope = '';
    this.namesAskedAt = 0;
    /** @type {Loader<{counts: Record<string, number>}>} */
    this.names = new Loader(
      this,
      signal => {
        this.namesAskedAt = Date.now();
        return api.within('names', {}, {...interval(this.time, Date.now()), mesh: this.state.mesh}, signal);
      },
      () =>
        !Object.values(this.names.value?.counts ?? {}).some(Boolean) ||
        Date.now() - this.namesAskedAt > NAMES_REFRESH_MILLIS,
    );
    // The title of a tab matters most while another one is in front.
    this.open = new Loader(
      this,
      signal => this.loadOpen(signal),
      () => true,
    );
    this.open.loadsWhileHidden = true;
    // Views set the title too.
    this.titles = new MutationObserver(() => this.markTitle());
  }

  connectedCallback() {
    super.connectedCallback();
    this.open.run();
    this.titles.observe(document.head, {childList: true, subtree: true});
    window.addEventListener('meshspan-theme', () => this.requestUpdate());
  }

  get time() {
    return Object.keys(timeProblems(this.state)).length === 0 ? this.state : TIME_DEFAULTS;
  }

  /** The severities of the open incidents that alert, in all clusters. @param {AbortSignal} signal */
  async loadOpen(signal) {
    const [answer, {incidents}] = await Promise.all([
      api.findings({...ALWAYS, start: ALWAYS.end}, signal),
      import('../model/incidents.js'),
    ]);
    return incidents(answer.findings)
      .filter(({isOpen, isSilenced, cause}) => isOpen && !isSilenced && cause.severity !== 'info')
      .map(({cause}) => cause.severity);
  }

  /** A question mark while the backend does not say. */
  get openCount() {
    return this.open.error ? '?' : String(this.open.value?.length || '');
  }

  markTitle() {
    const title = (this.openCount && `(${this.openCount}) `) + document.title.replace(/^\((\d+|\?)\) /, '');
    if (title !== document.title) document.title = title;
  }

  willUpdate() {
    const {range, from, to, mesh} = this.state;
    const scope = [range, from, to, mesh].join();
    if (scope !== this.scope) this.names.run();
    this.scope = scope;
  }

  updated() {
    prefer('types', this.types);
    this.markTitle();
  }

  /** @param {import('../views.js').View} view */
  current(view) {
    if (view === this.view) return 'page';
    return view.path === this.view?.parent ? 'true' : nothing;
  }

  /** What has data. Counting may take seconds, and until then the last page's answer stands in. */
  get types() {
    const counts = this.names.value?.counts;
    const counted = counts && Object.keys(counts).filter(type => counts[type] > 0);
    return counted?.join(' ') ?? preference('types') ?? '';
  }

  /** @param {import('../views.js').View} view */
  isOffered(view) {
    const hasData = (/** @type {string} */ type) =>
      (this.names.error && !this.names.value) || this.types.split(' ').includes(type);
    return !view.parent && (!view.needs || this.current(view) !== nothing || hasData(view.needs));
  }

  render() {
    const tone = this.open.error ? 'none' : this.open.value?.includes('critical') ? 'bad' : 'warn';
    const count = this.openCount && html` <span title="Open incidents">${badge(this.openCount, tone)}</span>`;
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
    return html`<header>
      <a class="name" href=${pathTo('/')} aria-label="Meshspan">${LOGO}<span>Meshspan</span></a>
      <nav aria-label="Views">
        ${VIEWS.filter(view => this.isOffered(view)).map(
          view =>
            html`<a href=${entryOf(view)} aria-current=${this.current(view)}
              >${view.title}${view.path === '/incidents' ? count : ''}</a
            >`,
        )}
      </nav>
      <find-box .time=${this.time}></find-box>
      <div class="tools">
        <button
          class="plain zone"
          title="Times are in ${isUtc() ? `UTC. Switch to ${zone}` : `${zone}. Switch to UTC`} (u)"
          @click=${() => send(this, 'switch-zone')}
        >
          ${isUtc() ? 'UTC' : 'Local time'}
        </button>
        <button class="plain" @click=${switchTheme} title="Switch between light and dark (t)">
          ${currentTheme() === 'dark' ? 'Light' : 'Dark'}
        </button>
        <button
          class="plain help"
          @click=${() => send(this, 'show-help')}
          title="Keyboard shortcuts (?)"
          aria-label="Keyboard shortcuts"
        >
          ?
        </button>
      </div>
      <signed-in hidden></signed-in>
    </header>`;
  }
}
customElements.define('app-header', AppHeader);
