// @ts-check
import {html} from 'lit';

/**
 * A sentence of the diagnosis, with what is between backticks as code. All of it stays text: it quotes users' spans.
 * @param {string} text
 */
export const sentence = text =>
  text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : html`<code>${part}</code>`));
