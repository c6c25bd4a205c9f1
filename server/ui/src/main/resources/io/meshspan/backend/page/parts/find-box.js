// @ts-check
import {html, css} from 'lit';
import * as api from '../api.js';
import {go} from './base.js';
import {QueryLine} from './query-line.js';
import {isTraceId, pathOfQuery} from '../model/completion.js';
import {localName} from '../model/meshes.js';
import {pathTo} from '../model/route.js';
import {interval} from '../model/time-range.js';

/** @typedef {{type: string, name: string, mesh?: string}} Match of /api/meshspan/names */

const MOST_MATCHES = 10;

/** The label and the page of each type. @type {Readonly<Record<string, [string, string]>>} */
const TYPES = Object.freeze({
  broker: ['Broker', '/node'],
  node: ['Node', '/node'],
  topic: ['Topic', '/topic'],
  group: ['Consumer group', '/group'],
  service: ['Service', '/service'],
  protocol: ['Protocol', '/protocols/'],
});

/** @param {Match} match */
const pathOf = ({type, name, mesh = ''}) =>
  type === 'protocol' ? pathTo(`/protocols/${name}`) : pathTo(TYPES[type][1], {name: localName(name, mesh), mesh});

/** @param {string} text */
const isQuery = text => isTraceQl(text) || isTraceId(text);

/** A route may have braces too, but not at its start. @param {string} text */
const isTraceQl = text => /^[\s(]*\{/.test(text);

/** A route is a part of the names of its requests. @param {string} route */
const queryOfRoute = route => `{ name =~ ${JSON.stringify(`.*${route.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')}.*`)} }`;

/** Finds brokers, nodes, topics, groups, services and protocols by name. It also takes a trace ID or TraceQL. */
class FindBox extends QueryLine {
  static styles = [
    ...QueryLine.styles,
    css`
      input {
        font: inherit;
        background: var(--surface);
      }
      ul,
      .hint {
        inset: calc(100% + var(--s1)) 0 auto auto;
        width: min(440px, 76vw);
        max-width: none;
      }
      li {
        display: flex;
        justify-content: space-between;
        gap: var(--s3);
        padding-block: 5px;
      }
      li bdi {
        overflow: hidden;
        text-overflow: ellipsis;
      }
    `,
  ];

  constructor() {
    super();
    this.label = 'Find by name, trace ID or TraceQL';
    this.example = 'Name, trace ID or { TraceQL }';
  }

  /** @param {string} typed @returns {Promise<any[]>} */
  async optionsFor(typed) {
    const q = this.input.value.trim();
    if (isTraceQl(q)) return super.optionsFor(typed);
    if (!q || isTraceId(q)) return [];
    const {matches} = await api.within('names', {q, limit: MOST_MATCHES}, interval(this.time, Date.now()));
    return matches;
  }

  /** @param {string | Match} option */
  accept(option) {
    if (typeof option === 'string') super.accept(option);
    else this.open(pathOf(option));
  }

  /** A name opens its best match, whether or not the suggestions have arrived. */
  async submit() {
    const text = this.text;
    if (!text) return;
    if (isQuery(text)) return this.open(pathOfQuery(text, this.time));
    this.leave(); // a late answer to the last key would erase the hint
    await this.suggest();
    if (text !== this.text || this.hint) return;
    if (this.options.length > 0) this.accept(this.options[0]);
    else if (text.includes('/')) this.open(pathOfQuery(queryOfRoute(text), this.time));
    else
      this.hint = `Nothing is named "${text}" in this time range. To search spans, write TraceQL: { name = "${text}" }`;
  }

  /** @param {string} path */
  open(path) {
    this.input.value = '';
    this.input.blur();
    go(this, path);
  }

  /** @param {string | Match} option */
  option(option) {
    if (typeof option === 'string') return super.option(option);
    const {type, name, mesh = ''} = option;
    const hasSeveralMeshes = this.options.some(other => other.mesh && other.mesh !== mesh);
    return html`<bdi>${localName(name, mesh)}</bdi
      ><span class="muted small">${TYPES[type][0]}${mesh && hasSeveralMeshes ? ` in ${mesh}` : ''}</span>`;
  }
}
customElements.define('find-box', FindBox);
