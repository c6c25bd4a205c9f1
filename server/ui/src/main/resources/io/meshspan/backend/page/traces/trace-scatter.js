// @ts-check
import {LitElement, html, css} from 'lit';
import {base, go, send} from '../parts/base.js';
import {Drawing} from '../parts/drawing.js';
import {hit, plot, selection} from '../model/scatter.js';
import {clock, duration} from '../model/time.js';
import {tracePath} from '../model/route.js';
import {fit} from '../draw/palette.js';
import {drawScatter} from '../draw/scatter.js';

const HEIGHT = 188;

/** Traces by start and duration. A click opens one. A drag sends `select-range`, and any press `interact`. */
class TraceScatter extends LitElement {
  static properties = {traces: {}, range: {}, hover: {state: true}, drag: {state: true}};
  static styles = [base, css`
    :host { position: relative; }
    canvas { display: block; cursor: crosshair; touch-action: pan-y; width: 100%; }
    .over { cursor: pointer; }
    .tip { position: absolute; pointer-events: none; background: var(--panel); color: var(--ink); border: 1px solid var(--line); border-radius: 6px; padding: 4px 10px; font-size: var(--small); box-shadow: 0 2px 10px rgb(0 0 0 / .12); max-width: 280px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; z-index: 2; }
  `];

  constructor() {
    super();
    /** @type {import('../model/summaries.js').Summary[]} */
    this.traces = [];
    /** @type {any} */
    this.range = null;
    /** @type {any} */
    this.hover = null;
    /** @type {any} */
    this.drag = null;
    this.layout = plot([], {start: 0n, end: 1n}, {width: 1, height: 1});
    this.drawing = new Drawing(this);
  }

  updated() {
    const canvas = this.renderRoot.querySelector('canvas');
    if (!canvas || this.clientWidth === 0) return;
    const size = {width: this.clientWidth, height: HEIGHT};
    this.layout = plot(this.traces, this.range, size);
    const hover = this.hover && this.layout.points.find(point => point.trace.id === this.hover.trace.id);
    drawScatter(fit(canvas, size.width, size.height), this.layout, this.range, this.drawing.colours, {drag: this.drag, hover});
  }

  /** @param {PointerEvent} event */
  down(event) {
    if (event.button !== 0) return;
    /** @type {Element} */ (event.currentTarget).setPointerCapture(event.pointerId);
    this.pressed = {x0: event.offsetX, y0: event.offsetY, x1: event.offsetX, y1: event.offsetY};
    send(this, 'interact');
  }

  /** @param {PointerEvent} event */
  move(event) {
    if (this.pressed) {
      Object.assign(this.pressed, {x1: event.offsetX, y1: event.offsetY});
      if (Math.abs(this.pressed.x1 - this.pressed.x0) > 5) this.drag = {...this.pressed};
    } else {
      this.hover = hit(this.layout.points, event.offsetX, event.offsetY);
    }
  }

  /** @param {PointerEvent} event */
  up(event) {
    const {drag, layout} = this;
    this.pressed = null;
    this.drag = null;
    if (drag) send(this, 'select-range', selection(layout.scale, drag));
    else if (event.type === 'pointerup') {
      const point = hit(layout.points, event.offsetX, event.offsetY);
      if (point) go(this, tracePath(point.trace.id));
    }
  }

  render() {
    const {hover} = this;
    return html`<canvas class="dots ${hover ? 'over' : ''}" role="img" aria-label="Scatter plot of the traces in the list below, by start and duration"
        @pointerdown=${this.down} @pointermove=${this.move} @pointerup=${this.up}
        @pointercancel=${this.up} @pointerleave=${() => { this.hover = null; }}></canvas>
      ${hover ? html`<div class="tip" .style=${this.tipPlace(hover)}>${hover.trace.name} · ${duration(hover.trace.duration)} · ${clock(hover.trace.start)}
        ${hover.trace.errorCount ? html`<span class="error">· ${hover.trace.errorCount} errors</span>` : ''}</div>` : ''}`;
  }

  /** @param {import('../model/scatter.js').Point} point */
  tipPlace({x, y}) {
    const side = x > this.clientWidth / 2 ? `right:${this.clientWidth - x + 12}px` : `left:${x + 12}px`;
    return `${side};top:${Math.max(0, y - 14)}px`;
  }
}
customElements.define('trace-scatter', TraceScatter);
