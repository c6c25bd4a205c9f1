// @ts-check
// The legend of a chart. No two entries have the same symbol.
import {html, svg} from 'lit';

/**
 * @typedef {object} Symbol how the marks of a state are drawn
 * @property {string} colour @property {number} height @property {number} alpha
 * @property {boolean} isRound @property {boolean} isHollow @property {string} [glyph]
 */

const SIZE = 14;

/** @param {Array<[symbol: unknown, name: unknown]>} entries @param {string} [note] */
export const legend = (entries, note) =>
  html`<ul class="legend">
    ${entries.map(([symbol, name]) => html`<li>${symbol}${name}</li>`)} ${note ? html`<li>${note}</li>` : ''}
  </ul>`;

/** @param {number} width @param {unknown} content */
const picture = (width, content) => html`<svg width=${width} height=${SIZE} aria-hidden="true">${content}</svg>`;

/** @param {{colour: string, dash: number[], width: number}} line */
export const lineSymbol = ({colour, dash, width}) =>
  picture(
    30,
    svg`<path d="M0 7H30" stroke="var(--${colour})" stroke-width=${width} stroke-dasharray=${dash.join(' ') || 'none'}></path>`,
  );

/** @param {Symbol} symbol */
export function markSymbol({colour, height, alpha, isRound, isHollow, glyph}) {
  const inset = isHollow ? 1 : 0;
  const [w, h] = [(isRound ? height : SIZE) - inset, height - inset];
  return picture(
    SIZE,
    svg`<rect x=${(SIZE - w) / 2} y=${(SIZE - h) / 2} width=${w} height=${h} rx=${isRound ? h / 2 : 0} opacity=${alpha}
      fill=${isHollow ? 'none' : `var(--${colour})`} stroke=${isHollow ? `var(--${colour})` : 'none'}></rect>
    <text x="7" y="11" text-anchor="middle" font-size="11" font-weight="700" fill="var(--panel)">${glyph}</text>`,
  );
}
