// @ts-check
// Which services and dependencies a finding is about.
import {incidents, severityOf} from './incidents.js';
import {localName} from './meshes.js';

/**
 * @typedef {import('./incidents.js').Finding} Finding
 * @typedef {import('./meshes.js').Located & {service: string}} Process
 * @typedef {'cause' | 'affected' | 'silenced'} Role
 * @typedef {{finding: Finding, role: Role}} Mark
 */

/** From the weakest to the strongest. @type {readonly Role[]} */
const ROLES = ['silenced', 'affected', 'cause'];

/** 0 without a mark. @param {Mark | undefined} mark */
export const strengthOf = mark => (mark ? ROLES.indexOf(mark.role) + 1 : 0);

/** @param {Finding} finding @returns {Role} */
const roleOf = ({silencedBy, cause}) => (silencedBy ? 'silenced' : cause === null ? 'cause' : 'affected');

/** By severity, and a crash before other faults. @param {Finding} finding */
export const weightOf = finding => 2 * severityOf(finding) + Number(finding.kind === 'kill');

/** The services and dependencies that a finding names, without their mesh. @param {Finding} finding */
export const servicesOf = ({about}) =>
  about.filter(({type}) => type === 'service' || type === 'dependency').flatMap(({names}) => names);

/** The nodes that a finding names, without their mesh. @param {Finding} finding */
export const nodesOf = ({about}) =>
  about.filter(({type}) => type === 'node' || type === 'link').flatMap(({names}) => names);

/** Its nodes; of a whole service, those whose spans are its evidence. @param {Finding} finding */
export const affectedNodes = finding =>
  finding.about[0].type === 'service' ? finding.evidence.flatMap(({node}) => node || []) : nodesOf(finding);

/**
 * Of some boxes of the map, those that a finding concerns: its subjects, and the services of subjects that are nodes.
 * @param {Finding} finding
 * @param {Array<{name: string, mesh?: string}>} boxes one without a mesh matches any
 * @param {Process[]} processes tell the service of a node
 */
export function concerned(finding, boxes, processes) {
  const {mesh} = finding;
  const inMesh = boxes.filter(box => (box.mesh ?? mesh) === mesh);
  const names = new Map(inMesh.map(({name}) => [localName(name, mesh), name]));
  /** @param {string} node */
  const ofNode = node => {
    const process = processes.find(each => each.mesh === mesh && localName(each.node, mesh) === node);
    if (process) return names.get(node) ?? names.get(process.service);
    // A replica is called "service label".
    const words = node.split(' ');
    return words.map((_, dropped) => names.get(words.slice(0, words.length - dropped).join(' '))).find(Boolean);
  };
  const found = [...servicesOf(finding).map(name => names.get(name)), ...nodesOf(finding).map(ofNode)];
  return found.filter(name => name !== undefined);
}

/**
 * The strongest of these findings about each name. Of equal roles, the most severe counts.
 * @param {Finding[]} findings
 * @param {(finding: Finding) => string[]} namesOf
 * @param {(finding: Finding) => string[]} [affectedBy] names that suffer from a finding, and have none of their own
 */
export function marksOf(findings, namesOf, affectedBy = () => []) {
  /** @type {Map<string, Mark>} */
  const marks = new Map();
  for (const finding of findings.toSorted((a, b) => weightOf(b) - weightOf(a))) {
    /** @param {string[]} names @param {Mark} mark */
    const add = (names, mark) => {
      for (const name of names) if (strengthOf(mark) > strengthOf(marks.get(name))) marks.set(name, mark);
    };
    add(namesOf(finding), {finding, role: roleOf(finding)});
    add(affectedBy(finding), {finding, role: finding.silencedBy ? 'silenced' : 'affected'});
  }
  return marks;
}

/** The incidents that some findings belong to. @param {Finding[]} some @param {Finding[]} all with their root causes */
export const incidentsOf = (some, all) =>
  incidents(all).filter(({cause}) => some.some(each => each.incident === cause.incident));

/** Without those that are only a hint, such as a new log message. @param {Finding[]} some @param {Finding[]} all */
export function faultsOf(some, all) {
  const hints = incidents(all).flatMap(({cause}) => (cause.severity === 'info' ? [cause.incident] : []));
  return some.filter(each => !hints.includes(each.incident));
}

/** Joins findings that overlap, so that a chart has one shade for all of them. @param {Finding[]} findings */
export function joined(findings) {
  const endOf = (/** @type {Finding} */ {until}) => (until === null ? Infinity : Date.parse(until));
  /** @type {Finding[]} */
  const periods = [];
  for (const each of findings.toSorted((a, b) => Date.parse(a.since) - Date.parse(b.since))) {
    const last = periods.at(-1);
    if (!last || Date.parse(each.since) > endOf(last)) periods.push({...each});
    else {
      if (endOf(each) > endOf(last)) last.until = each.until;
      if (each.severity === 'critical' || last.severity === 'info') last.severity = each.severity;
    }
  }
  return periods;
}
