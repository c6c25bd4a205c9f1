// @ts-check
import {html} from 'lit';
import './page-state.js';

/** The labels of fields, by their parameters. @type {Readonly<Record<string, string>>} */
export const LABELS = Object.freeze({
  service: 'Node or service',
  operation: 'Operation',
  tags: 'Attributes',
  minDuration: 'Min duration',
  maxDuration: 'Max duration',
  range: 'Time range',
});

/**
 * What a view shows in place of data while filters cannot be read; null where all can.
 * @param {Record<string, string>} problems messages by parameter
 * @param {(change: Record<string, string>) => void} write
 */
export function invalidFilters(problems, write) {
  const keys = Object.keys(problems);
  return keys.length === 0
    ? null
    : html` <page-state
        kind="error"
        heading="Invalid filter"
        .text=${keys.map(key => `${LABELS[key] ?? key}: ${problems[key]}`).join('\n')}
      >
        <button class="clear" @click=${() => write(Object.fromEntries(keys.map(key => [key, ''])))}>
          Remove invalid filters
        </button></page-state
      >`;
}
