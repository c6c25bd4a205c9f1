// @ts-check
import {html} from 'lit';
import {ApiError, status} from '../api.js';
import './page-state.js';

const RETRY_MILLIS = 3000;

/** A live view rests three times as long as it loaded, so that an open tab does not keep the backend busy. */
const MAX_REST_MILLIS = 12_000;

/** For a module that a click needs: an upgraded backend no longer has this page's version. @param {unknown} error @returns {Promise<never>} */
export async function reloadPage(error) {
  await status();
  location.reload();
  throw error;
}

/**
 * Reactive controller that loads what an element shows. A new load aborts the one before it, and so does leaving the
 * page. A value stays while a newer one loads, and while the backend is unavailable; then it loads again every few
 * seconds.
 *
 * @template T
 */
export class Loader {
  /** @type {T | undefined} */
  value;
  /** @type {ApiError | null} */
  error = null;
  /** Whether the reader looks at something that a live view must not replace. */
  isPaused = false;
  loadsWhileHidden = false;
  /** @type {AbortController | null} */
  #request = null;
  /** The load of the value. Aborting it ends the store's warnings about it. @type {AbortController | undefined} */
  #shown;
  #timer = 0;
  #restsUntil = 0;

  /**
   * @param {import('lit').ReactiveControllerHost} host
   * @param {(signal: AbortSignal) => Promise<T>} load
   * @param {() => boolean} [isLive] whether to load again every few seconds
   */
  constructor(host, load, isLive = () => false) {
    this.host = host;
    this.load = load;
    this.isLive = isLive;
    host.addController(this);
  }

  hostConnected() {
    this.#timer = setInterval(() => this.#tick(), RETRY_MILLIS);
  }

  hostDisconnected() {
    clearInterval(this.#timer);
    this.#shown?.abort();
    this.#request?.abort();
    this.#request = null;
  }

  #tick() {
    const isDue =
      (this.isLive() && !this.isPaused && performance.now() >= this.#restsUntil) || this.error?.kind === 'unavailable';
    if (isDue && !this.#request && (this.loadsWhileHidden || !document.hidden)) this.#start(); // a slow answer is waited for
  }

  /** Stops live updates until the next load. */
  pause() {
    this.isPaused = this.isLive();
    this.host.requestUpdate();
  }

  /** Forgets the value, which then belongs to something else, and aborts its request. */
  clear() {
    this.#shown?.abort();
    this.#request?.abort();
    this.#request = null;
    this.value = undefined;
    this.error = null;
  }

  /** Forgets the value and loads. */
  restart() {
    this.clear();
    return this.run();
  }

  /** Loads now, and continues live updates. */
  run() {
    this.isPaused = false;
    return this.#start();
  }

  async #start() {
    this.#request?.abort();
    const request = (this.#request = new AbortController());
    const startedAt = performance.now();
    this.host.requestUpdate();
    try {
      const value = await this.load(request.signal);
      if (request.signal.aborted) return;
      this.#restsUntil = performance.now() + Math.min(MAX_REST_MILLIS, 3 * (performance.now() - startedAt));
      this.#shown?.abort();
      this.#shown = request;
      this.value = value;
      this.error = null;
    } catch (error) {
      if (request.signal.aborted) return;
      request.abort();
      this.error =
        error instanceof ApiError ? error : new ApiError('The response could not be read', String(error), 'rejected');
      if (this.error.kind === 'rejected') this.value = undefined; // it would look like the answer to this request
    }
    this.#request = null;
    this.host.requestUpdate();
  }

  /**
   * The value, or why there is none.
   * @param {string} loading what to show while it loads
   * @param {(value: T) => unknown} show
   * @param {unknown} [other] what else to offer after an error
   */
  render(loading, show, other) {
    const {error, value} = this;
    if (value === undefined && !error) return html`<page-state kind="loading" .heading=${loading}></page-state>`;
    const retry = html`<button @click=${() => this.run()}>Try again</button>`;
    return html`${this.#request ? html`<div class="progress" role="progressbar" aria-label=${loading}></div>` : ''}
    ${value === undefined
      ? html`<page-state kind="error" .heading=${error?.title} .text=${error?.message}>${retry} ${other}</page-state>`
      : html`${error
          ? html`<p class="notice failure" role="alert">
              <strong>${error.title}.</strong> ${error.message} The data below may be out of date. ${retry}
            </p>`
          : ''}${show(value)}`}`;
  }
}
