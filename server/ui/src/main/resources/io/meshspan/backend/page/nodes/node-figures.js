// @ts-check
// The key figures of a node.
import {amount, crashesOf, isNearlyFull, lastSeen, typeOf} from '../model/node-details.js';
import {shareText} from '../model/services.js';
import {figure, millis, sum} from '../model/sums.js';
import {ago, shortTime} from '../model/time.js';
import {stats} from '../parts/stats.js';

/**
 * @typedef {import('../model/node-details.js').Node} Node
 * @typedef {{leading: number, following: number, underReplicated: number}} Partitions
 */

const USES = Object.freeze({processors: 'CPU', heap: 'Heap after GC', volume: 'Disk'});

/**
 * @param {Node} node
 * @param {{isUp: boolean, at?: number, partitions?: Partitions, own: import('../model/incidents.js').Finding[]}} now
 *   the last readings of a node that is not up are left out, since they would look current; `at` is the end of a time range that ends now
 */
export function nodeFigures(node, {isUp, at, partitions, own}) {
  const {messages} = node;
  const crashes = crashesOf(node, own);
  const logged = (/** @type {string} */ level) => sum(messages, each => (each.level === level ? each.count : 0));
  const seen = lastSeen(node);
  return stats([
    ...(isUp && partitions ? partitionFigures(partitions) : []),
    ...(isUp ? Object.entries(USES).map(([type, label]) => useFigure(node, type, label)) : []),
    (node.reportsEvidence || crashes > 0) && {
      label: 'Crashes',
      value: figure(crashes),
      tone: crashes > 0 ? 'warn' : '',
    },
    node.reportsEvidence && {label: 'Errors logged', value: figure(logged('error'))},
    node.reportsEvidence && {label: 'Warnings logged', value: figure(logged('warn'))},
    {
      label: node.watched ? 'Last report' : 'Last span',
      value: at ? ago(seen, Math.max(at, millis(seen))) : shortTime(seen),
    },
    node.version ? {label: 'Version', value: node.version} : false,
  ]);
}

/** @param {Partitions} partitions @returns {import('../parts/stats.js').Stat[]} */
const partitionFigures = ({leading, following, underReplicated}) => [
  {label: 'Partitions led', value: figure(leading)},
  {label: 'Followed', value: figure(following)},
  {label: 'Under-replicated', value: figure(underReplicated), tone: underReplicated > 0 ? 'warn' : ''},
];

/** Of several volumes, the fullest. @param {Node} node @param {string} type @param {string} label @returns {import('../parts/stats.js').Stat | undefined} */
function useFigure({resources}, type, label) {
  const use = resources.find(each => typeOf(each) === type);
  if (!use?.limit) return use && {label, value: amount(use.used, use.unit)};
  return {label, value: shareText(use.used / use.limit), tone: isNearlyFull(use) ? 'warn' : ''};
}
