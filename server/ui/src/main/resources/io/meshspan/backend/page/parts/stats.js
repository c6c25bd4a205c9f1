// @ts-check
// Key figures and state badges. Their styles are in base.js.
import {html} from 'lit';

/**
 * @typedef {'ok' | 'warn' | 'bad' | 'none'} Tone
 * @typedef {{label: string, value: unknown, href?: string, tone?: Tone | '', note?: unknown}} Stat
 */

/** A row of key figures. @param {Array<Stat | false | undefined>} figures */
export const stats = figures =>
  html`<dl class="stats">
    ${figures.map(each =>
      each
        ? html`<div class=${each.tone ?? ''}>
            <dt>${each.label}</dt>
            <dd>
              ${each.href ? html`<a href=${each.href}>${each.value}</a>` : each.value}
              ${each.note ? html`<small>${each.note}</small>` : ''}
            </dd>
          </div>`
        : '',
    )}
  </dl>`;

/** @param {string} text @param {Tone} tone */
export const badge = (text, tone) => html`<span class="pill ${tone}">${text}</span>`;

/** @type {Readonly<Record<string, [string, Tone]>>} */
const VERDICTS = Object.freeze({
  ok: ['OK', 'ok'],
  degraded: ['Degraded', 'warn'],
  down: ['Down', 'bad'],
  'no data': ['No data', 'none'],
  cause: ['Cause', 'bad'],
  affected: ['Affected', 'warn'],
  silenced: ['Silenced', 'none'],
});

/** @param {string} state as /api/meshspan/verdict has it, or a role in an incident */
export const verdictBadge = state => badge(...(VERDICTS[state] ?? [state, 'none']));
