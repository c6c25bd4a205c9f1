// @ts-check
import {html} from 'lit';
import {lanes} from '../charts/lanes.js';
import {table, toned, when} from '../charts/tables.js';
import {figure, groups, named, sum} from '../model/sums.js';
import {culprits, keyFigures, listed} from './key-figures.js';

/**
 * @typedef {import('../model/sums.js').Span} Span
 * @typedef {import('../charts/lanes.js').Item} Item
 * @typedef {import('./panel-page.js').Panel} Panel
 */

export const sources = {
  spans: {
    q: '{ name = "dao.proposal_create" || name = "dao.vote_cast" || name = "dao.quorum_check" || name = "dao.proposal_execute" }',
    limit: 200,
  },
};

const MOST_PROPOSALS = 12;

/** @param {Span['attributes']} attributes of a vote */
const weightOf = attributes => Number(attributes['dao.vote.weight'] ?? attributes['dao.vote.raw_weight'] ?? 1);

/** A token's smallest unit gives about twenty digits. @param {number} weight */
const weightText = weight => (weight < 1e12 ? figure(weight) : weight.toExponential(2));

/** @param {{spans: Span[]}} data @returns {Panel[]} */
export function panels({spans}) {
  const proposals = [...groups(spans, span => String(span.attributes['dao.proposal.id'] ?? 'no ID'))]
    .reverse()
    .map(([id, own]) => {
      const value = (/** @type {string} */ key) => own.findLast(span => key in span.attributes)?.attributes[key];
      const votes = named(own, 'dao.vote_cast').filter(span => !span.error);
      const weight = (/** @type {string} */ choice) =>
        sum(
          votes.filter(span => span.attributes['dao.vote.choice'] === choice),
          span => weightOf(span.attributes),
        );
      const isMissed = String(value('dao.quorum.reached')) === 'false';
      return {
        name: id.length > 10 ? `${id.slice(0, 8)}…` : id,
        own,
        votes,
        value,
        weight,
        outcome: isMissed
          ? 'no quorum'
          : (value('dao.proposal.outcome') ?? (own[0].kind === 'CLIENT' ? 'unknown' : 'open')),
      };
    });
  return [
    keyFigures('spans', [], () => {
      const having = (/** @type {string} */ text) =>
        proposals.flatMap(each => (each.outcome === text ? each.name : []));
      return proposals.length === 0
        ? []
        : [
            {label: 'Open', value: listed(having('open')) || 'none'},
            {label: 'Executed', value: `${having('executed').length} of ${proposals.length}`},
            culprits('Missed the quorum', having('no quorum'), 'warn'),
            culprits('Failed', having('failed'), 'bad'),
          ];
    }),
    {
      title: spans.some(span => 'dao.vote.raw_weight' in span.attributes)
        ? 'Votes of traced clients, in base units'
        : 'Votes and quorum',
      source: 'spans',
      shows: ['conflicting-execution'],
      isSummary: true,
      draw: (_, title) =>
        table(
          title,
          ['Time', 'Proposal', 'Change', '#For', '#Against', '#Abstain', 'Quorum', 'Outcome', 'Voting nodes'],
          proposals.map(({name, own, votes, value, weight, outcome}) => [
            when(own[0]),
            html`<code>${name}</code>`,
            value('dao.proposal.change') ?? value('dao.proposal.type'),
            ...['for', 'against', 'abstain'].map(choice => weightText(weight(choice))),
            value('dao.votes.needed') === undefined
              ? ''
              : html`<meter
                    aria-label="Quorum"
                    max=${value('dao.votes.needed')}
                    value=${value('dao.votes.received')}
                  ></meter>
                  ${figure(value('dao.votes.received'))} cast, ${figure(value('dao.votes.needed'))} needed`,
            toned(
              outcome === 'no quorum' || outcome === 'failed' ? 'failure' : outcome === 'executed' ? 'strong' : 'usual',
              outcome,
            ),
            [...groups(votes, span => span.attributes['dao.vote.choice'])].map(
              ([choice, own]) => html`<div>${choice}: ${listed(own.map(span => span.node))}</div>`,
            ),
          ]),
        ),
    },
    {
      title: 'Proposals',
      source: 'spans',
      draw: (frame, title) =>
        lanes(
          title,
          proposals.slice(0, MOST_PROPOSALS).flatMap(({name, own}) => steps(name, own)),
          frame,
          {keepsOrder: true},
        ),
    },
  ];
}

/** @param {string} lane @param {Span[]} spans of one proposal @returns {Item[]} */
function steps(lane, spans) {
  let votes = 0;
  return spans.flatMap(
    /** @returns {Item[]} */ ({name, node, at, href, error, attributes}) => {
      const item = {lane, from: at, href};
      if (name === 'dao.proposal_create')
        return [
          {
            ...item,
            tone: 'strong',
            state: 'created',
            detail: `By ${node}`,
            caption: String(attributes['dao.proposal.type'] ?? 'created').replace(/^unknown$/, 'created'),
          },
        ];
      if (name === 'dao.vote_cast') {
        votes += error ? 0 : weightOf(attributes);
        return [
          {
            ...item,
            tone: error ? 'warning' : 'usual',
            state: error ? 'vote failed' : 'vote',
            detail: `${node}: ${attributes['dao.vote.choice']}; ${weightText(votes)} cast so far`,
          },
        ];
      }
      const outcome = attributes['dao.proposal.outcome'];
      if (outcome === 'executed') return [{...item, tone: 'strong', state: 'executed', caption: outcome}];
      if (String(attributes['dao.quorum.reached']) === 'false') {
        return [
          {
            ...item,
            tone: 'failure',
            state: 'no quorum',
            detail: `${figure(attributes['dao.votes.received'])} of ${figure(attributes['dao.votes.needed'])} votes`,
          },
        ];
      }
      return outcome ? [{...item, tone: 'warning', state: outcome, caption: outcome}] : [];
    },
  );
}
