// @ts-check
// Findings of the diagnosis, grouped into incidents.
import {shortTime} from './time.js';
import {pathTo} from './route.js';

/**
 * @typedef {{trace: string, spanId: string, span: string, node: string, durationNano: number}} Evidence
 * @typedef {{type: string, sentence: string, node?: string}} Note
 * @typedef {object} Finding
 * @property {number} id
 * @property {string} kind
 * @property {string} title of the kind, in plain words
 * @property {string} mesh
 * @property {string} [cluster]
 * @property {string[]} subjects
 * @property {Array<{type: string, names: string[], member?: boolean}>} about the subjects with their types
 * @property {string} since in RFC 3339
 * @property {string | null} until
 * @property {string} [noDataSince] since when it is unverified: its rule sees neither the fault nor its end
 * @property {string} [acceptedBy]
 * @property {string} confidence
 * @property {'critical' | 'warning' | 'info'} [severity] of its incident
 * @property {string} sentence
 * @property {Note[]} [notes]
 * @property {string[]} traces
 * @property {Evidence[]} evidence
 * @property {Array<{node: string, name: string, value?: string}>} [criteria] what must recover
 * @property {string} [silencedBy] the ID of a silence
 * @property {number} incident
 * @property {number | null} cause
 * @property {{at: string, sentence: string, trace: string}[]} changes
 */

/**
 * The server's fields of an incident, which its root finding carries. Unknown texts are empty.
 * @typedef {object} IncidentFields
 * @property {string} incidentTitle
 * @property {'critical' | 'warning' | 'info'} severity
 * @property {'open' | 'resolved' | 'accepted' | 'withdrawn' | 'no data'} state
 * @property {string} incidentSince in RFC 3339
 * @property {string | null} incidentUntil
 * @property {string} [incidentNoDataSince]
 * @property {string} [incidentAcceptedBy]
 * @property {number[]} acceptable the IDs of the findings that an operator may accept
 * @property {string} rootCause
 * @property {boolean} [hasDiagram]
 * @property {string} impact
 * @property {string} nextStep
 * @property {string} command
 * @property {string} runbook an http or https URL
 * @property {Note[]} incidentEvidence
 * @property {{model: string, sentence: string, lines: string[]}} [suggestion] of a language model
 */

/**
 * @typedef {object} Incident
 * @property {Finding & IncidentFields} cause the finding that explains the others
 * @property {Finding[]} earlier the same fault a short while before
 * @property {Finding[]} consequences
 * @property {boolean} isOpen
 * @property {boolean} isSilenced whether it is open and none of its open findings sends alerts
 */

/** From 0 for a hint to 2. @param {Finding} finding */
export const severityOf = ({severity = 'info'}) => ['info', 'warning', 'critical'].indexOf(severity);

/** Resolved incidents stay in the order of time, but ahead of hints. @param {Incident} incident */
const urgencyOf = ({isOpen, cause}) => Math.min(isOpen ? 2 : 1, severityOf(cause));

/** Open incidents first, by severity, then silenced ones, each newest first. @param {Finding[]} findings oldest first @returns {Incident[]} */
export function incidents(findings) {
  /** @type {Map<number, Finding[]>} */
  const groups = new Map();
  for (const finding of findings) groups.set(finding.incident, [...(groups.get(finding.incident) ?? []), finding]);
  return [...groups.values()]
    .map(group => {
      const cause = /** @type {Finding & IncidentFields} */ (group.find(each => 'rootCause' in each) ?? group[0]);
      const others = group.filter(each => each !== cause);
      const isOpen = cause.incidentUntil === null;
      return {
        cause,
        earlier: others.filter(each => each.cause === null),
        consequences: others.filter(each => each.cause !== null),
        isOpen,
        isSilenced: isOpen && group.every(each => each.until !== null || each.silencedBy),
      };
    })
    .sort(
      (a, b) =>
        Number(b.isOpen) - Number(a.isOpen) ||
        Number(a.isSilenced) - Number(b.isSilenced) ||
        urgencyOf(b) - urgencyOf(a) ||
        Date.parse(b.cause.since) - Date.parse(a.cause.since),
    );
}

/** @param {Incident} incident */
export const findingsOf = ({cause, earlier, consequences}) => [cause, ...earlier, ...consequences];

/** Without the subject "mesh", which names nothing. @param {Finding} finding */
export const namedSubjects = ({subjects, about}) => subjects.filter((_, index) => about[index].type !== 'mesh');

/** @param {Incident} incident */
export function stateOf({isOpen, isSilenced, cause: {state}}) {
  if (isSilenced) return 'Silenced';
  if (state === 'no data') return isOpen ? 'Unverified' : 'Closed without data';
  return {open: 'Open', resolved: 'Resolved', accepted: 'Accepted', withdrawn: 'Withdrawn'}[state];
}

/** The last part of a UUID is enough to tell groups apart. @param {string} text */
export const shortIds = text => text.replace(/\b(?:[\da-f]+-){4}([\da-f]{12})\b/gi, '$1');

/** For example "Node crashed: oslo". @param {Finding} finding */
export const labelOf = ({title, about, cluster, mesh}) =>
  `${title}: ${about.flatMap(({type, names}) => (type === 'mesh' ? [] : shortIds(names.join(' ↔ ')))).join(', ') || cluster || mesh}`;

/** A hint sends no alert and degrades nothing, so it gets no color. @param {Finding} finding */
export const isHint = ({confidence}) => confidence === 'possible';

/** The page of an incident. @param {number | string} id */
export const incidentPath = id => pathTo(`/incident/${id}`);

/** Without the mesh after each name, which is shown once beside it, and with UUIDs cut. @param {Finding & IncidentFields} cause */
export const titleOf = ({incidentTitle, mesh}) => shortIds(incidentTitle.replaceAll(`@${mesh}`, ''));

/** The time of a whole incident, in the form of a finding's. @param {Finding & IncidentFields} cause */
export const lastedOf = ({incidentSince, incidentUntil, incidentNoDataSince, incidentAcceptedBy}) => ({
  since: incidentSince,
  until: incidentUntil,
  noDataSince: incidentNoDataSince,
  acceptedBy: incidentUntil === null ? undefined : incidentAcceptedBy,
});

/** @typedef {Pick<Finding, 'since' | 'until'>} Lasted */

/** @param {Lasted} lasted */
const endOf = ({until}) => (until === null ? Infinity : Date.parse(until));

/** @param {Lasted} one @param {Lasted} other */
export const overlap = (one, other) => Date.parse(one.since) <= endOf(other) && Date.parse(other.since) <= endOf(one);

/** From 10 s it rounds down, as the backend's sentences do. @param {number} millis */
function roughly(millis) {
  const seconds = millis < 10_000 ? Math.max(0, Math.round(millis / 1000)) : Math.floor(millis / 1000);
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}

/** The time of day, with the date unless it is today. @param {string} time in RFC 3339 @param {number} nowMillis */
export const timeOf = (time, nowMillis) => shortTime(BigInt(Date.parse(time)) * 1_000_000n, nowMillis);

/** For example "Since 19:26:13 (4 min)" or "19:26:13, for 35 s". @param {Pick<Finding, 'since' | 'until' | 'noDataSince' | 'acceptedBy'>} finding @param {number} nowMillis */
export function period({since, until, noDataSince, acceptedBy}, nowMillis) {
  const unverified = noDataSince ? `; unverified since ${timeOf(noDataSince, nowMillis)}` : '';
  if (until === null)
    return `Since ${timeOf(since, nowMillis)} (${roughly(nowMillis - Date.parse(since))})${unverified}`;
  const millis = Date.parse(until) - Date.parse(since);
  const time = millis < 500 ? `At ${timeOf(since, nowMillis)}` : `${timeOf(since, nowMillis)}, for ${roughly(millis)}`;
  if (acceptedBy) return `${time}; accepted by ${acceptedBy}`;
  return noDataSince ? `${time}; closed without data` : time;
}
