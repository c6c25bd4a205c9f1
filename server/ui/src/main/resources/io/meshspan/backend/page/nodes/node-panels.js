// @ts-check
// The panels of a node's page. All of their texts come from the observed process.
import {html, css, svg} from 'lit';
import {repeat} from 'lit/directives/repeat.js';
import {timeOf} from '../model/incidents.js';
import {tracePath} from '../model/route.js';
import {counted, millis} from '../model/sums.js';
import {duration} from '../model/time.js';

/**
 * @typedef {{atUnixNano: string, type?: string, sentence: string, stack?: string, traceId: string}} ProcessEvent
 * @typedef {{sentence: string, ongoing: boolean, sinceUnixNano: string, lastUnixNano: string, thread?: string,
 *   stack?: string, ownerStack?: string, traceId: string}} Stall
 * @typedef {{id: string, novelty: string, level: string, origin?: string, text: string, exceptionType: string,
 *   exceptionMessage: string, function: string, line?: number, thread: string, stack?: string, count: number,
 *   counts: number[], firstUnixNano: string, lastUnixNano: string, traceId: string, linkedTraceId?: string}} Message
 * @typedef {{title: string, figures: string, limit?: number, peak?: string, peaks?: number[]}} Reading
 * @typedef {{sentence: string, expected: boolean}} Difference
 * @typedef {{changes: ProcessEvent[], differences: Difference[], values: Record<string, Record<string, string>>}} Settings
 * @typedef {{name: string, names: string[], mesh: string, roles: string[], stopped: boolean, service: string,
 *   version?: string, lastHeardUnixNano: string, reportsEvidence: boolean, events: ProcessEvent[], stalls: Stall[],
 *   resources: Reading[], shortages: Stall[], unwatched: string[], unusualCounters: Stall[], counters: Reading[],
 *   settings: Settings, messages: Message[], readFromUnixNano?: string, partial: boolean, watched: boolean}} Node
 */

/** By a message's novelty or origin. */
const LABELS = new Map([
  ['new', 'New'],
  ['returned', 'Returned'],
  ['startup', 'First at start'],
  ['dead_thread', 'Thread died'],
  ['logging', 'Logging failed'],
]);

export const nodeStyles = css`
  .body {
    overflow-wrap: anywhere;
  }
  .panel li {
    display: grid;
    grid-template-columns: 6em minmax(0, 1fr) auto;
    gap: var(--s1) var(--s3);
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
    line-height: 24px;
  }
  .label {
    background: var(--raised);
    border-radius: 4px;
    padding: 1px 6px;
    font-size: var(--small);
  }
  .label.new {
    background: var(--accent);
    color: var(--accent-ink);
  }
  summary {
    cursor: pointer;
    color: var(--accent);
    width: fit-content;
  }
  pre {
    margin: 0;
    padding: var(--s2);
    background: var(--surface);
    white-space: pre-wrap;
    tab-size: 2;
  }
  svg {
    display: block;
    width: 180px;
    height: 28px;
    fill: var(--family-runtime);
    border-bottom: 1px solid var(--field-line);
  }
  .panel li.reading {
    grid-template-columns: minmax(0, 1fr) fit-content(55%);
    padding: var(--s1) 0;
  }
  .reading svg {
    height: 40px;
    max-width: 30vw;
    background: var(--surface);
    pointer-events: none; /* the bars' titles have no unit */
  }
  .unlimited svg {
    background: none;
    fill: var(--field-line);
  }
  .suggestions a {
    display: inline-block;
    margin: 0 var(--s2) var(--s3);
  }
  @media (max-width: 640px) {
    .panel li {
      grid-template-columns: minmax(0, 1fr);
    }
  }
`;

/** @param {string | bigint} nanos */
export const timeAt = nanos => timeOf(new Date(millis(nanos)).toISOString(), Date.now());

/** @param {Node} node @param {import('../api.js').Interval} time */
export function nodePanels(node, {start, end}) {
  const {events, stalls, messages, reportsEvidence} = node;
  const history = section('Starts, exits and pauses', [rows(events, event, 5)], 'None in this time range.');
  if (node.watched && !reportsEvidence) {
    return html`<p class="notice">A watcher reports this node. Its starts, threads and messages need the agent.</p>
      ${section('Disks', [rows([...node.resources, ...node.counters], reading, 10)])}${settings(node.settings)}`;
  }
  if (!reportsEvidence) {
    return html`${history}
      <p class="notice">
        This node reports no messages or threads. It has no Meshspan agent, an older one, or one with these reports
        turned off. Start it with the current agent, or run <code>meshspan attach</code>.
      </p>`;
  }
  const title = html`Messages
    <span class="muted small">new ones first; counts from ${timeAt(start)} to ${timeAt(end)}</span>`;
  return [
    section('Stuck threads', [rows(stalls, stall, 5)]),
    history,
    html`<div class="halves">
      ${resources(node)}${section('Counters', [rows(node.unusualCounters, stall, 5), rows(node.counters, reading, 10)])}
    </div>`,
    settings(node.settings),
    section(
      title,
      [rows(messages, message, 20)],
      'No warning, error or repeating message was reported in this time range.',
    ),
  ];
}

/** @param {Node} node */
const resources = node =>
  section('Resources', [
    rows(node.shortages, stall, 5),
    rows(node.resources, reading, 8),
    node.unwatched.length > 0 && html`<p class="muted small">Not watched: ${node.unwatched.join(', ')}</p>`,
  ]);

/** @param {Settings} all */
function settings({changes, differences, values}) {
  const unexpected = differences.filter(each => !each.expected);
  const expected = differences.filter(each => each.expected).map(each => each.sentence);
  return section('Settings', [
    rows(changes, event, 5),
    rows(unexpected, each => html`<li><strong>Differs</strong>${each.sentence}</li>`, 5),
    stack(counted(expected.length, 'expected difference'), expected.join('\n')),
    ...Object.entries(values).map(([scope, byName]) => {
      const lines = Object.entries(byName).map(each => each.join(' = '));
      return stack(`${counted(lines.length, 'setting')} of the ${scope.replace('jvm', 'JVM')}`, lines.join('\n'));
    }),
  ]);
}

/** @param {unknown} title @param {unknown[]} parts */
const section = (title, parts, none = 'None was reported in this time range.') =>
  html`<section class="panel">
    <h2>${title}</h2>
    ${parts.some(Boolean) ? parts.map(each => each || '') : html`<p class="muted">${none}</p>`}
  </section>`;

/**
 * @template {Record<string, unknown>} T
 * @param {T[]} items @param {(item: T, index: number) => unknown} row @param {number} shown the rest is folded
 */
function rows(items, row, shown) {
  if (items.length === 0) return '';
  // Keys keep an opened stack with its row when the order changes.
  const list = (/** @type {T[]} */ some) =>
    html`<ul>
      ${repeat(some, (item, index) => item.id ?? (item.stack ? item.atUnixNano : null) ?? index, row)}
    </ul>`;
  return html`${list(items.slice(0, shown))}
  ${items.length > shown
    ? html`<details>
        <summary>${items.length - shown} more</summary>
        ${list(items.slice(shown))}
      </details>`
    : ''}`;
}

/** @param {Reading} each */
function reading({title, figures, limit, peak, peaks}) {
  if (!peaks) return html`<li class="reading"><span>${title}</span>${figures}</li>`;
  const highest = figures.split(' of ')[0] === peak ? '' : ` · peak ${peak}`;
  // A resource without a limit must not look full.
  return html`<li class="reading ${limit ? '' : 'unlimited'}">
    <div>
      ${title}
      <p class="muted small">${figures}${highest}</p>
    </div>
    ${bars(peaks, 'Use over time', limit || 2 * Math.max(...peaks))}
  </li>`;
}

/** @param {string} title @param {string | undefined} frames */
const stack = (title, frames, isOpen = false) =>
  frames
    ? html`<details ?open=${isOpen}>
        <summary class="small">${title}</summary>
        <pre class="mono">${frames}</pre>
      </details>`
    : '';

/** @param {ProcessEvent} each */
const event = each =>
  html`<li>
    <a href=${tracePath(each.traceId)}>${timeAt(each.atUnixNano)}</a>
    <div>
      <p class=${['failure', 'start_after_crash'].includes(each.type ?? '') ? 'error' : ''}>${each.sentence}</p>
      ${stack('Stack', each.stack)}
    </div>
  </li>`;

/** Also shows a shortage or an unusual counter. @param {Stall} each @param {number} index */
const stall = (each, index) =>
  html`<li>
    <strong class=${each.ongoing ? 'error' : 'muted'}>${each.ongoing ? 'Ongoing' : 'Over'}</strong>
    <div>
      <p>${each.sentence}</p>
      <p class="muted small">
        From <a href=${tracePath(each.traceId)}>${timeAt(each.sinceUnixNano)}</a>, for
        ${duration(Number(each.lastUnixNano) - Number(each.sinceUnixNano))}
      </p>
      ${stack(`Stack of ${each.thread || 'one thread'}`, each.stack, each.ongoing && index === 0)}
      ${stack("Stack of the lock's owner", each.ownerStack)}
    </div>
  </li>`;

/** @param {Message} each */
function message(each) {
  const labels = [each.novelty, each.origin ?? ''].filter(key => LABELS.has(key));
  const facts = [
    each.function + (each.line ? `:${each.line}` : ''),
    each.thread.replace('…', '') && `thread ${each.thread}`,
    `first at ${timeAt(each.firstUnixNano)}`,
  ];
  return html`<li>
    <strong class=${each.level === 'error' ? 'error' : 'muted'}>${each.level.toUpperCase()}</strong>
    <div>
      <p>${labels.map(key => html`<span class="label ${key}">${LABELS.get(key)}</span> `)}<bdi>${each.text}</bdi></p>
      <p class="mono">${[each.exceptionType, each.exceptionMessage].filter(Boolean).join(': ')}</p>
      <p class="muted small">
        ${facts.filter(Boolean).join(' · ')} · last at
        <a href=${tracePath(each.traceId)}>${timeAt(each.lastUnixNano)}</a> ${each.linkedTraceId
          ? html`· <a class="linked" href=${tracePath(each.linkedTraceId)}>Trace that logged it</a>`
          : ''}
      </p>
      ${stack('Stack', each.stack)}
    </div>
    <div class="small">${bars(each.counts)}${counted(each.count, 'time')}</div>
  </li>`;
}

/** A single event stays visible beside a flood. @param {number[]} counts */
function bars(counts, label = 'Counts over time', limit = 0) {
  const most = Math.max(limit, ...counts);
  const heights = counts.map(count => count && Math.max(0.08, count / most));
  return html`<svg viewBox="0 0 ${counts.length} 1" preserveAspectRatio="none" role="img" aria-label=${label}>
    ${heights.map(
      (height, x) => svg`<rect x=${x} y=${1 - height} width="0.8" height=${height}><title>${counts[x]}</title></rect>`,
    )}
  </svg>`;
}
