// @ts-check
// The families of spans, in the order in which they are shown, and their colours.

/** Those of decentralised systems, then those of OpenTelemetry's conventions. */
export const FAMILIES = Object.freeze([
  'raft', 'replication', 'consumer_group', 'mesh', 'mape_k', 'crdt', 'ledger', 'contract', 'dao', 'spiffe', 'fl', 'ml', 'ebpf', 'runtime',
  'http', 'db', 'messaging', 'rpc',
]);

const KNOWN = new Set(FAMILIES);

/** Sorts families without duplicates: the user's own come first, and 'other' last. @param {Iterable<string>} families */
export function inOrder(families) {
  const order = [...FAMILIES, 'other'];
  return [...new Set(families)].sort().sort((a, b) => order.indexOf(a) - order.indexOf(b));
}

/** @param {string} key an attribute's key @param {string} [own] the span's family @returns {string} its family, or 'other' */
export function familyOfAttribute(key, own) {
  const [family] = key.split('.', 1);
  return KNOWN.has(family) || family === own ? family : 'other';
}

/** The name in tokens.css of the colour of a built-in family. @param {string} family */
export const colourOf = family => (KNOWN.has(family) ? `family-${family}` : undefined);

/** @typedef {{family: string, traces: number, withErrors: number}} Share */

/**
 * Traces by family.
 * @param {Array<{families: string[], errorCount: number}>} traces
 * @returns {Share[]} those present, in fixed order
 */
export function familyShares(traces) {
  const shares = new Map();
  for (const trace of traces) {
    for (const family of trace.families) {
      const share = shares.get(family) ?? {family, traces: 0, withErrors: 0};
      share.traces += 1;
      share.withErrors += trace.errorCount > 0 ? 1 : 0;
      shares.set(family, share);
    }
  }
  return inOrder(shares.keys()).map(f => shares.get(f));
}
