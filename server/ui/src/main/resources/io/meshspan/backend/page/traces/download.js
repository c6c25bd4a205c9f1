// @ts-check
import * as api from '../api.js';

/** More ids would not fit into an address. */
const TRACES_PER_REQUEST = 100;

/** Those traces that are still stored, as lines of OTLP JSON. @param {string[]} ids */
async function exported(ids) {
  const text = await api.textOf(`/api/meshspan/export?${new URLSearchParams(ids.map(id => ['id', id]))}`);
  return text.split('\n').filter(Boolean);
}

/**
 * Saves traces as a file.
 * @param {string[]} ids
 * @param {(progress: string) => void} show called with '' at the end
 * @returns {Promise<string>} what is missing, or ''
 */
export async function download(ids, show) {
  /** @type {string[]} */
  const lines = [];
  let problem = '';
  try {
    for (let from = 0; from < ids.length; from += TRACES_PER_REQUEST) {
      show(`Saving ${from + 1} of ${ids.length}`);
      const found = await exported(ids.slice(from, from + TRACES_PER_REQUEST));
      lines.push(...found.map(line => `${line}\n`));
    }
    if (lines.length < ids.length) problem = 'Some traces are no longer stored';
  } catch (error) {
    problem = error instanceof api.ApiError ? error.title : 'The backend broke off its answer';
  }
  show('');
  if (lines.length > 0) {
    const href = URL.createObjectURL(new Blob(lines, {type: 'application/jsonl'}));
    Object.assign(document.createElement('a'), {
      href,
      download: ids.length === 1 ? `trace-${ids[0]}.jsonl` : 'traces.jsonl',
    }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  }
  return problem && `${problem}. Saved ${lines.length} of ${ids.length}.`;
}
