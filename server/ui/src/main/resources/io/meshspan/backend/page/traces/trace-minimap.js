// @ts-check
import {LitElement, html, css} from 'lit';
import {base, send} from '../parts/base.js';
import {Drawing} from '../parts/drawing.js';
import {zoomOf} from '../model/waterfall.js';
import {fit} from '../draw/palette.js';
import {drawMinimap} from '../draw/minimap.js';

const HEIGHT = 48;

/** The whole trace at a small scale. Dragging over it zooms, with `state-change`. */
class TraceMinimap extends LitElement {
  static properties = {trace: {}, zoom: {}, drag: {state: true}};
  static styles = [
    base,
    css`
      canvas {
        display: block;
        cursor: ew-resize;
        background: var(--panel);
        border-bottom: 1px solid var(--line);
        touch-action: none;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {any} */
    this.trace = null;
    this.zoom = '';
    /** @type {{from: number, to: number} | null} */
    this.drag = null;
    /** @type {number | null} */
    this.start = null;
    this.drawing = new Drawing(this);
  }

  updated() {
    const size = {width: this.clientWidth, height: HEIGHT};
    const canvas = /** @type {HTMLCanvasElement} */ (this.renderRoot.querySelector('canvas'));
    const shown = this.drag ?? zoomOf(this.zoom, this.trace.length);
    drawMinimap(fit(canvas, size.width, size.height), this.trace, shown, size, this.drawing.colours);
  }

  /** @param {PointerEvent} event */
  timeAt(event) {
    return Math.round(Math.min(1, Math.max(0, event.offsetX / this.clientWidth)) * this.trace.length);
  }

  /** @param {PointerEvent} event */
  down(event) {
    /** @type {Element} */ (event.currentTarget).setPointerCapture(event.pointerId);
    this.start = this.timeAt(event);
  }

  /** @param {PointerEvent} event */
  move(event) {
    if (this.start === null) return;
    const now = this.timeAt(event);
    this.drag = {from: Math.min(this.start, now), to: Math.max(this.start, now)};
  }

  up() {
    const {drag} = this;
    this.start = null;
    this.drag = null;
    if (drag && drag.to - drag.from > this.trace.length / 500)
      send(this, 'state-change', {zoom: `${drag.from}-${drag.to}`});
  }

  render() {
    return html`<canvas
      aria-hidden="true"
      title="Drag to zoom"
      @pointerdown=${this.down}
      @pointermove=${this.move}
      @pointerup=${this.up}
      @pointercancel=${this.up}
    ></canvas>`;
  }
}
customElements.define('trace-minimap', TraceMinimap);
