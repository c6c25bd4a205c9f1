// @ts-check
import {lanes} from '../charts/lanes.js';
import {clipped, grid, nodeLink, table, toned, when} from '../charts/tables.js';
import {byName, figure, groups, last, millis, splitByStatus, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {} from './drawings.js';
import {culprits, endOf, keyFigures, latestBy} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  handshakes: {
    name: ['spiffe.mtls_handshake'],
    by: ['spiffe.client.id', 'spiffe.server.id', 'spiffe.handshake.outcome', 'spiffe.refused.id'],
  },
  certificates: {
    name: ['spiffe.svid_fetch', 'spiffe.svid_renewal'],
    by: ['spiffe.id'],
    value: ['spiffe.svid.ttl'],
    steps: 300,
  },
  identities: {state: 'certificates'},
};

/** @param {Cell} cell */
const outcomeOf = cell =>
  (cell.by['spiffe.handshake.outcome'] ?? (cell.errors > 0 ? 'failed' : 'accepted')).replaceAll('_', ' ');

/** @param {Cell[]} cells @param {string} outcome */
const countOf = (cells, outcome) => sum(cells, cell => (outcomeOf(cell) === outcome ? cell.count : 0));

/** @param {import('../model/sums.js').State} identity @param {import('../charts/frame.js').Frame} frame */
const nanosLeft = (identity, frame) => (millis(identity.expiryUnixNano) - endOf(frame)) * 1e6;

/** @param {number} nanos */
const timeLeft = nanos => (nanos < 0 ? `${duration(-nanos)} ago` : `in ${duration(nanos)}`);

/** @param {{handshakes: Cell[], certificates: Cell[], identities: import('../model/sums.js').State[]}} data @returns {Panel[]} */
export function panels({handshakes: mixed, certificates, identities}) {
  const handshakes = splitByStatus(mixed, 'spiffe.handshake.outcome');
  const owners = new Map(identities.map(({id, node}) => [id, node]));
  for (const {by, node} of certificates) if (!owners.has(by['spiffe.id'])) owners.set(by['spiffe.id'], node);
  const nodeOf = (/** @type {string | undefined} */ id) =>
    id ? (owners.get(id) ?? id.replace(/^spiffe:\/\/[^/]*\//, '')) : 'unknown';
  const [clientOf, serverOf] = ['client', 'server'].map(
    side => (/** @type {Cell} */ cell) =>
      cell.kind === side.toUpperCase() ? cell.node : nodeOf(cell.by[`spiffe.${side}.id`]),
  );
  const pairs = groups(handshakes, cell => `${clientOf(cell)} ${serverOf(cell)}`);
  const refusals = handshakes
    .filter(cell => cell.by['spiffe.refused.id'])
    .map(
      cell =>
        /** @type {Item} */ ({
          lane: nodeOf(cell.by['spiffe.refused.id']),
          from: cell.at,
          href: cell.href,
          tone: 'failure',
          state: `refused: ${outcomeOf(cell)}`,
          detail: `Reported by ${cell.node}`,
        }),
    );
  const refused = latestBy(handshakes, cell => `${cell.node} ${clientOf(cell)} ${serverOf(cell)}`).flatMap(cell =>
    cell.by['spiffe.refused.id'] ? nodeOf(cell.by['spiffe.refused.id']) : [],
  );
  const failures = sum(handshakes, cell => (outcomeOf(cell) === 'accepted' ? 0 : cell.count));
  return [
    keyFigures(['identities', 'handshakes'], [], frame => [
      identities[0] && {
        label: 'Expires next',
        value: identities[0].node,
        note: timeLeft(nanosLeft(identities[0], frame)),
        tone: nanosLeft(identities[0], frame) < 0 ? 'bad' : '',
      },
      handshakes[0] && culprits('Refused at the last attempt', refused, 'bad'),
      handshakes[0] && {
        label: 'Failed handshakes',
        value: `${figure(failures)} of ${figure(sum(handshakes, cell => cell.count))}`,
      },
    ]),
    {
      title: 'Identities',
      source: 'identities',
      isSummary: true,
      draw: (frame, title) =>
        table(
          title,
          ['Node', 'SPIFFE ID', 'Received', 'Expires'],
          identities.map(cell => [
            nodeLink(cell),
            clipped(cell.id),
            when(cell),
            toned(nanosLeft(cell, frame) < 0 ? 'failure' : 'usual', timeLeft(nanosLeft(cell, frame))),
          ]),
          'They expire later.',
        ),
    },
    {
      title: 'Certificates',
      source: 'certificates',
      draw: (frame, title) =>
        lanes(
          title,
          [
            ...identities.filter(({at}) => at < frame.from).map(earlier),
            ...certificates.flatMap(lifetime),
            ...refusals,
          ],
          frame,
        ),
    },
    {
      title: 'mTLS handshakes',
      shows: ['untrusted-peer', 'revoked-peer', 'svid-not-yet-valid'],
      source: 'handshakes',
      draw: () =>
        grid(
          'client \\ server',
          .../** @type {[string[], string[]]} */ (
            [clientOf, serverOf].map(side => [...new Set(handshakes.map(side))].sort(byName))
          ),
          (client, server) => {
            const cells = pairs.get(`${client} ${server}`);
            if (!cells) return undefined;
            const failed = cells.filter(cell => outcomeOf(cell) !== 'accepted');
            const accepted = `${figure(countOf(cells, 'accepted'))} accepted`;
            const worst = failed.findLast(cell => cell.by['spiffe.handshake.outcome']) ?? failed.at(-1);
            return worst
              ? {
                  tone: last(cells) === last(failed) ? 'failure' : 'warning',
                  text: `${figure(countOf(cells, outcomeOf(worst)))} ${outcomeOf(worst)}`,
                  detail: accepted,
                  href: worst.href,
                }
              : {tone: 'usual', text: accepted, href: last(cells).href};
          },
        ),
    },
  ];
}

/** A certificate from before the time range. @param {import('../model/sums.js').State} identity @returns {Item} */
const earlier = ({node, at, href, expiryUnixNano}) => ({
  lane: node,
  from: at,
  to: millis(expiryUnixNano),
  href,
  tone: 'usual',
  state: 'valid',
});

/** @param {Cell} cell @returns {Item[]} */
function lifetime({node: lane, at: from, href, errors, values}) {
  const seconds = values['spiffe.svid.ttl']?.last;
  if (errors > 0) return [{lane, from, href, tone: 'warning', state: 'request failed'}];
  const issued = /** @type {Item} */ ({
    lane,
    from,
    href,
    tone: 'strong',
    state: 'new certificate',
    detail: seconds === undefined ? '' : `Valid for ${duration(Math.max(0, seconds) * 1e9)}`,
  });
  return seconds && seconds > 0
    ? [{...issued, to: from + seconds * 1000, tone: 'usual', state: 'valid'}, issued]
    : [issued];
}
