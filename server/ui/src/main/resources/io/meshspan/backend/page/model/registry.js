// @ts-check
// The descriptions of spans, attributes and events in the registry of conventions.

/**
 * @typedef {object} Member a value of an enumeration
 * @property {unknown} value @property {string} brief
 * @typedef {object} Described
 * @property {string} [brief] @property {string} [unit] @property {string} [replacedBy] the current name of an older attribute
 * @property {string[]} [spans] those of a family, or those that had the older attribute
 * @property {Member[]} [members] @property {string} [type] @property {boolean} [outcome] @property {Array<{name: string}>} [attributes]
 * @property {string} [displayName] @property {boolean} [own] @property {import('./declared-charts.js').Chart[]} [charts] of a family
 * @typedef {Map<string, Described>} ByName
 * @typedef {{protocol?: string, displayName: string, term: string, indexRestartsEachTerm?: boolean}} Dialect a consensus protocol
 * @typedef {{id: string, demoFamilies: string[], setup?: Array<{title: string, run: string}>, raft?: Dialect}} System a system.yaml
 * @typedef {object} Registry
 * @property {ByName} spans @property {ByName} attributes @property {ByName} events @property {ByName} families
 * @property {Map<string, {title?: string, brief?: string, check?: string, family?: string, explains?: string[]}>} findings the kinds of findings
 * @property {System[]} systems
 * @property {ByName} openTelemetry attributes of OpenTelemetry's own conventions
 */

/** An empty registry. @type {Readonly<Registry>} */
export const NO_REGISTRY = Object.freeze({
  spans: new Map(), attributes: new Map(), events: new Map(), families: new Map(), findings: new Map(), openTelemetry: new Map(),
  systems: [],
});

/** @param {any} answer of /api/meshspan/registry @returns {Registry} */
export function readRegistry(answer) {
  return {
    spans: byName(answer?.spans),
    attributes: byName(answer?.attributes),
    events: byName(answer?.events),
    families: byName(answer?.families),
    findings: byName(answer?.findings),
    systems: answer?.systems ?? [],
    openTelemetry: byName(answer?.openTelemetry?.attributes),
  };
}

/** Lists of {name, …} and objects by name are both read. @param {any} part @returns {ByName} */
function byName(part) {
  if (Array.isArray(part)) return new Map(part.map(entry => [entry.name ?? entry.id, entry]));
  return new Map(Object.entries(part ?? {}));
}

/**
 * The description of an attribute: the registry's on spans of its families, else OpenTelemetry's. An older name is
 * described on the spans that had it: thread.id was the kernel's on
 * ebpf.probe, and is the JVM's everywhere else.
 * @param {Registry} registry @param {string} key @param {string} [spanName] '' for attributes of resources
 * @returns {Described | undefined}
 */
export function describe(registry, key, spanName = '') {
  const [ours, general] = [registry.attributes.get(key), registry.openTelemetry.get(key)];
  const isOurs = ours?.spans?.includes(spanName) ?? registry.spans.has(spanName);
  return isOurs ? ours ?? general : general ?? ours;
}

/** The symbol of a UCUM unit; annotations in braces have none. @param {string} [unit] */
export function unitText(unit) {
  if (!unit || unit === '1' || unit.startsWith('{')) return '';
  /** @type {Record<string, string>} */
  const texts = {By: 'bytes', s: 's', ms: 'ms', us: 'µs', ns: 'ns', '%': '%'};
  return texts[unit] ?? unit;
}

/** The title of a value of an enumeration, such as PostgreSQL for postgresql. @param {Described | undefined} attribute @param {string} value */
export function memberTitle(attribute, value) {
  const title = memberBrief(attribute, value).replace(/ \(.*\)$/, '');
  return title && !title.endsWith('.') ? title : value;
}

/** The description of a value of an enumeration, or ''. @param {Described | undefined} attribute @param {unknown} value */
export function memberBrief(attribute, value) {
  return attribute?.members?.find(member => member.value === value)?.brief ?? '';
}
