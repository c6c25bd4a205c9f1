// @ts-check
import {LitElement, html, css} from 'lit';
import {isInFile, original} from '../api.js';
import {base, marks, send} from '../parts/base.js';
import {traceLogsLink} from '../parts/logs-link.js';
import '../parts/copy-button.js';
import {isActivity} from '../model/activities.js';
import {entriesOf, isNested, textOf, valueText} from '../model/attributes.js';
import {familyOfAttribute, inOrder} from '../model/families.js';
import {nodePath} from '../model/meshes.js';
import {NO_REGISTRY, describe, memberBrief, unitText} from '../model/registry.js';
import {pathTo, tracePath} from '../model/route.js';
import {formatTags} from '../model/tags.js';
import {absolute, duration, offset} from '../model/time.js';
import {crosses, isError, isSevere} from '../model/trace.js';
import {selfTime, selfTimeStyles, stackTrace} from './self-time.js';

/** @typedef {{key: string, type?: string, value?: unknown}} Attribute */

// Some Jaeger clients leave the name of an event empty and set a message.
/** @param {any} event */
const titleOf = event => event.name || textOf(event, 'message') || 'Unnamed event';

/** A key and its value; the entries of a nested value are indented below it. @param {Attribute} attribute @param {string} [unit] @param {unknown} [tools] @returns {unknown} */
function pair(attribute, unit = '', tools = '') {
  const key = html`<span class="key">${attribute.key}</span>`;
  if (isNested(attribute)) return html`${tools}${key}<div class="nested">${entriesOf(attribute).map(entry => pair(entry))}</div>`;
  const text = valueText(attribute);
  return html`${tools}<div class="pair">${key}${text
    ? html`<span class="value">${text}${unit ? html`<span class="unit">${unit}</span>` : ''}</span>`
    : html`<em class="muted">${attribute.type === 'empty' ? 'no value' : 'empty'}</em>`}</div>`;
}

/** A search for a value covers this much time before and after the trace. */
const SEARCHED = 900_000_000_000n;

const LOG_KEYS = ['log.severity', 'log.message', 'exception.type', 'exception.message', 'exception.stacktrace'];

/** @param {{name: string, attributes: Attribute[]}} event */
const isLog = ({name, attributes}) => ['log', 'exception'].includes(name) && attributes.some(({key}) => LOG_KEYS.includes(key));

/** A span with its attributes, events and links, as the registry describes them. Sends `close` and `make-root`. */
class SpanDetail extends LitElement {
  static properties = {trace: {}, row: {}, registry: {}, isAlone: {}};
  static styles = [base, marks, selfTimeStyles, css`
    :host { background: var(--panel); overflow-wrap: anywhere; }
    section { padding: var(--s3) var(--s4); border-bottom: 1px solid var(--line); }
    .top { display: flex; align-items: start; gap: var(--s2); }
    h2 { font-size: 16px; font-weight: 620; flex: 1; display: flex; gap: var(--s2); align-items: baseline; min-width: 0; }
    h3 { font-size: var(--small); font-weight: 600; color: var(--muted); margin-bottom: var(--s2); display: flex; gap: 6px; align-items: center; }
    .facts { display: grid; grid-template-columns: 84px minmax(0, 1fr); gap: 2px var(--s3); margin-top: var(--s2); }
    .facts dt { color: var(--muted); }
    .root { margin-top: var(--s2); }
    .attribute { padding: 5px 0; } .attribute + .attribute { border-top: 1px solid var(--line); }
    .pair { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--s3); } .pair .key { min-width: min(50%, 280px); }
    .use { float: right; display: flex; margin-top: -2px; opacity: 0; } .attribute:hover > .use, .use:focus-within { opacity: 1; }
    @media (hover: none) { .use { opacity: 1; } }
    .use a { padding: 5px; line-height: 0; color: var(--muted); } .use svg { width: 14px; fill: none; stroke: currentColor; stroke-width: 1.4; }
    copy-button ~ details { margin-top: var(--s3); }
    .key { font: 12.5px/1.5 var(--mono); } .value { font-weight: 550; white-space: pre-wrap; }
    .nested { margin: 2px 0; padding-left: var(--s2); border-left: 2px solid var(--line); }
    .value .unit { color: var(--muted); font-weight: 400; margin-left: 4px; }
    .brief { color: var(--muted); font-size: var(--small); }
    .attribute .brief { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
    li + li { margin-top: var(--s2); }
    .link { display: grid; }
    pre { max-height: 320px; overflow: auto; font: 11.5px/1.5 var(--mono); background: var(--raised); padding: var(--s2); border-radius: 6px; margin: var(--s2) 0 0; white-space: pre-wrap; }
    .stack { white-space: pre; tab-size: 2; margin: 0; max-height: 200px; } .message { white-space: pre-wrap; } li summary { line-height: 24px; }
    summary { cursor: pointer; color: var(--muted); font-size: var(--small); }
  `];

  constructor() {
    super();
    /** @type {any} */
    this.trace = null;
    this.row = 0;
    this.registry = NO_REGISTRY;
    /** Whether it is all that the page shows of its trace, and so cannot be closed. */
    this.isAlone = false;
  }

  get span() { return this.trace.spans[this.row]; }

  render() {
    const {span, trace, row, registry} = this;
    const brief = registry.spans.get(span.name)?.brief;
    return html`<aside aria-label="Span">
      <section><div class="top"><h2 class=${trace.colour[row]}><span class="mark"></span><span>${span.name}</span></h2>
        <button class="plain" ?hidden=${this.isAlone} aria-label="Close" title="Close (Esc)" @click=${() => send(this, 'close')}>✕</button></div>
        ${brief ? html`<p class="brief">${brief}</p>` : ''}${this.facts()}
        <button class="root" ?hidden=${trace.parent[row] < 0 || trace.subtreeEnd[row] === row + 1} title="Show only this span and its descendants (r)" @click=${() => send(this, 'make-root')}>Make root</button></section>
      ${isError(span) ? html`<section class="notice failure"><h3 class="error">Error</h3>
        <p>${span.status.message || (span.events.some(isLog) ? 'See its exceptions and logs below.' : 'The span has no error message.')}</p></section>` : ''}
      ${this.events('Exceptions and logs', isLog)}${selfTime(span, trace.selfTimes.get(row))}
      ${this.attributeGroups()}${this.events('Events', event => !isLog(event) && !isActivity(event))}${this.links()}${this.origin()}
      <section><copy-button label="Copy span ID" .text=${span.spanId}></copy-button>${traceLogsLink(trace, row)}
        <details><summary>JSON</summary><pre>${JSON.stringify(span, null, 1)}</pre></details></section>
    </aside>`;
  }

  facts() {
    const {span, trace, row} = this;
    const start = trace.start + BigInt(trace.from[row]);
    const around = {from: `${start - 300_000_000_000n}`, to: `${start + 60_000_000_000n}`};
    return html`<dl class="facts"><dt>Node</dt><dd>${isInFile(trace.id) ? trace.place[row] : html`<a href=${nodePath(trace.place[row], around)}>${trace.place[row]}</a>`}
        ${span.service && span.service !== trace.place[row] ? html`<span class="muted">${span.service}</span>` : ''}
        ${crosses(trace, row) ? html`<br><span class="muted">hop from ${trace.place[trace.parent[row]]}</span>` : ''}</dd>
      ${trace.callee[row] ? html`<dt>Called</dt><dd>${trace.callee[row]} <span class="muted">sent no spans</span></dd>` : ''}
      <dt>Duration</dt><dd>${trace.unfinished.includes(row) ? 'Not ended after ' : ''}${duration(trace.to[row] - trace.from[row])}</dd>
      <dt>Start</dt><dd>${absolute(start)}${trace.from[row] > 0 ? html` <span class="muted">${offset(trace.from[row])}</span>` : ''}</dd>
      <dt>Kind</dt><dd>${span.kind?.toLowerCase() ?? 'unspecified'}</dd>
      <dt>Span ID</dt><dd class="mono">${span.spanId}</dd></dl>`;
  }

  attributeGroups() {
    /** @type {Attribute[]} */
    const attributes = this.span.attributes;
    const familyOf = (/** @type {Attribute} */ {key}) => familyOfAttribute(key, this.span.family);
    const groups = inOrder(attributes.map(familyOf)).map(family => ({family, list: attributes.filter(each => familyOf(each) === family)}));
    return groups.map(({family, list}) => html`<section class="family-${family}">
      <h3><span class="mark"></span>${family === 'other' ? 'Other attributes' : family}</h3>${list.map(attribute => this.attribute(attribute))}</section>`);
  }

  /** @param {Attribute} attribute @param {string} [spanName] @param {boolean} [isSearchable] */
  attribute(attribute, spanName = this.span.name, isSearchable = true) {
    const {key, value} = attribute;
    const known = describe(this.registry, key, spanName);
    const meaning = memberBrief(known, value);
    const brief = `${known?.brief ?? ''}${meaning ? ` ${value}: ${meaning}` : ''}`;
    return html`<div class="attribute">
      ${pair(attribute, unitText(known?.unit), this.tools(attribute, isSearchable))}
      ${brief ? html`<p class="brief" title=${brief}>${brief}</p>` : ''}
      ${known?.replacedBy ? html`<p class="brief">Renamed to <span class="mono">${known.replacedBy}</span>.</p>` : ''}</div>`;
  }

  /** Copies a value, or finds the traces that have it too. @param {Attribute} attribute @param {boolean} isSearchable */
  tools(attribute, isSearchable) {
    const [{key, type}, text, {id, start}] = [attribute, valueText(attribute), this.trace];
    const search = pathTo('/traces', {tags: formatTags({[key]: text}), from: `${start - SEARCHED}`, to: `${start + SEARCHED}`});
    return text && html`<span class="use"><copy-button .isIcon=${true} label="Copy ${key}" .text=${original(text)}></copy-button>
      <a href=${search} ?hidden=${!isSearchable || ['map', 'array', 'bytes'].includes(type ?? '') || isInFile(id)} title="Find traces with this value" aria-label="Find traces with this value: ${key}">
        <svg viewBox="0 0 14 14"><circle cx="6" cy="6" r="4.5"></circle><path d="m9.5 9.5 4 4"></path></svg></a></span>`;
  }

  /** @param {string} title @param {(event: any) => boolean} isListed */
  events(title, isListed) {
    const events = this.span.events.filter(isListed);
    if (events.length === 0) return '';
    return html`<section aria-label=${title}><h3>${title}</h3><ul>${events.map((/** @type {any} */ event) => {
      const at = BigInt(event.timeUnixNano);
      const time = html`<span class="muted" title=${absolute(at)}>${offset(Math.max(0, Number(at - this.trace.start)))}</span>`;
      if (isLog(event)) return this.log(event, time);
      const brief = this.registry.events.get(event.name)?.brief;
      return html`<li><strong>${titleOf(event)}</strong> ${time}
        ${brief ? html`<p class="brief">${brief}</p>` : ''}${event.attributes.map((/** @type {Attribute} */ attribute) => this.attribute(attribute))}</li>`;
    })}</ul></section>`;
  }

  /** @param {{attributes: Attribute[]}} event @param {unknown} time */
  log(event, time) {
    const [severity, message, type, reason, stack] = LOG_KEYS.map(key => textOf(event, key));
    const others = event.attributes.filter(({key}) => !LOG_KEYS.includes(key));
    const title = severity || (message ? 'Log' : 'Exception');
    return html`<li><strong class=${isSevere(title) ? 'error' : ''}>${title}</strong> ${time}
      <p class="message">${message}</p><p class="message mono">${[type, reason].filter(Boolean).join(': ')}</p>${stack ? stackTrace(stack) : ''}
      ${others.length > 0 ? html`<details><summary>Attributes</summary>${others.map(attribute => this.attribute(attribute))}</details>` : ''}</li>`;
  }

  links() {
    const {links, linkedFrom} = this.span;
    const list = (/** @type {string} */ title, /** @type {any[]} */ entries) => (entries.length === 0 ? '' : html`
      <section><h3>${title}</h3><ul>${entries.map(entry => this.link(entry))}</ul></section>`);
    return html`${list('Links to', links)}${list('Linked from', linkedFrom)}`;
  }

  /** @param {any} link */
  link({traceId, spanId, name, service, nodeId, attributes = []}) {
    const here = traceId === this.trace.id ? this.trace.rowOf.get(spanId) : undefined;
    const title = name ?? (here === undefined ? '' : this.trace.spans[here].name);
    return html`<li class="link"><a href=${tracePath(traceId, {span: spanId})}>${title || html`<span class="mono">${spanId}</span>`}</a>
      <span class="muted small">${nodeId ?? service ?? ''}
        ${here === undefined ? html`in trace <span class="mono">${traceId.slice(0, 16)}…</span>` : 'in this trace'}</span>
      ${attributes.map((/** @type {Attribute} */ attribute) => this.attribute(attribute, this.span.name, false))}</li>`;
  }

  origin() {
    const {attributes} = this.trace.resources[this.span.resource];
    const {scope} = this.span;
    return html`<section><details><summary>Resource and instrumentation</summary>
      ${scope ? this.attribute({key: 'otel.scope.name', value: scope.name}, '') : ''}
      ${scope?.version ? this.attribute({key: 'otel.scope.version', value: scope.version}, '') : ''}
      ${attributes.map((/** @type {Attribute} */ attribute) => this.attribute(attribute, ''))}</details></section>`;
  }
}
customElements.define('span-detail', SpanDetail);
