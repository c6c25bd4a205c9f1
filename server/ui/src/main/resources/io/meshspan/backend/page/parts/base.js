// @ts-check
// Styles that all elements share, and navigation.
import {css, unsafeCSS} from 'lit';
import {FAMILIES} from '../model/families.js';
import {SERIES_COLORS} from '../model/series-colors.js';

export const base = css`
  :host { display: block; }
  [hidden] { display: none !important; }
  *, *::before, *::after { box-sizing: border-box; }
  h1, h2, h3, p, dl, dd, ul, figure { margin: 0; padding: 0; }
  ul { list-style: none; }
  a { color: var(--accent); text-decoration: none; }
  a:hover { text-decoration: underline; }
  code, .mono { font: 12.5px/1.5 var(--mono); }
  .muted { color: var(--muted); }
  .small { font-size: var(--small); }
  .error { color: var(--error); }
  .number { text-align: right; white-space: nowrap; }
  button, input, select {
    font: inherit; color: inherit; background: var(--panel);
    border: 1px solid var(--field-line); border-radius: 6px; padding: 4px 10px; min-height: 32px;
  }
  button { cursor: pointer; border-color: var(--line); }
  button:hover { background: var(--hover); }
  button[aria-pressed="true"] { background: var(--chosen); border-color: var(--accent); }
  [aria-invalid="true"] { border-color: var(--error); background: var(--error-wash); }
  input::placeholder { color: var(--muted); opacity: 1; }
  :focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
  .field { display: grid; gap: 2px; font-size: var(--small); color: var(--muted); }
  :where(.field) :is(input, select) { color: var(--ink); font-size: var(--text); max-width: 100%; }
  .plain { background: none; border-color: transparent; }
  .mark { display: inline-block; width: 10px; height: 10px; border-radius: 3px; flex: none; background: var(--mark, var(--family-other)); }
  .body { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--s3); padding: var(--s4) var(--s5) var(--s6); margin: 0 auto; }
  .panel { background: var(--panel); border: 1px solid var(--line); border-radius: var(--round); padding: var(--s3) var(--s4); }
  .notice { background: var(--notice-wash); border-left: 3px solid var(--notice-line); padding: var(--s2) var(--s3); border-radius: 4px; overflow-wrap: anywhere; }
  .notice.failure { background: var(--error-wash); border-left-color: var(--error); }
  h1 { font-size: var(--large); font-weight: 650; letter-spacing: -.01em; overflow-wrap: anywhere; }
  .pill { display: inline-block; flex: none; padding: 0 8px; border-radius: 10px; font: 600 var(--small)/20px var(--sans); letter-spacing: 0; white-space: nowrap; vertical-align: middle; background: var(--raised); color: var(--muted); }
  .pill.ok { background: var(--ok-wash); color: var(--ok); }
  .pill.warn { background: var(--notice-wash); color: var(--warn); }
  .pill.bad { background: var(--error); color: var(--panel); }
  .stats { display: flex; flex-wrap: wrap; gap: var(--s2) var(--s6); }
  .body > .stats { background: var(--panel); border: 1px solid var(--line); border-radius: var(--round); padding: var(--s3) var(--s4); }
  .stats dt, .stats small { font-size: var(--small); font-weight: 400; color: var(--muted); }
  .stats dd { font-size: var(--large); font-weight: 600; line-height: 28px; overflow-wrap: anywhere; }
  .stats a { color: inherit; }
  .stats .bad dd { color: var(--error); } .stats .warn dd { color: var(--warn); }
  .incident-rows { background: var(--panel); border: 1px solid var(--line); border-radius: var(--round); }
  .incident-rows li + li { border-top: 1px solid var(--line); }
  .incident-rows li a { display: flex; align-items: center; gap: 0 var(--s3); padding: 7px var(--s4); color: var(--ink); text-decoration: none; border-radius: var(--round); }
  .incident-rows li a:hover { background: var(--hover); }
  .incident-rows li .more { color: var(--accent); }
  .incident-rows .pill { min-width: 76px; text-align: center; }
  .incident-rows .what { flex: 1; min-width: 0; font-weight: 550; overflow-wrap: anywhere; }
  .incident-rows .what .muted { font-weight: 400; }
  .progress { position: fixed; inset: 0 0 auto; height: 3px; z-index: 9; background: var(--accent); animation: pulse 1s ease-in-out .5s infinite alternate backwards; }
  @keyframes pulse { from { opacity: 0; } to { opacity: 1; } }
  .unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
  @media (max-width: 640px) { .body { padding: var(--s3); } .panel { padding: var(--s3); }
    .stats { column-gap: var(--s5); }
    .incident-rows li a { flex-wrap: wrap; padding-inline: var(--s3); } .incident-rows .what { order: 1; flex-basis: 100%; } }
`;

/** Classes that set --mark to the colour of a family or service. */
export const marks = unsafeCSS([
  ...[...FAMILIES, 'other'].map(name => `.family-${name} { --mark: var(--family-${name}); }`),
  ...SERIES_COLORS.map(name => `.${name} { --mark: var(--${name}); }`),
].join('\n'));

/** Tells the parent of an element what the reader did. @param {EventTarget} from @param {string} name @param {unknown} [detail] */
export const send = (from, name, detail) => from.dispatchEvent(new CustomEvent(name, {detail}));

/**
 * An event listener that takes the detail of a custom event.
 * @param {(detail: any) => void} take @returns {(event: CustomEvent) => void}
 */
export const detail = take => event => take(event.detail);

/**
 * An event listener that takes the value of a field.
 * @param {(value: string) => void} take @returns {(event: Event) => void}
 */
export const value = take => event => take(/** @type {HTMLInputElement} */ (event.target).value);

/** Opens a path of the page. @param {EventTarget} from @param {string} path @param {'push' | 'replace'} [how] */
export function go(from, path, how = 'push') {
  from.dispatchEvent(new CustomEvent('meshspan-go', {detail: {path, how}, bubbles: true, composed: true}));
}
