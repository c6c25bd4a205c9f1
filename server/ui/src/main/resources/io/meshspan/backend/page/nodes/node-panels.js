// @ts-check
// The tables of a node's page. All of their texts come from the observed process.
import {html, svg} from 'lit';
import {keyed} from 'lit/directives/keyed.js';
import {table} from '../charts/tables.js';
import {capitalized} from '../model/node-details.js';
import {tracePath} from '../model/route.js';
import {counted, figure} from '../model/sums.js';
import {duration, shortTime} from '../model/time.js';
import {badge} from '../parts/stats.js';

/**
 * @typedef {import('../model/node-details.js').Node} Node
 * @typedef {import('../model/node-details.js').Period} Period
 * @typedef {import('../model/node-details.js').Message} Message
 */

/** Further rows are folded, so that a healthy node fits one screen. */
const [MOST_ROWS, MOST_URGENT] = [3, 6];

/** By a message's novelty or origin. */
const LABELS = new Map([
  ['new', 'New'],
  ['returned', 'Returned'],
  ['startup', 'At start-up'],
  ['dead_thread', 'Thread died'],
  ['logging', 'Logging failed'],
]);

/** @param {string} title @param {unknown[]} parts no panel if all are empty */
const section = (title, parts) =>
  parts.some(Boolean)
    ? html`<section class="panel">
        <h2>${title}</h2>
        ${parts}
      </section>`
    : '';

/** @param {string} title @param {unknown} content */
const folded = (title, content) =>
  content
    ? html`<details>
        <summary>${title}</summary>
        ${content}
      </details>`
    : '';

/** @param {string} label @param {string[]} heads @param {unknown[][]} all */
function rows(label, heads, all, shown = MOST_ROWS) {
  if (all.length === 0) return '';
  return html`${table(label, heads, all.slice(0, shown), '', shown)}
  ${folded(`${all.length - shown} more`, table(`More: ${label}`, heads, all.slice(shown), '', Infinity))}`;
}

/** Keyed, so that a stack does not stay open for the row that takes its place. @param {string} title @param {string | undefined} frames */
const stack = (title, frames) => keyed(frames, folded(title, frames && html`<pre class="mono">${frames}</pre>`));

/** A cell whose text may be long. @param {unknown[]} content */
const text = (...content) => html`<div class="text">${content}</div>`;

/** @param {string | undefined} detail */
const note = detail => (detail ? html` <span class="muted small">${detail}</span>` : '');

/** @param {string} nanos @param {string} traceId */
const time = (nanos, traceId) => html`<a href=${tracePath(traceId)}>${shortTime(BigInt(nanos))}</a>`;

const PERIOD_HEADS = ['#State', '#Since', '#Duration'];

/** @param {Period} each */
const periodCells = each => [
  each.ongoing ? badge('Ongoing', 'warn') : badge('Ended', 'none'),
  time(each.sinceUnixNano, each.traceId),
  duration(Number(BigInt(each.lastUnixNano) - BigInt(each.sinceUnixNano))),
];

/**
 * What the node reports as unusual. A panel comes before the charts only while something in it goes on.
 * @param {Node} node @param {boolean} isOngoing which of the panels to return
 */
export function troublePanels({stalls, shortages, unusualCounters}, isOngoing) {
  /** @template {Period} T @param {string} title @param {string[]} heads @param {T[]} all @param {(item: T) => unknown[]} cells */
  function panel(title, heads, all, cells) {
    const ongoing = all.filter(each => each.ongoing);
    if (ongoing.length > 0 !== isOngoing) return '';
    const sorted = [...ongoing, ...all.filter(each => !each.ongoing)].map(each => [
      ...cells(each),
      ...periodCells(each),
    ]);
    return section(title, [
      rows(title, [...heads, ...PERIOD_HEADS], sorted, Math.min(MOST_URGENT, ongoing.length || MOST_ROWS)),
    ]);
  }
  return [
    panel('Stuck threads', ['Activity', '#Threads', 'Lock owner'], stalls, each => [
      text(capitalized(each.doing), stack(`Stack of ${each.thread || 'one thread'}`, each.stack)),
      `${each.threadCount}${each.wholePool ? ' (whole pool)' : ''}`,
      each.owner ? text(each.owner, stack('Stack of the owner', each.ownerStack)) : '–',
    ]),
    panel(
      'Shortages and unusual counters',
      ['What', '#Value', '#Baseline'],
      [...shortages, ...unusualCounters],
      each => [text(capitalized(each.title), note(each.detail)), each.figures, each.baseline ?? '–'],
    ),
  ];
}

/** @param {Node} node */
export function detailPanels(node) {
  return html`${section('Log messages', [messages(node.messages)])}
    <div class="halves">
      ${section('Starts, exits and pauses', [events(node)])} ${section('Counters', [counters(node)])}
      ${section('Settings', settings(node.settings))}
    </div>`;
}

/** Starts and exits first, since pauses may be many. @param {Node} node */
const events = node =>
  rows(
    'Starts, exits and pauses',
    ['Time', 'Event', '#Duration'],
    node.events
      .toSorted((a, b) => Number(a.type === 'pause') - Number(b.type === 'pause'))
      .map(each => [
        time(each.atUnixNano, each.traceId),
        text(
          html`<span class=${['failure', 'start_after_crash'].includes(each.type) ? 'error' : ''}>${each.title}</span>`,
          note(each.detail),
          stack('Stack', each.stack),
        ),
        each.durationNano ? `${each.type === 'pause' ? '' : 'up '}${duration(Number(each.durationNano))}` : '',
      ]),
  );

/** @param {Node} node */
const counters = node =>
  rows(
    'Counters',
    ['Counter', '#Latest'],
    node.counters.map(({title, figures}) => {
      const [latest, ...more] = figures.split('; ');
      return [text(html`<span title=${more.join('; ')}>${capitalized(title)}</span>`), latest];
    }),
  );

/** @param {import('../model/node-details.js').Settings} all */
function settings({changes, differences, values}) {
  /** @param {string} value */
  const shown = value => (value ? html`<code class="value">${value}</code>` : html`<span class="muted">not set</span>`);
  /** @param {string} label @param {boolean} expected */
  const differing = (label, expected) =>
    rows(
      label,
      [label, 'This node', 'Peers'],
      differences
        .filter(each => each.expected === expected)
        .map(each => [text(each.name), shown(each.value), shown(each.usual)]),
    );
  return [
    rows(
      'Changed settings',
      ['Changed', 'Setting', 'From', 'To'],
      changes.map(each => [
        time(each.atUnixNano, each.traceId),
        text(each.name, note(each.scope + (each.atRestart ? ', at a restart' : ''))),
        shown(each.previous),
        shown(each.value),
      ]),
    ),
    differing('Differs from peers', false),
    folded(
      counted(differences.filter(each => each.expected).length, 'expected difference'),
      differing('Setting', true),
    ),
    ...Object.entries(values).map(([scope, byName]) => {
      const lines = Object.entries(byName).map(each => each.join(' = '));
      const title = counted(
        lines.length,
        scope === 'libraries' ? 'library version' : `${scope.replace('jvm', 'JVM')} setting`,
      );
      return folded(title, html`<pre class="mono">${lines.join('\n')}</pre>`);
    }),
  ];
}

/** @param {Message[]} all */
const messages = all =>
  rows(
    'Log messages',
    ['Level', 'Message', 'Over time', '#Count', 'First', 'Last'],
    all.map(each => [
      html`<span class=${each.level === 'error' ? 'error' : 'muted'}>${each.level.toUpperCase()}</span>`,
      message(each),
      bars(each.counts),
      figure(each.count),
      shortTime(BigInt(each.firstUnixNano)),
      time(each.lastUnixNano, each.traceId),
    ]),
    all.some(each => each.novelty === 'new' || each.novelty === 'returned') ? MOST_URGENT : MOST_ROWS,
  );

/** @param {Message} each */
function message(each) {
  const labels = [each.novelty, each.origin ?? ''].flatMap(key => LABELS.get(key) ?? []);
  const exception = [each.exceptionType, each.exceptionMessage].filter(Boolean).join(': ');
  const place = [
    each.function + (each.line ? `:${each.line}` : ''),
    each.thread.replace('…', '') && `thread ${each.thread}`,
  ];
  return text(
    labels.map(label => html`${badge(label, 'none')} `),
    html`<bdi title=${place.filter(Boolean).join(', ')}>${each.text}</bdi>`,
    exception ? html` <code class="muted">${exception}</code>` : '',
    each.linkedTraceId
      ? html` <a class="linked small" href=${tracePath(each.linkedTraceId)}>Trace that logged it</a>`
      : '',
    stack('Stack', each.stack),
  );
}

/** A single event stays visible beside a flood. @param {number[]} counts */
function bars(counts) {
  const most = Math.max(...counts);
  return html`<svg
    class="bars"
    viewBox="0 0 ${counts.length} 1"
    preserveAspectRatio="none"
    role="img"
    aria-label="Counts over time"
  >
    ${counts.map((count, x) => {
      const height = count && Math.max(0.15, count / most);
      return svg`<rect x=${x} y=${1 - height} width="0.8" height=${height}><title>${counted(count, 'message')}</title></rect>`;
    })}
  </svg>`;
}
