// @ts-check
import {html} from 'lit';

/**
 * A sentence of the diagnosis, with what is between backticks as code. All of it stays text: it quotes users' spans.
 * @param {string} text @param {string[]} [names] to set in bold
 */
export function sentence(text, names = []) {
  const escaped = names.toSorted((a, b) => b.length - a.length).map(name => name.replace(/[^\w\s]/g, '\\$&'));
  const named = new RegExp(`(?<![\\w-])(${escaped.join('|') || '(?!)'})(?![\\w-])`);
  const prose = (/** @type {string} */ part) =>
    part.split(named).map((each, index) => (index % 2 === 0 ? each : html`<strong>${each}</strong>`));
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? prose(part) : html`<code>${part}</code>`));
}
