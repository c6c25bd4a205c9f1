// @ts-check
import * as api from '../api.js';

/** A trace as one line of OTLP JSON, as `meshspan export` writes it. @param {string} id */
async function otlpLine(id) {
  const {result} = await api.ask(`/api/v3/traces/${encodeURIComponent(id)}?raw=true`);
  return api.original(`${JSON.stringify(result)}\n`);
}

/**
 * Saves traces as a file.
 * @param {string[]} ids
 * @param {(progress: string) => void} show called with '' at the end
 * @returns {Promise<string>} what is missing, or ''
 */
export async function download(ids, show) {
  const lines = [];
  let problem = '';
  for (const [index, id] of ids.entries()) {
    show(`Saving ${index + 1} of ${ids.length}`);
    try {
      lines.push(await otlpLine(id));
    } catch (error) {
      const {kind, title} = /** @type {api.ApiError} */ (error);
      problem = kind === 'missing' ? 'Some traces are no longer stored' : title;
      if (kind !== 'missing') break;
    }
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
