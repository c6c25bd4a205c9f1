// @ts-check
/** @typedef {{kind: 'partial' | 'sampled' | 'cut', message: string}} Warning */

/** For these, `partial` means that a list has more entries than were asked for. */
const LISTS = /\/(spans|search|compare|names|meshes|senders|lint)(\?|$)/;

const MESSAGES = {
  sampled: 'The figures come from a sample, and may lack rare calls.',
  partial: 'A query reached its limit of time or size.',
};

/** @type {Warning} */
export const CUT = {kind: 'cut', message: 'Some panels cover only the end of the time range. Choose a shorter one.'};

/** What the top of a page must say about an answer. @param {any} answer @param {string} path @returns {Warning[]} */
export function warningsOf(answer, path) {
  const {warnings = [], partial, readShare} = answer ?? {};
  const kind = readShare < 1 ? 'sampled' : 'partial';
  const isNews = partial && !LISTS.test(path) && !warnings.some((/** @type {Warning} */ each) => each.kind === kind);
  return isNews ? [...warnings, {kind, message: `${MESSAGES[kind]} Choose a shorter time range.`}] : warnings;
}
