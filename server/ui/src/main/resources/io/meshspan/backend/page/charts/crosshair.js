// @ts-check
import {LitElement, html, css} from 'lit';
import {timeOfDay} from './frame.js';

const EVENT = 'meshspan-crosshair';

/** Moves the crosshair of all charts of the page. @param {number} [time] in epoch milliseconds; none hides it */
export const pointAt = time => dispatchEvent(new CustomEvent(EVENT, {detail: time}));

/** Lies over a chart, and shows its values at the time that the reader points at in any chart. */
class ChartCrosshair extends LitElement {
  static properties = {scene: {}, time: {state: true}};
  static styles = css`
    :host {
      position: absolute;
      inset: 0;
      pointer-events: none;
      font-size: var(--small);
    }
    .line {
      position: absolute;
      top: 0;
      bottom: 18px;
      border-left: 1px solid var(--muted);
    }
    .values {
      position: absolute;
      inset: -2px 0 auto;
      justify-content: center;
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--s3);
      background: var(--panel);
    }
    i {
      display: inline-block;
      width: 8px;
      height: 8px;
      border-radius: 4px;
    }
  `;

  constructor() {
    super();
    this.scene = /** @type {import('./scene.js').Scene} */ ({});
    /** @type {number | null} */
    this.time = null;
    this.follow = (/** @type {Event} */ event) => {
      this.time = /** @type {CustomEvent} */ (event).detail;
    };
  }

  connectedCallback() {
    super.connectedCallback();
    addEventListener(EVENT, this.follow);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    removeEventListener(EVENT, this.follow);
  }

  render() {
    const {scene, time} = this;
    const x = time === null ? undefined : scene.xAt?.(time);
    if (time === null || x === undefined) return '';
    const values = scene.valuesAt?.(time) ?? [];
    return html`<div class="line" .style=${`left:${x}px`}></div>
      ${values.length === 0
        ? ''
        : html`<div class="values">
            ${timeOfDay(time)}
            ${values.map(
              ({name, colour, text}) =>
                html`<span><i .style=${`background:var(--${colour})`}></i> ${name} <b>${text}</b></span>`,
            )}
          </div>`}`;
  }
}
customElements.define('chart-crosshair', ChartCrosshair);
