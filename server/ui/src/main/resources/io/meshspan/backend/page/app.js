// @ts-check
import {LitElement, html} from 'lit';
import {keyed} from 'lit/directives/keyed.js';
import * as api from './api.js';
import {VIEWS, entryOf, viewAt} from './views.js';
import {normalize, pathTo, readState, withoutBase} from './model/route.js';
import {keepScope} from './model/time-range.js';
import {isUtc, useUtc} from './model/time.js';
import {base} from './parts/base.js';
import {Loader, reloadPage} from './parts/loader.js';
import {prefer, preference} from './parts/preferences.js';
import {Shortcuts} from './parts/shortcuts.js';
import {applyTheme, switchTheme} from './parts/theme.js';
import './parts/app-header.js';
import './parts/page-state.js';

/** A shared link shows the same times as its sender saw. @param {URL} url */
function withZone(url) {
  if (isUtc()) url.searchParams.set('tz', 'utc');
  else if (url.searchParams.has('tz')) url.searchParams.delete('tz');
  return url;
}

/** The frame of the page: the header, and the view that the URL names. */
class MeshspanApp extends LitElement {
  static properties = {url: {state: true}};
  static styles = base;

  constructor() {
    super();
    this.url = new URL('about:blank');
    /** @type {import('./views.js').View | undefined} */
    this.view = undefined;
    this.hasFailed = false;
    /** @type {unknown} the module whose view is in content */
    this.shown = undefined;
    this.modules = new Loader(this, signal => this.loadModule(signal));
    new Shortcuts(this, 'Everywhere', [
      ['Show keyboard shortcuts', {'?': () => this.help()}],
      ['Find by name, trace ID or TraceQL', {f: () => this.find(), '/': () => this.find()}],
      ['Switch between local time and UTC', {u: () => this.switchZone()}],
      ['Switch between light and dark', {t: switchTheme}],
      ...VIEWS.filter(view => view.key).map(view =>
        /** @type {import('./parts/shortcuts.js').Shortcut} */ ([`Go to ${view.title}`, {[view.key ?? '']: () => this.goTo({path: entryOf(view)})}])),
    ]);
    this.addEventListener('meshspan-go', event => this.goTo(/** @type {CustomEvent} */ (event).detail));
    this.addEventListener('click', event => this.followLink(event));
  }

  connectedCallback() {
    super.connectedCallback();
    window.addEventListener('popstate', () => {
      this.readUrl();
      const top = history.state?.scrollY;
      if (top) import('./parts/scroll.js').then(({restoreScroll}) => restoreScroll(top));
      history.replaceState(null, '');
    });
    useUtc((new URLSearchParams(location.search).get('tz') ?? preference('zone'))?.toLowerCase() === 'utc');
    applyTheme();
    this.readUrl();
  }

  readUrl() {
    const url = withZone(normalize(withoutBase(location.href)));
    if (pathTo(url.pathname) !== location.pathname || url.searchParams.has('tz') !== new URL(location.href).searchParams.has('tz')) history.replaceState(null, '', url.origin + pathTo(url.pathname) + url.search + url.hash);
    const view = viewAt(url.pathname);
    if (url.pathname !== this.url.pathname) document.title = `${view?.title ?? 'Page not found'} · Meshspan`;
    const isOther = view !== this.view;
    this.view = view;
    this.url = url;
    if (isOther && view) this.modules.restart();
  }

  /** @param {AbortSignal} signal */
  async loadModule(signal) {
    const isRetry = this.hasFailed;
    try {
      if (this.view && !isRetry) return await this.view.load();
    } catch {
      this.hasFailed = true;
    }
    await api.status(signal); // fails with the reason where the backend does not respond
    if (isRetry) location.reload(); // browsers do not load a module again that failed in the same document
    throw new api.ApiError('This view could not be loaded', 'The backend did not send all of its files.', 'rejected');
  }

  /** @param {{path: string, how?: 'push' | 'replace'}} link */
  goTo({path, how = 'push'}) {
    const url = withZone(new URL(path, location.href));
    const isOtherView = url.pathname !== location.pathname;
    if (isOtherView) keepScope(url, this.url);
    if (url.href === location.href) return;
    if (isOtherView) history.replaceState({scrollY}, '');
    if (how === 'replace') history.replaceState(null, '', url);
    else history.pushState(null, '', url);
    this.readUrl();
    if (isOtherView) window.scrollTo(0, 0);
  }

  /** Opens links to views without loading the page again; the browser opens all others. @param {MouseEvent} event */
  followLink(event) {
    if (event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
    const link = event.composedPath().find(node => node instanceof Element && node.matches('a[href]:not([target])'));
    const url = link instanceof Element && withoutBase(link.getAttribute('href') ?? '');
    if (!url || url.origin !== location.origin || !viewAt(normalize(url).pathname)) return;
    event.preventDefault();
    this.goTo({path: pathTo(url.pathname) + url.search});
  }

  switchZone() {
    useUtc(!isUtc());
    prefer('zone', isUtc() ? 'utc' : 'local');
    this.readUrl();
  }

  find() {
    /** @type {any} */ (this.renderRoot.querySelector('app-header')).renderRoot.querySelector('find-box').input.focus();
  }

  async help() {
    await import('./parts/shortcut-help.js').catch(reloadPage);
    /** @type {any} */ (this.renderRoot.querySelector('shortcut-help')).open();
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    const module = this.modules.value;
    if (module && (changed.has('url') || module !== this.shown)) this.content = module.view(this.url);
    this.shown = module;
  }

  render() {
    return html`
      <app-header .view=${this.view} .state=${readState(this.url, {})} @switch-zone=${this.switchZone} @show-help=${this.help}></app-header>
      <store-warnings></store-warnings>
      <main>${this.view ? this.modules.render('Loading', () => keyed(isUtc(), this.content))
        : html`<page-state heading="Page not found" .text=${this.url.pathname}><a href=${pathTo('/')}>Go to the overview</a></page-state>`}</main>
      <shortcut-help></shortcut-help>`;
  }
}
customElements.define('meshspan-app', MeshspanApp);
