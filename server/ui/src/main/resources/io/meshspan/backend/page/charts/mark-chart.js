// @ts-check
import {LitElement, html, css} from 'lit';
import {base, go} from '../parts/base.js';
import {Drawing} from '../parts/drawing.js';
import {fit} from '../draw/palette.js';
import {pointAt} from './crosshair.js';
import {drawScene} from './scene.js';

/** @typedef {import('./scene.js').Scene} Scene */

const REACH = 12;
const MIN_DRAG = 6;

/**
 * A canvas with marks, each of which opens its trace. The arrow keys go from mark to mark, and screen readers hear
 * their labels. Dragging over a time axis sends `select-time`; pointing and focus send `hold-chart`.
 */
class MarkChart extends LitElement {
  static properties = {layout: {}, label: {}, chosen: {state: true}, drag: {state: true}};
  static styles = [
    base,
    css`
      :host {
        position: relative;
        min-width: 0;
      }
      div[tabindex] {
        overflow: hidden;
        touch-action: pan-y;
      }
      canvas {
        display: block;
      }
      .pointing {
        cursor: pointer;
      }
      .tip {
        position: absolute;
        z-index: 3;
        width: max-content;
        max-width: min(340px, 90%);
        padding: var(--s1) var(--s2);
        border-radius: 6px;
        background: var(--ink);
        color: var(--panel);
        font-size: var(--small);
        pointer-events: none;
        overflow-wrap: anywhere;
      }
      .selection {
        position: absolute;
        top: 0;
        bottom: 0;
        background: var(--accent);
        opacity: 0.18;
        pointer-events: none;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {(width: number) => Scene} */
    this.layout = () => ({height: 0, areas: [], lines: [], marks: [], texts: []});
    this.scene = this.layout(0);
    this.label = '';
    this.width = 0;
    this.chosen = -1;
    /** @type {{from: number, to: number} | null} */
    this.drag = null;
    this.drawing = new Drawing(this);
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has('layout') && this.width === this.clientWidth) return;
    this.width = this.clientWidth;
    this.scene = this.layout(Math.max(200, this.width));
    this.chosen = Math.min(this.chosen, this.scene.marks.length - 1);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    pointAt();
  }

  updated() {
    const canvas = /** @type {HTMLCanvasElement} */ (this.renderRoot.querySelector('canvas'));
    drawScene(
      fit(canvas, this.width, this.scene.height),
      this.scene,
      this.drawing.colours,
      this.scene.marks[this.chosen],
    );
  }

  /** @param {string} name @param {unknown} detail */
  tell(name, detail) {
    this.dispatchEvent(new CustomEvent(name, {detail, bubbles: true, composed: true}));
  }

  /** @param {number} index of a mark, or -1 @param {number} [x] of the crosshair */
  choose(index, x) {
    if (this.scene.xAt) pointAt(x === undefined ? x : this.scene.timeAt?.(x));
    if (index < 0 !== this.chosen < 0) this.tell('hold-chart', index >= 0);
    this.chosen = index;
  }

  /** The index of the nearest mark; of several, the one on top. @param {number} x @param {number} y */
  markAt(x, y) {
    let [found, least] = [-1, REACH];
    this.scene.marks.forEach((mark, index) => {
      const distance = Math.hypot(
        Math.max(mark.x - x, 0, x - mark.x - mark.width),
        Math.max(mark.y - y, 0, y - mark.y - mark.height),
      );
      if (distance <= least) [found, least] = [index, distance];
    });
    return found;
  }

  /** @param {PointerEvent} event */
  point(event) {
    const {left, top} = this.getBoundingClientRect();
    const x = event.clientX - left;
    if (event.type === 'pointerdown' && event.button === 0) {
      /** @type {Element} */ (event.currentTarget).setPointerCapture(event.pointerId);
      this.drag = {from: x, to: x};
    } else if (this.drag && this.scene.timeAt) {
      this.drag = {...this.drag, to: x};
    }
    this.choose(this.markAt(x, event.clientY - top), x);
  }

  release() {
    const {
      drag,
      scene: {timeAt},
    } = this;
    this.drag = null;
    if (!drag) return;
    if (timeAt && Math.abs(drag.to - drag.from) >= MIN_DRAG)
      this.tell(
        'select-time',
        [timeAt(drag.from), timeAt(drag.to)].sort((a, b) => a - b),
      );
    else this.open();
  }

  open() {
    const href = this.scene.marks[this.chosen]?.href;
    if (href) go(this, href);
  }

  /** Left and right stay in a row; up and down go to the nearest mark of the next. @param {KeyboardEvent} event */
  press(event) {
    const {marks} = this.scene;
    const current = marks[this.chosen];
    /** @type {Record<string, [number, number]>} */
    const moves = {ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0]};
    if (event.key === 'Enter') this.open();
    if (!(event.key in moves)) return;
    event.preventDefault();
    const [rows, step] = moves[event.key];
    const names = [...new Set(marks.map(mark => mark.row))].sort((a, b) => a - b);
    const row = names[current ? names.indexOf(current.row) + rows : 0];
    const inRow = marks.filter(mark => mark.row === row).sort((a, b) => a.x - b.x);
    const next =
      current && step
        ? inRow[inRow.indexOf(current) + step]
        : inRow.sort((a, b) => Math.abs(a.x - (current?.x ?? 0)) - Math.abs(b.x - (current?.x ?? 0)))[0];
    if (next) this.choose(marks.indexOf(next), next.x + next.width / 2);
  }

  render() {
    const {drag} = this;
    const mark = this.scene.marks[this.chosen];
    const side = mark && (mark.x > this.width / 2 ? `right:${Math.max(0, this.width - mark.x)}px` : `left:${mark.x}px`);
    return html`<div
        tabindex="0"
        role="application"
        aria-roledescription="chart"
        aria-label="${this.label}. Arrow keys select a mark; Enter opens it."
        class=${mark?.href ? 'pointing' : ''}
        @keydown=${this.press}
        @pointerdown=${this.point}
        @pointermove=${this.point}
        @pointerup=${this.release}
        @pointercancel=${() => {
          this.drag = null;
        }}
        @pointerleave=${() => this.choose(-1)}
        @blur=${() => this.choose(-1)}
      >
        <canvas aria-hidden="true"></canvas>
      </div>
      <chart-crosshair aria-hidden="true" .scene=${this.scene}></chart-crosshair>
      ${drag
        ? html`<div
            class="selection"
            .style=${`left:${Math.min(drag.from, drag.to)}px;width:${Math.abs(drag.to - drag.from)}px`}
          ></div>`
        : ''}
      <div role="status">
        ${mark ? html`<div class="tip" .style=${`${side};top:${mark.y + mark.height + 6}px`}>${mark.label}</div>` : ''}
      </div>`;
  }
}
customElements.define('mark-chart', MarkChart);
