// @ts-check
// A span without a duration, as one line: who told what about whom, and its main attributes.
import {byteSize, figure} from './sums.js';
import {duration} from './time.js';

const PEER = /\.(peer|next_hop)\.id$/;
const OUTCOME = /\.(state|reason|outcome|change)$/;

/** What a report says comes before its counts, and what identifies the report is of no use to a reader. */
const TEXT = /\.(text|message)$|^exception\.type$|^code\.function\.name$/;
const BOOKKEEPING = /^runtime\.(uptime|launch\.id|process\.kind|message\.(id|series\..*))$|stacktrace$/;

/** About two lines. The span's own page has the rest. */
const MOST_FACTS = 5;
const MOST_ITEMS = 3;

/** Without the family: mesh.link_change is "link change". @param {string} name */
const words = name => name.slice(name.indexOf('.') + 1).replace(/[._]/g, ' ');

/** @param {{type: string, value: any}} typed @param {string} [unit] @returns {string} */
function textOf({type, value}, unit) {
  if (type === 'array') {
    const items = value.slice(0, MOST_ITEMS).map((/** @type {any} */ each) => textOf(each, unit));
    return items.join(', ') + (value.length > MOST_ITEMS ? ` and ${value.length - MOST_ITEMS} more` : '');
  }
  if (typeof value === 'object' || value === undefined) return '…';
  if (type !== 'long' && type !== 'double') return String(value);
  if (unit === 's' && value >= 0) return duration(Number(value) * 1e9);
  return unit === 'By' ? byteSize(Number(value)) : type === 'double' ? figure(value) : String(value);
}

/** @param {any} span of a trace @param {import('./registry.js').Registry} registry */
export function eventOf({name, startUnixNano, status, attributes}, registry) {
  const isTyped = registry.spans.has(name);
  /** @type {Array<{key: string, type: string, value: any}>} */
  const all = attributes.filter((/** @type {any} */ {key}) => key !== 'mesh.node.id');
  const peer = all.find(({key}) => PEER.test(key));
  const outcomes = all.filter(({key}) => OUTCOME.test(key) && registry.attributes.get(key)?.members);
  const rest = all
    .filter(each => each !== peer && !outcomes.includes(each) && !BOOKKEEPING.test(each.key))
    .sort((a, b) => Number(TEXT.test(b.key)) - Number(TEXT.test(a.key)));
  return {
    at: BigInt(startUnixNano),
    title: !isTyped ? name : name.includes('_', name.indexOf('.')) ? words(name) : name.replace(/[._]/g, ' '),
    peer: peer ? textOf(peer) : '',
    outcome: [...outcomes.map(each => textOf(each).replaceAll('_', ' ')), status.message].filter(Boolean).join(', '),
    facts: rest.slice(0, MOST_FACTS).map(each => {
      const {unit, brief = ''} = registry.attributes.get(each.key) ?? {};
      return {label: isTyped ? words(each.key) : each.key, text: textOf(each, unit), brief};
    }),
    hasMore: rest.length > MOST_FACTS || all.some(({key}) => BOOKKEEPING.test(key)),
  };
}
