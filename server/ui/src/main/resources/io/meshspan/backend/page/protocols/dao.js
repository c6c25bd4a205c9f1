// @ts-check
import {html} from 'lit';
import {toned, when} from '../charts/tables.js';
import {figure, groups} from '../model/sums.js';
import {asLanes, asTable} from './drawings.js';
import {culprits, keyFigures, listed, violations} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  proposals: {state: 'proposals'},
  spans: {
    q: '{ name = "dao.proposal_create" || name = "dao.vote_cast" || name = "dao.quorum_check" || name = "dao.proposal_execute" }',
    limit: 200,
  },
};

const MOST_PROPOSALS = 12;

/** @type {Record<string, import('../charts/lanes.js').Tone>} */
const TONES = {'no quorum': 'failure', failed: 'failure', executed: 'strong'};

/** A token's smallest unit gives about twenty digits. @param {number} weight */
const weightText = weight => (weight < 1e12 ? figure(weight) : weight.toExponential(2));

/** @param {string} id @param {string} [dao] */
const nameOf = (id, dao) =>
  [dao, id || 'no ID'].flatMap(text => (text && text.length > 10 ? `${text.slice(0, 8)}…` : (text ?? []))).join(' ');

/** @param {{proposals: import('../model/sums.js').State[], spans: Span[]}} data @returns {Panel[]} */
export function panels({proposals, spans}) {
  const hasSeveral = new Set(proposals.flatMap(each => each.dao ?? [])).size > 1;
  const labelOf = (/** @type {Record<string, any>} */ {id, dao}) => nameOf(id, hasSeveral ? dao : undefined);
  const steps = groups(spans, ({attributes}) =>
    labelOf({id: String(attributes['dao.proposal.id'] ?? ''), dao: attributes['dao.id']}),
  );
  return [
    keyFigures('proposals', [], frame => {
      const having = (/** @type {string} */ text) =>
        proposals.flatMap(each => (each.outcome === text ? labelOf(each) : []));
      return proposals.length === 0
        ? []
        : [
            ...violations(frame),
            {label: 'Open', value: listed(having('open')) || 'none'},
            {label: 'Executed', value: `${having('executed').length} of ${proposals.length}`},
            culprits('Missed the quorum', having('no quorum'), 'warn'),
            culprits('Failed', having('failed'), 'bad'),
          ];
    }),
    {
      title: proposals.some(each => each.raw) ? 'Votes of traced clients, in base units' : 'Votes and quorum',
      source: 'proposals',
      shows: ['conflicting-execution'],
      isSummary: true,
      draw: asTable(
        ['Time', 'Proposal', 'Change', '#For', '#Against', '#Abstain', 'Quorum', 'Outcome', 'Voting nodes'],
        proposals.map(each => [
          when(each),
          html`<code>${labelOf(each)}</code>`,
          each.change,
          ...['for', 'against', 'abstain'].map(choice => weightText(each.weights[choice] ?? 0)),
          each.needed === undefined
            ? `${weightText(each.received)} cast`
            : html`<meter aria-label="Quorum" max=${each.needed} value=${each.received}></meter> ${figure(
                  each.received,
                )}
                cast, ${figure(each.needed)} needed`,
          toned(TONES[each.outcome] ?? 'usual', each.outcome),
          Object.entries(each.voters).map(([choice, nodes]) => html`<div>${choice}: ${listed(nodes)}</div>`),
        ]),
      ),
    },
    {
      title: 'Proposals',
      source: 'spans',
      draw: asLanes(
        [...steps]
          .reverse()
          .slice(0, MOST_PROPOSALS)
          .flatMap(([name, own]) => own.flatMap(span => stepOf(name, span))),
        {keepsOrder: true},
      ),
    },
  ];
}

/** @param {string} lane @param {Span} span @returns {Item[]} */
function stepOf(lane, {name, node, at, href, error, attributes}) {
  const item = {lane, from: at, href};
  if (name === 'dao.proposal_create') {
    const caption = String(attributes['dao.proposal.type'] ?? 'created').replace(/^unknown$/, 'created');
    return [{...item, tone: 'strong', state: 'created', detail: `By ${node}`, caption}];
  }
  if (name === 'dao.vote_cast') {
    const weight = Number(attributes['dao.vote.weight'] ?? attributes['dao.vote.raw_weight'] ?? 1);
    return [
      {
        ...item,
        tone: error ? 'warning' : 'usual',
        state: error ? 'vote failed' : 'vote',
        detail: `${node}: ${attributes['dao.vote.choice']}, weight ${weightText(weight)}`,
      },
    ];
  }
  const outcome = attributes['dao.proposal.outcome'];
  if (outcome === 'executed') return [{...item, tone: 'strong', state: 'executed', caption: outcome}];
  if (String(attributes['dao.quorum.reached']) === 'false') {
    const detail = `${figure(attributes['dao.votes.received'])} of ${figure(attributes['dao.votes.needed'])} votes`;
    return [{...item, tone: 'failure', state: 'no quorum', detail}];
  }
  return outcome ? [{...item, tone: 'warning', state: outcome, caption: outcome}] : [];
}
