// @ts-check
// What a slow span did in its self time.
import {duration} from './time.js';

/**
 * @typedef {object} Part
 * @property {string} type
 * @property {string} label such as "at a lock in Cache.get"
 * @property {string} durationNano
 * @property {Array<{offsetNano: string, durationNano: string}>} sections
 * @property {string} [heldBy]
 * @property {string} [lockClass]
 * @property {string} [stack]
 * @typedef {{selfNano: string, unknownNano: string, parts: Part[]}} SelfTime
 */

/** @type {Readonly<Record<string, string>>} */
const GROUPS = Object.freeze({
  cpu: 'cpu',
  lock: 'lock',
  pool: 'lock',
  socket: 'io',
  file: 'io',
  native: 'io',
  transit: 'io',
});

/** Its name in tokens.css. @param {string} type */
export const activityColor = type => `activity-${GROUPS[type] ?? 'wait'}`;

/** @param {Part} part */
export const partText = ({durationNano, label, heldBy}) =>
  `${duration(Number(durationNano))} ${label}${heldBy ? `, ${heldBy}` : ''}`;

/** Texts for its bar, longest first. @param {Part} part */
export const captionsOf = part => [
  partText(part),
  partText({...part, heldBy: part.heldBy?.split(' (')[0]}),
  partText({...part, heldBy: ''}),
  part.label,
  ...({cpu: ['CPU'], no_cpu: ['no CPU'], transit: ['network or queue', 'transit'], no_thread: ['no thread']}[
    part.type
  ] ?? [part.type]),
];

/** These events are shown as parts. @param {{name: string}} event */
export const isActivity = ({name}) => name === 'runtime.activity';
