// @ts-check
import {palette} from '../draw/palette.js';

/** Reactive controller for elements with a canvas: updates them when their size or the colours of the page change. */
export class Drawing {
  /** @type {Record<string, string> | null} */
  #colours = null;

  /** @param {import('lit').LitElement} host */
  constructor(host) {
    this.host = host;
    this.sizes = new ResizeObserver(() => host.requestUpdate());
    this.recolour = () => {
      this.#colours = null;
      host.requestUpdate();
    };
    host.addController(this);
  }

  hostConnected() {
    this.sizes.observe(this.host);
    window.addEventListener('meshspan-theme', this.recolour);
  }

  hostDisconnected() {
    this.sizes.disconnect();
    window.removeEventListener('meshspan-theme', this.recolour);
  }

  /** The colours of tokens.css, resolved. */
  get colours() {
    return (this.#colours ??= palette());
  }
}
