// @ts-check
import {LitElement, html, css} from 'lit';
import {base, send, value} from './base.js';
import {RANGES, TIME_DEFAULTS, isFixed, timeProblems} from '../model/time-range.js';
import {absolute, clock, day} from '../model/time.js';

/** With the date, where that is not today. @param {bigint} time */
const shortTime = time =>
  day(time) === day(BigInt(Date.now()) * 1_000_000n) ? clock(time) : `${day(time)} ${clock(time)}`;

/**
 * Shows and changes the time range of a view, with `state-change`. A view that can be live gives its loader's state,
 * and gets `switch-live`. What else was selected with a fixed range is shown in the slot.
 */
class TimeRange extends LitElement {
  static properties = {time: {}, isLive: {}, isPaused: {}};
  static styles = [
    base,
    css`
      :host,
      .fixed {
        display: flex;
        align-items: end;
        gap: var(--s3);
      }
      label {
        flex: 1;
      }
      select {
        width: 100%;
        min-width: 148px;
      }
      .fixed {
        align-items: center;
        min-height: 32px;
      }
      button {
        white-space: nowrap;
      }
      .live {
        min-width: 104px;
      }
      .dot {
        display: inline-block;
        width: 8px;
        height: 8px;
        border-radius: 50%;
        margin-right: 6px;
        background: var(--field-line);
      }
      [aria-pressed='true'] .dot {
        background: var(--family-mesh);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {import('../model/time-range.js').TimeRange} */
    this.time = TIME_DEFAULTS;
    /** @type {boolean | undefined} undefined where the view is never live */
    this.isLive = undefined;
    this.isPaused = false;
  }

  render() {
    if (isFixed(this.time)) {
      const [from, to] = [BigInt(this.time.from), BigInt(this.time.to)];
      return html`<div class="fixed">
        <span title="${absolute(from)} – ${absolute(to)}">${shortTime(from)} – ${shortTime(to)}<slot></slot></span>
        <button type="button" @click=${() => send(this, 'state-change', {from: '', to: ''})}>Clear selection</button>
      </div>`;
    }
    const isInvalid = Object.keys(timeProblems(this.time)).length > 0;
    const chosen = isInvalid ? '' : this.time.range;
    const titles = {...RANGES, [chosen]: isInvalid ? 'Invalid' : (RANGES[chosen] ?? `Last ${chosen}`)};
    return html`<label class="field"
        >Time range<select
          name="range"
          aria-invalid=${isInvalid}
          @change=${value(range => send(this, 'state-change', {range, from: '', to: ''}))}
        >
          ${Object.entries(titles).map(
            ([range, title]) => html`<option value=${range} .selected=${range === chosen}>${title}</option>`,
          )}
        </select></label
      >${this.isLive === undefined ? '' : this.live()}`;
  }

  live() {
    const isOn = this.isLive && !this.isPaused;
    return html`<button
      type="button"
      class="live"
      aria-pressed=${isOn}
      title="Refresh every few seconds (l)"
      @click=${() => send(this, 'switch-live')}
    >
      <span class="dot"></span>${isOn ? 'Live' : this.isPaused ? 'Paused' : 'Live is off'}
    </button>`;
  }
}
customElements.define('time-range', TimeRange);
