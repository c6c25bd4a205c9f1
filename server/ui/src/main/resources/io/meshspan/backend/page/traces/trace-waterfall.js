// @ts-check
import {LitElement, html, css, nothing} from 'lit';
import {base, detail, marks, send} from '../parts/base.js';
import {Drawing} from '../parts/drawing.js';
import {Shortcuts} from '../parts/shortcuts.js';
import {boxes, flipped, foldedRows, hit, hops, lineOf, outlineOf, scrollFor, shapeFor, withAncestors, zoomOf} from '../model/waterfall.js';
import {partText} from '../model/activities.js';
import {repeatsOf} from '../model/operations.js';
import {count, duration, offset} from '../model/time.js';
import {titleOf, whoOf} from '../model/trace.js';
import {fit} from '../draw/palette.js';
import {drawScale} from '../draw/time-axis.js';
import {drawWaterfall} from '../draw/waterfall.js';
import './trace-minimap.js';

const SCALE = 24;

/**
 * The spans of a trace as bars on a canvas, or as a table. Screen readers read the table in both cases. Only what is in
 * view is laid out, drawn and in the document. Sends `choose-row`, `step-row` and `state-change`.
 */
class TraceWaterfall extends LitElement {
  static properties = {trace: {}, state: {}, selected: {}, foundRows: {}, hover: {state: true}, top: {state: true}};
  static styles = [base, marks, css`
    :host { min-width: 0; }
    .scale { display: block; background: var(--panel); border-bottom: 1px solid var(--line); }
    .scroll { position: relative; overflow-y: auto; overflow-x: hidden; height: calc(100vh - var(--above, 330px)); min-height: 260px; background: var(--panel); }
    .scroll:focus-visible { outline-offset: -2px; }
    .none { padding: var(--s3) var(--s4); }
    .bars { position: sticky; top: 0; display: block; }
    .rows { position: absolute; inset: 0 0 auto 0; }
    .row { position: absolute; left: 0; right: 0; display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 1fr) 90px 90px 60px; gap: var(--s3); align-items: center; padding: 0 var(--s3); border-bottom: 1px solid var(--line); }
    .row > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
    .row.chosen { background: var(--chosen); }
    .name { display: flex; gap: 6px; align-items: center; }
    .asBars .rows { clip-path: inset(50%); pointer-events: none; }
    @media (max-width: 640px) { .row { grid-template-columns: minmax(0, 2fr) minmax(0, 1fr) 74px; } .row .start, .row .state { display: none; } }
  `];

  constructor() {
    super();
    /** @type {any} */
    this.trace = null;
    /** @type {Record<string, string>} */
    this.state = {};
    /** @type {number[]} */
    this.foundRows = [];
    /** @type {Set<number>} rows whose descendants are hidden */
    this.closed = new Set();
    /** @type {Set<number>} those that are hidden by depth or node; the URL lists the exceptions */
    this.folded = new Set();
    /** @type {ReturnType<typeof repeatsOf>} */
    this.repeats = new Map();
    /** @type {Set<string>} the first span of each repeat that is unfolded */
    this.unfolded = new Set();
    this.outline = /** @type {import('../model/waterfall.js').Outline} */ ({});
    /** @type {import('../model/waterfall.js').Box[]} */
    this.boxes = [];
    /** @type {Set<number>} the found rows, and those that they are folded into */
    this.matching = new Set();
    /** The parameters that the outline was made for. */
    this.choices = '';
    this.selected = -1;
    this.hover = -1;
    this.top = 0;
    this.painted = 0;
    this.drawing = new Drawing(this);
    new Shortcuts(this, 'Trace', [
      ['Next, previous span', {j: () => this.step(1), k: () => this.step(-1), ArrowDown: () => this.step(1), ArrowUp: () => this.step(-1)}],
      ['Expand the span, or go to the next', {ArrowRight: () => (this.isClosed(this.selected) ? this.toggle(this.selected) : this.step(1))}],
      ['Collapse the span, or go to its parent', {ArrowLeft: () => this.collapse()}],
      ['Scroll by 15 spans', {PageDown: () => this.step(15), PageUp: () => this.step(-15)}],
      ['First, last span', {Home: () => this.step(-Infinity), End: () => this.step(Infinity)}],
    ]);
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    const {closed, fold, unfolded, root, only, find} = this.state;
    const isFiltered = Boolean(only && find.trim());
    const choices = JSON.stringify([closed, fold, unfolded, root, isFiltered && find]);
    if (changed.has('trace')) this.repeats = repeatsOf(this.trace);
    if (changed.has('trace') || this.choices !== choices) {
      this.choices = choices;
      this.unfolded = new Set(unfolded ? unfolded.split('.') : []);
      this.folded = foldedRows(this.trace, fold);
      this.closed = flipped(this.folded, (closed ? closed.split('.') : []).map(id => this.trace.rowOf.get(id)).filter(row => row !== undefined));
      this.outline = outlineOf(this.trace, {closed: this.closed, root: this.trace.rowOf.get(root), only: isFiltered ? this.foundRows : undefined, foldOf: row => this.foldOf(row)});
    }
    if (changed.has('state') || changed.has('trace')) {
      const holders = isFiltered ? [] : [...withAncestors(this.foundRows, this.trace.parent)].flatMap(row => this.foldOf(row)?.rows[0] ?? []);
      this.matching = new Set([...this.foundRows, ...holders]);
    }
    this.isUnfiltered = changed.has('state') && Boolean(this.wasFiltered) && !isFiltered;
    this.wasFiltered = isFiltered;
    this.boxes = boxes(this.trace, this.outline, this.view());
  }

  get visible() { return this.outline.visible; }

  /** The repeat that a row is in, unless the reader has unfolded it. @param {number} row */
  foldOf(row) {
    const repeat = this.repeats.get(row);
    return !repeat || this.state.fold === 'none' || this.unfolded.has(this.trace.spans[repeat.rows[0]].spanId) ? undefined : repeat;
  }

  /** @param {number} row */
  isClosed(row) { return this.closed.has(row) || this.outline.repeats.has(row); }

  view() {
    return {
      ...zoomOf(this.state.zoom, this.trace.length), top: this.top,
      width: this.scrollBox?.clientWidth || this.clientWidth || 800, height: this.scrollBox?.clientHeight || 600,
    };
  }

  /** @returns {any} null before the first update */
  get scrollBox() { return this.renderRoot?.querySelector('.scroll'); }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    const above = Math.round((this.scrollBox?.getBoundingClientRect().top ?? 0) + window.scrollY + 1);
    this.style.setProperty('--above', `${Math.min(above, Math.max(200, window.innerHeight - 280))}px`);
    if (changed.has('selected') || changed.has('trace') || this.isOpening || this.isUnfiltered) this.reveal();
    this.paint();
  }

  /** Undoes whatever hides the selected span, and scrolls to it. */
  reveal() {
    const {trace, selected, state, isOpening} = this;
    this.isOpening = false;
    if (selected < 0) return;
    if (this.visible[lineOf(this.visible, selected)] !== selected && !isOpening) {
      this.isOpening = true; // scrolls once its line is there
      const path = withAncestors([selected], trace.parent);
      const isOutside = state.root && !path.has(trace.rowOf.get(state.root));
      send(this, 'state-change', {
        ...this.closing([...this.closed].filter(row => row === selected || !path.has(row))), ...this.unfolding([...path]),
        ...(isOutside && {root: '', zoom: ''}), ...(!this.foundRows.includes(selected) && {only: ''}),
      });
      return;
    }
    const box = this.scrollBox;
    const wanted = scrollFor(lineOf(this.visible, this.selected), shapeFor(this.view().width).row, box.scrollTop, box.clientHeight);
    if (wanted !== box.scrollTop) box.scrollTop = wanted;
  }

  paint() {
    if (this.state.view !== 'bars') return;
    const {trace, visible, closed, selected, hover, drawing: {colours}} = this;
    const view = this.view();
    this.boxes = boxes(trace, this.outline, view);
    const canvas = (/** @type {string} */ name) => /** @type {HTMLCanvasElement} */ (this.renderRoot.querySelector(name));
    drawScale(fit(canvas('.scale'), view.width, SCALE), {...view, height: SCALE}, shapeFor(view.width), colours.muted);
    this.painted = drawWaterfall(fit(canvas('.bars'), view.width, view.height), {
      trace, boxes: this.boxes, hops: hops(trace, visible, this.boxes, view), view, colours, closed, selected, hover,
      showsPath: this.state.path === 'on', matches: this.state.find ? this.matching : null,
    });
  }

  /** @param {PointerEvent} event */
  at(event) {
    const canvas = this.scrollBox.querySelector('.bars').getBoundingClientRect();
    return hit(this.boxes, event.clientX - canvas.left, event.clientY - canvas.top);
  }

  /** @param {PointerEvent} event */
  press(event) {
    const found = this.at(event);
    if (found?.part === 'toggle') this.toggle(found.box.row);
    else if (found) send(this, 'choose-row', found.box.row);
  }

  /** @param {number} row */
  toggle(row) {
    send(this, 'state-change', this.outline.repeats.has(row) ? this.unfolding([row]) : this.closing([...flipped(this.closed, [row])]));
  }

  /** The change of the URL after which just these rows are collapsed. @param {number[]} rows */
  closing(rows) { return {closed: [...flipped(this.folded, rows)].map(row => this.trace.spans[row].spanId).join('.')}; }

  /** The change of the URL that unfolds the repeats of these rows. @param {number[]} rows */
  unfolding(rows) {
    const firsts = rows.flatMap(row => this.foldOf(row)?.rows[0] ?? []);
    return {unfolded: [...this.unfolded, ...firsts.map(row => this.trace.spans[row].spanId)].join('.')};
  }

  /** @param {number} by lines */
  step(by) {
    if (this.visible.length === 0) return;
    const line = this.selected < 0 ? (by > 0 ? -1 : 0) : lineOf(this.visible, this.selected);
    send(this, 'step-row', this.visible[Math.min(this.visible.length - 1, Math.max(0, line + by))]);
  }

  collapse() {
    if (this.selected < 0) return;
    const isOpen = this.trace.subtreeEnd[this.selected] > this.selected + 1 && !this.isClosed(this.selected);
    if (isOpen) this.toggle(this.selected);
    else if (this.trace.parent[this.selected] >= 0 && this.selected !== this.visible[0]) send(this, 'step-row', this.trace.parent[this.selected]);
  }

  render() {
    const asBars = this.state.view === 'bars';
    const height = this.visible.length * shapeFor(this.view().width).row;
    return html`
      <trace-minimap .trace=${this.trace} .zoom=${this.state.zoom} @state-change=${detail(change => send(this, 'state-change', change))}></trace-minimap>
      <canvas class="scale" aria-hidden="true" ?hidden=${!asBars}></canvas>
      ${this.trace.pauses?.list(asBars ? this.view() : undefined)}
      ${this.visible.length > 0 ? '' : html`<p class="muted none">No spans match.</p>`}
      <div class="scroll ${asBars ? 'asBars' : ''}" tabindex="0" role="treegrid" aria-label="Spans" aria-rowcount=${this.visible.length}
        aria-activedescendant=${this.boxes.some(box => box.row === this.selected) ? `row-${this.selected}` : nothing} @scroll=${() => { this.top = this.scrollBox.scrollTop; }}>
        <canvas class="bars" aria-hidden="true" ?hidden=${!asBars} @click=${this.press}
          title=${this.hover < 0 ? nothing : this.tip(this.hover)}
          @pointermove=${(/** @type {PointerEvent} */ event) => { this.hover = this.at(event)?.box.row ?? -1; }}
          @pointerleave=${() => { this.hover = -1; }}></canvas>
        <div class="rows" .style=${`height:${height}px`}>${this.boxes.map(box => this.row(box))}</div>
      </div>`;
  }

  /** Its name in full, since the column may cut it. @param {number} row */
  tip(row) {
    const {trace} = this;
    if (this.outline.repeats.has(row)) return `${trace.spans[row].name}, ${whoOf(trace, row)}. Click to expand.`;
    return [`${titleOf(trace, row)}, ${whoOf(trace, row)}`, ...(trace.selfTimes.get(row)?.parts.map(partText) ?? [])].join('\n');
  }

  /** @param {import('../model/waterfall.js').Box} box */
  row({row, line, height, hasChildren, repeat}) {
    const {trace} = this;
    return html`<div class="row ${trace.colour[row]} ${row === this.selected ? 'chosen' : ''}" id="row-${row}" role="row"
      aria-rowindex=${line + 1} aria-level=${trace.depth[row] + 1}
      aria-selected=${row === this.selected} aria-expanded=${hasChildren ? !this.isClosed(row) : nothing}
      .style=${`top:${line * height}px;height:${height}px`} @click=${() => (repeat ? this.toggle(row) : send(this, 'choose-row', row))}>
      <span class="name" role="gridcell" .style=${`padding-left:${Math.min(trace.depth[row] - this.outline.shallowest, 14) * 12}px`}>
        <span class="mark"></span>${repeat ? `${trace.spans[row].name} × ${count(repeat.rows.length)}` : titleOf(trace, row)}</span>
      <span role="gridcell" class="muted">${whoOf(trace, row)}</span>
      <span role="gridcell" class="start number muted">${offset(trace.from[row])}</span>
      <span role="gridcell" class="number">${duration(repeat?.nanos ?? trace.to[row] - trace.from[row])}</span>
      <span role="gridcell" class="state error">${trace.failed[row] || repeat?.errors ? 'Error' : ''}</span></div>`;
  }
}
customElements.define('trace-waterfall', TraceWaterfall);
