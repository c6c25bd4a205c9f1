// @ts-check
// Nodes on a ring, with their roles, their links, and what is wrong with them. Its styles are in styles.js.
import {html, svg} from 'lit';
import {localName, shortened, nodePath} from '../model/meshes.js';
import {GONE, linkName} from '../model/protocols.js';
import {weightOf} from '../model/service-findings.js';
import {byName} from '../model/sums.js';

/**
 * @typedef {{name: string, leader?: boolean, stopped?: boolean, silent?: boolean, roles?: string[]}} Node as /api/meshspan/nodes has it
 */

const [WIDTH, HEIGHT] = [460, 320];
const MOST_NODES = 20;
const LONGEST_NAME = 16;

/**
 * The nodes that were heard, and those that findings miss.
 * @param {Node[]} heard
 * @param {import('../model/incidents.js').Finding[]} open
 */
export function withState(heard, open) {
  const missed = open.filter(finding => GONE.includes(finding.kind)).flatMap(finding => finding.subjects);
  return [...new Set([...heard.map(node => node.name), ...missed])].sort(byName).map(name => ({
    roles: [],
    leader: false,
    stopped: false,
    silent: false,
    ...heard.find(node => node.name === name),
    name,
    isGone: missed.includes(name),
    fault: open
      .filter(finding => finding.subjects.includes(name))
      .sort((a, b) => weightOf(b) - weightOf(a))
      .map(finding => finding.title)
      .join(', '),
  }));
}

/**
 * A partition's subjects are one side. Its criteria name the other, which lacks the clients.
 * @param {import('../model/incidents.js').Finding} finding @param {string} one @param {string} other
 */
function separates({kind, subjects, criteria = [], mesh}, one, other) {
  const side = criteria.flatMap(({name, node}) => (name === 'contact' ? node : []));
  const isBeyond = side.length > 0 ? side.includes(localName(other, mesh)) : !subjects.includes(other);
  return kind === 'partition' && subjects.includes(one) && isBeyond;
}

/**
 * @param {ReturnType<typeof withState>} nodes @param {string[][]} links pairs of names
 * @param {import('../model/incidents.js').Finding[]} open @param {string[]} [route] the nodes that a message passes
 * @param {string[]} [down] links that an end reports as down
 */
export function meshMap(nodes, links, open, route = [], down = []) {
  if (nodes.length === 0 || nodes.length > MOST_NODES) return null;
  const places = new Map(
    nodes.map(({name}, index) => {
      const angle = (2 * Math.PI * index) / nodes.length - Math.PI / 2;
      return [
        name,
        {x: WIDTH / 2 + Math.cos(angle) * (WIDTH / 2 - 56), y: HEIGHT / 2 + Math.sin(angle) * (HEIGHT / 2 - 52)},
      ];
    }),
  );
  const hops = route.slice(1).map((name, index) => [route[index], name]);
  const pairs = new Map([...links, ...hops].map(([one, other]) => [linkName(one, other), [one, other]]));
  const lines = [...pairs].map(([name, ends]) => {
    const [from, to] = ends.map(end => places.get(end));
    const isParted = open.some(each => separates(each, ends[0], ends[1]) || separates(each, ends[1], ends[0]));
    const isAbout = (/** @type {import('../model/incidents.js').Finding} */ {subjects, mesh}) =>
      subjects.includes(name) ||
      (ends.every(end => end.endsWith(`@${mesh}`)) &&
        subjects.includes(`${linkName(localName(ends[0], mesh), localName(ends[1], mesh))}@${mesh}`));
    const fault = open.find(isAbout)?.title ?? (down.includes(name) && !isParted ? 'down' : '');
    const isUsed = hops.some(([one, other]) => linkName(one, other) === name);
    return (
      from &&
      to &&
      svg`<line x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y} class=${fault || isParted ? 'failure' : isUsed ? 'route' : ''}></line>
      ${fault ? svg`<text class="failure" x=${(from.x + to.x) / 2} y=${(from.y + to.y) / 2}>${fault}</text>` : ''}`
    );
  });
  // The mesh is the end of a name, so it would be all that is left of a shortened one.
  const locals = nodes.map(({name}) => name.replace(/@[^@]*$/, ''));
  const labelOf = (/** @type {string} */ name, /** @type {string} */ local) =>
    shortened(
      name.length > LONGEST_NAME && locals.indexOf(local) === locals.lastIndexOf(local) ? local : name,
      LONGEST_NAME,
    );
  return html`<svg class="map" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="group" aria-label="Map of the nodes">
    ${lines}${nodes.map((node, index) => {
      const {x, y} = /** @type {{x: number, y: number}} */ (places.get(node.name));
      const office = node.leader ? 'leader' : node.roles.some(role => /^coordinator\b/.test(role)) ? 'coordinator' : '';
      const leads = office && !node.fault && !node.stopped && !node.silent;
      const role =
        node.fault.replace(/, .*/, ', …') || (node.stopped ? 'stopped' : node.silent ? 'silent' : leads ? office : '');
      const side = y < HEIGHT / 2 - 1 ? -1 : 1;
      return svg`<a href=${nodePath(node.name)} class="${leads ? 'leader' : ''} ${node.fault ? 'failure' : ''} ${node.isGone || node.stopped || node.silent ? 'gone' : ''}">
      <circle cx=${x} cy=${y} r="13"></circle><text class="sign" aria-hidden="true" x=${x} y=${y}>${node.isGone ? '×' : node.fault ? '!' : leads ? office[0].toUpperCase() : ''}</text>
      <text x=${x} y=${y + side * 25}>${labelOf(node.name, locals[index])}</text><text class="role" x=${x} y=${y + side * 40}>${role}</text></a>`;
    })}
  </svg>`;
}
