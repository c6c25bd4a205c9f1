// @ts-check
// Reduces a cluster's picture to what can be read: the faulty and the busiest boxes, and one box for the rest.
import {strengthOf} from './service-findings.js';
import {byName, counted, figure, groups} from './sums.js';

/**
 * @typedef {keyof typeof PARTS} Part
 * @typedef {object} Box
 * @property {string} key @property {Part} part @property {string} name @property {string} [href]
 * @property {Array<string | false | undefined>} details
 * @property {number} [weight] how busy it is, within its part
 * @property {string[]} [to] the keys of the boxes that it has a line to
 * @property {string[]} [failingTo] those of them whose line is faulty
 * @property {string[]} [on] of a topic: the keys of the brokers that lead it
 * @property {string} [fault] @property {import('./service-findings.js').Mark} [mark]
 * @property {boolean} [isAbsent] @property {boolean} [isRest]
 * @typedef {{from: string, to: string, isFailing: boolean}} Line
 */

const PARTS = Object.freeze({
  producers: {noun: 'client', limit: 6},
  topics: {noun: 'topic', limit: 6},
  groups: {noun: 'group', limit: 6},
  brokers: {noun: 'broker', limit: 6},
  controllers: {noun: 'controller', limit: 6},
  faults: {noun: 'fault', limit: 3},
});

const EXTRA_FOR_FAULTS = 3;

/**
 * @param {Box[]} all
 * @param {Record<Part, string>} paths of the views that have the rest
 * @param {Partial<Record<Part, number>>} totals of the parts that may have more than the backend lists
 * @returns {{boxes: Box[], lines: Line[]}}
 */
export function summarized(all, paths, totals) {
  const besideFault = new Set(all.filter(box => box.mark).flatMap(box => box.failingTo ?? box.to ?? []));
  const urgency = (/** @type {Box} */ box) =>
    4 * strengthOf(box.mark) + 2 * Number(besideFault.has(box.key)) + Number(Boolean(box.fault));
  /** The key of the box that stands for each. @type {Map<string, string>} */
  const shownAs = new Map(all.map(({key}) => [key, key]));
  const boxes = [...groups(all, box => box.part)].flatMap(([part, some]) => {
    const {noun, limit: usual} = PARTS[part];
    const urgent = some.filter(box => box.mark || besideFault.has(box.key)).length;
    const limit = Math.min(usual + EXTRA_FOR_FAULTS, Math.max(usual, urgent + 1));
    some.sort((a, b) => urgency(b) - urgency(a) || (b.weight ?? 0) - (a.weight ?? 0) || byName(a.name, b.name));
    const rest = some.length > limit ? some.splice(limit - 1) : [];
    // By name, so that boxes stay in place while their figures change.
    const isRow = part === 'brokers' && some.length <= 3;
    // The ends of a faulty link go into the first row, which its lines reach.
    const rank = (/** @type {Box} */ box) => (part === 'brokers' && besideFault.has(box.key) ? 100 : urgency(box));
    some.sort((a, b) => (isRow ? 0 : rank(b) - rank(a)) || byName(a.name, b.name));
    if (rest.length === 0) return some;
    rest.forEach(box => shownAs.set(box.key, part));
    const faulty = rest.filter(box => box.fault).length;
    const name = counted(Math.max(rest.length, (totals[part] ?? 0) - some.length), `more ${noun}`);
    const fault = faulty > 0 ? `${part === 'topics' ? 'At least ' : ''}${figure(faulty)} with a problem` : '';
    return [...some, {key: part, part, name, href: paths[part], details: [], fault, isRest: true}];
  });
  const lines = all.flatMap(({key, to = [], failingTo, mark}) =>
    to.map(end => ({
      from: shownAs.get(key) ?? '',
      to: shownAs.get(end) ?? '',
      isFailing: mark !== undefined && mark.role !== 'silenced' && (failingTo?.includes(end) ?? to.length === 1),
    })),
  );
  return {
    boxes: besideTopics(boxes),
    lines: [...groups(lines, line => JSON.stringify([line.from, line.to])).values()]
      .map(same => same.find(line => line.isFailing) ?? same[0])
      .filter(line => line.to),
  };
}

/** Orders faulty clients, and then the others, like their topics, so that few lines cross. @param {Box[]} boxes */
function besideTopics(boxes) {
  const topics = boxes.filter(box => box.part === 'topics');
  const isClient = (/** @type {Box} */ {part, isRest}) => !isRest && (part === 'producers' || part === 'groups');
  const row = (/** @type {Box} */ {to}) => topics.findIndex(topic => topic.isRest || to?.includes(topic.key));
  const clients = boxes.filter(isClient).sort((a, b) => Number(!a.fault) - Number(!b.fault) || row(a) - row(b));
  return [...clients, ...boxes.filter(box => !isClient(box))];
}
