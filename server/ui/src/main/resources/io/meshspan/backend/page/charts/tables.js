// @ts-check
// What is read rather than seen: tables, and grids of links. Their styles are in styles.js.
import {LitElement, html} from 'lit';
import {localName, nodePath} from '../model/meshes.js';
import {counted, figure} from '../model/sums.js';
import {badge} from '../parts/stats.js';
import {timeOfDay} from './frame.js';
import {GLYPHS} from './symbols.js';

/** @typedef {import('./lanes.js').Tone} Tone */

const MOST_ROWS = 12;
const FIRST_ROWS = 20;
const ROWS_PER_CLICK = 200;

/** So that one cluster's table does not hide the next cluster. */
const FEW_ROWS = 6;
const MOST_IN_GRID = 24;

/** A text with the sign of its tone. @param {Tone} tone @param {unknown} text */
export const toned = (tone, text) =>
  tone === 'usual'
    ? text
    : html`<span class="toned ${tone}"
        >${tone in GLYPHS ? html`<b aria-hidden="true">${GLYPHS[tone]}</b> ` : ''}${text}</span
      >`;

/**
 * A badge, except for the state that most rows have.
 * @param {[string, import('../parts/stats.js').Tone]} state @param {string} [usual]
 */
export const stateCell = ([text, tone], usual) => (tone === 'ok' || text === usual ? text : badge(text, tone));

/** Clients choose names of any length. @param {string} text @param {string} [href] */
export const clipped = (text, href) =>
  href
    ? html`<a class="clipped" title=${text} href=${href}>${text}</a>`
    : html`<span class="clipped" title=${text}>${text}</span>`;

/** The time of a span or cell, which opens its trace. @param {{at: number, href: string}} item */
export const when = ({at, href}) => html`<a href=${href}>${timeOfDay(at)}</a>`;

/** The name of a node, which opens its page. @param {{node: string, mesh: string}} item */
export const nodeLink = ({node, mesh}) => html`<a href=${nodePath(localName(node, mesh), {mesh})}>${node}</a>`;

/** @param {string} label @param {unknown} content */
const scrolling = (label, content) =>
  html`<div class="scrolling" tabindex="0" role="group" aria-label=${label}>${content}</div>`;

/** Draws into its parent's tree, which has the styles. */
class FoldedTable extends LitElement {
  static properties = {draw: {}, extra: {state: true}};

  constructor() {
    super();
    /** @type {(extra: number, open: () => void) => unknown} */
    this.draw = () => '';
    this.extra = 0;
  }

  createRenderRoot = () => this;
  render = () => this.draw(this.extra, () => (this.extra += ROWS_PER_CLICK));
}
customElements.define('folded-table', FoldedTable);

/** @param {string} label @param {string[]} heads those that start with # have numbers @param {unknown[][]} rows @returns {unknown} */
export function table(label, heads, rows, advice = '', most = MOST_ROWS) {
  if (rows.length === 0) return null;
  /** @type {FoldedTable['draw']} */
  const draw = (extra, open) =>
    html`${table(label, heads, rows.slice(0, most + extra), '', Infinity)}
    ${rows.length > most + extra
      ? html`<p class="muted small">
          <button @click=${open}>${counted(rows.length - most - extra, 'more row')}</button> ${advice}
        </p>`
      : ''}`;
  if (rows.length > most) return html`<folded-table .draw=${draw}></folded-table>`;
  const align = (/** @type {number} */ column) => (heads[column].startsWith('#') ? 'number' : '');
  return scrolling(
    label,
    html`<table>
      <thead>
        <tr>
          ${heads.map((head, column) => html`<th class=${align(column)}>${head.replace(/^#/, '')}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          row =>
            html`<tr>
              ${row.map((cell, column) => html`<td class=${align(column)}>${cell}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>`,
  );
}

/**
 * The first rows, with a link to all that were loaded.
 * @param {string} label @param {string[]} heads @param {unknown[][]} rows @param {number} total
 * @param {{rows: string, isOneOfMany?: boolean, pathWith: (change: Record<string, string>) => string}} selection
 */
export function longTable(label, heads, rows, total, {rows: wanted, pathWith, isOneOfMany}, first = FIRST_ROWS) {
  const shown = wanted === 'all' ? rows : rows.slice(0, isOneOfMany ? FEW_ROWS : first);
  const more =
    shown.length < rows.length ? html`<a href=${pathWith({rows: 'all'})}>Show ${figure(rows.length)}</a>` : '';
  return (
    rows.length > 0 &&
    html`${table(label, heads, shown, '', Infinity)}
    ${total > shown.length ? html`<p class="muted small">${figure(shown.length)} of ${figure(total)}. ${more}</p>` : ''}`
  );
}

/**
 * @param {string} corner what rows and columns are @param {string[]} rows @param {string[]} columns
 * @param {(row: string, column: string) => {tone: Tone, text: string, detail?: string, href: string} | undefined}
 *   cellAt
 */
export function grid(corner, rows, columns, cellAt) {
  if (rows.length === 0 || columns.length === 0) return null;
  const shown = columns.slice(0, MOST_IN_GRID);
  /** @param {ReturnType<typeof cellAt>} cell */
  const content = cell =>
    cell
      ? html`<a class=${cell.tone} href=${cell.href}
          >${toned(cell.tone, cell.text)}${cell.detail ? html`<small>${cell.detail}</small>` : ''}</a
        >`
      : '';
  return html`${scrolling(
    corner,
    html`<table class="grid">
      <thead>
        <tr>
          <th>${corner}</th>
          ${shown.map(column => html`<th scope="col">${column}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.slice(0, MOST_IN_GRID).map(
          row =>
            html`<tr>
              <th scope="row">${row}</th>
              ${shown.map(column => html`<td>${content(cellAt(row, column))}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>`,
  )}
  ${Math.max(rows.length, columns.length) > MOST_IN_GRID
    ? html`<p class="muted small">First ${MOST_IN_GRID} rows and columns</p>`
    : ''}`;
}
