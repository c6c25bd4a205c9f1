// @ts-check
import {LitElement, html, css} from 'lit';
import * as api from '../api.js';
import {activityColor} from '../model/activities.js';
import {tracePath} from '../model/route.js';
import {shareText} from '../model/services.js';
import {counted} from '../model/sums.js';
import {duration} from '../model/time.js';
import {base, send} from '../parts/base.js';
import {Loader} from '../parts/loader.js';

/**
 * @typedef {{depth: number, type: string, name: string, totalNano: string, traceId: string, spanId: string}} Frame
 * @typedef {Frame & {from: number, to: number}} Box from and to are nanoseconds from the left edge
 */

const ROW = 25;

/** @param {Frame[]} frames in pre-order @returns {Box[]} */
function layOut(frames) {
  const next = [0];
  return frames.map(frame => {
    const from = (next[frame.depth + 1] = next[frame.depth]);
    return {...frame, from, to: (next[frame.depth] += Number(frame.totalNano))};
  });
}

/** @param {Frame} frame */
const fillOf = ({type}) => `background:var(--${{span: 'chosen', method: 'raised'}[type] ?? activityColor(type)})`;

/** @param {Frame} frame */
const exampleOf = ({traceId, spanId}) => tracePath(traceId, {span: spanId});

/** The time of slow requests by span, method and activity, with callers on top. Sends `loaded`. */
class FlameGraph extends LitElement {
  static properties = {query: {}, zoom: {state: true}};
  static styles = [
    base,
    css`
      :host {
        display: grid;
        gap: var(--s2);
        grid-template-columns: minmax(0, 1fr);
        overflow-wrap: anywhere;
      }
      ul {
        columns: 2 380px;
      }
      li {
        display: grid;
        grid-template-columns: 10px 3.4em 1fr;
        gap: var(--s2);
        align-items: baseline;
        line-height: 24px;
        break-inside: avoid;
      }
      .mark {
        box-shadow: inset 0 0 0 1px var(--field-line);
      }
      p a {
        text-decoration: underline;
      }
      .graph {
        position: relative;
      }
      .frame {
        position: absolute;
        height: 24px;
        border-right: 1px solid var(--panel);
        border-radius: 3px;
        container-type: inline-size;
        cursor: pointer;
      }
      .frame:hover {
        box-shadow: inset 0 0 0 1px var(--accent);
      }
      .frame button {
        display: block;
        width: 100%;
        min-height: 24px;
        padding: 0 6px;
        border: 0;
        background: none;
        font-size: 12px;
        text-align: left;
        white-space: nowrap;
        overflow: hidden;
        text-overflow: ellipsis;
        outline-offset: -2px;
      }
      .span {
        font-weight: 600;
      }
      @container (width < 32px) {
        .frame button {
          display: none;
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {api.Scope & {service: string, operation: string, minDuration: string}} */
    this.query = {start: 0n, end: 0n, service: '', operation: '', minDuration: ''};
    /** @type {Box | null} */
    this.zoom = null;
    this.graph = new Loader(this, async signal => {
      const answer = await api.within('flame-graph', {}, this.query, signal);
      this.zoom = null;
      send(this, 'loaded');
      return {...answer, boxes: layOut(answer.frames)};
    });
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    const keyOf = (query = {}) => Object.values(query).join('\n');
    if (changed.has('query') && keyOf(changed.get('query')) !== keyOf(this.query)) this.graph.run();
  }

  render() {
    return this.graph.render('Loading the flame graph', graph =>
      graph.requests > 0 ? this.content(graph) : html`<p class="muted">No request took this long.</p>`,
    );
  }

  /** @param {any} graph */
  content({requests, totalNano, unsampledNano, withoutStackNano, activities, boxes, oneIn}) {
    const share = (/** @type {string} */ nanos) => shareText(Number(nanos) / Math.max(1, Number(totalNano)));
    const describe = (/** @type {Frame} */ frame) =>
      `${frame.name}: ${share(frame.totalNano)}, ${duration(Number(frame.totalNano))}`;
    const view = this.zoom ?? {from: 0, to: Number(totalNano)};
    const shown = /** @type {Box[]} */ (boxes).filter(box => box.from < view.to && box.to > view.from);
    return html`<p class="muted small">
        ${counted(requests, 'request')}${oneIn > 1 ? `, a sample of one trace in ${oneIn}` : ''},
        ${duration(Number(totalNano))} in total.
        ${unsampledNano === totalNano
          ? "Their spans have no samples. Methods appear for a JVM with Meshspan's SDK or agent."
          : `${share(unsampledNano)} of that has no samples, and another ${share(withoutStackNano)} has no stack.`}
      </p>
      <ul aria-label="Longest activities">
        ${activities.map(
          (/** @type {Frame} */ each) =>
            html`<li>
              <span class="mark" .style=${fillOf(each)}></span>
              <strong class="number">${share(each.totalNano)}</strong>
              <a href=${exampleOf(each)} title="Open a trace">${each.name}</a>
            </li>`,
        )}
      </ul>
      <div
        class="graph"
        role="group"
        aria-label="Frames"
        .style=${`height:${ROW * Math.max(0, ...shown.map(box => box.depth + 1))}px`}
      >
        ${shown.map(box => this.frame(box, view, describe(box)))}
      </div>
      <p class="small" role="status">
        ${this.zoom
          ? html`${describe(this.zoom)}. <a href=${exampleOf(this.zoom)}>Open a trace</a>
              <button @click=${() => (this.zoom = null)}>Zoom out</button>`
          : html`<span class="muted">Spans are bold, with their methods below. Click a frame to zoom in.</span>`}
      </p>`;
  }

  /** @param {Box} box @param {{from: number, to: number}} view @param {string} title */
  frame(box, {from, to}, title) {
    const inset = (/** @type {number} */ nanos) => `${Math.max(0, (100 * nanos) / (to - from))}%`;
    const style = `top:${ROW * box.depth}px;left:${inset(box.from - from)};right:${inset(to - box.to)};${fillOf(box)}`;
    const name = box.type === 'method' ? box.name.split('.').slice(-2).join('.') : box.name;
    return html`<div
      class="frame ${box.type}"
      .style=${style}
      title=${title}
      @click=${() => (this.zoom = box === this.zoom ? null : box)}
    >
      <button aria-label=${title}>${name}</button>
    </div>`;
  }
}
customElements.define('flame-graph', FlameGraph);
