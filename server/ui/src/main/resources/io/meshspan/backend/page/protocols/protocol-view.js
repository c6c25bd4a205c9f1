// @ts-check
// The view of a family. Its module in this folder loads the data and draws the panels; see family.js.
import {html} from 'lit';
import * as api from '../api.js';
import {curves} from '../charts/curves.js';
import {concerns, familyOf, protocols, viewTitle} from '../model/protocols.js';
import {lastSegment, pathTo, readState} from '../model/route.js';
import {counted, epochNanos, millis} from '../model/sums.js';
import {detail} from '../parts/base.js';
import '../parts/query-line.js';
import {moduleOf} from './family.js';
import {firstSpan} from './first-span.js';
import {panelPage} from './panel-page.js';
import './protocol-tabs.js';
import {loadedFrom} from './sources.js';

/**
 * @typedef {import('./panel-page.js').Panel} Panel
 * @typedef {import('./panel-page.js').Page} Page
 * @typedef {import('./panel-page.js').Context} Context
 */

/** Those of all families, since a family's module is loaded with its data. */
const PARAMETERS = {filter: '', node: '', route: '', rows: ''};

/** It says which families there are. */
const registry = await api.registry();

/** A page keeps its data while only its parameters change. @type {Map<string, Page>} */
const pages = new Map(Object.keys(protocols(registry)).map(family => [family, pageOf(family)]));

/** @param {URL} url */
export function view(url) {
  const family = lastSegment(url);
  const tabs = html`<protocol-tabs
    .family=${family}
    .registry=${registry}
    .state=${readState(url, {filter: ''})}
  ></protocol-tabs>`;
  const page = pages.get(family);
  if (page) return panelPage(page, url, tabs);
  return html`<div class="body">
    ${tabs}
    ${family
      ? html`<page-state
          heading="No such protocol"
          .text=${`There is no view of "${family}". Choose one above, or start the backend with --families.`}
        ></page-state>`
      : ''}
  </div>`;
}

/** @param {string} family @returns {Page} */
function pageOf(family) {
  const isRing = family === 'replication';
  /** @type {import('./family.js').Family} */
  let module;
  return {
    path: `/protocols/${family}`,
    parameters: PARAMETERS,
    title: () => viewTitle(family, registry),
    parts: [
      {
        async load(state, scope, signal) {
          module = await (isRing ? import('./ring.js') : moduleOf(family));
          return module.load(state, scope, signal);
        },
        panels: (items, selection) => module.panels(items, selection),
      },
      {
        async load(_, scope, signal) {
          const answer = await api.within('rates', {family}, scope, signal);
          return {rates: loadedFrom(answer.groups.length > 0 ? [{...answer, node: '', mesh: ''}] : [], answer)};
        },
      },
    ],
    filter: isRing ? undefined : filterField,
    link: ({filter, range, from, to, mesh}) =>
      html`<a href=${pathTo('/diagram', {family, filter, range, from, to, mesh})}>Message diagram</a>`,
    // A crash or a partition concerns a family only in a cluster that has its spans in the range.
    concerns: (finding, items, {registry}) =>
      concerns(finding, family, registry) &&
      (Object.values(items).some(some => some.length > 0) ||
        finding.kind === 'no-data' ||
        familyOf(finding, registry) === family),
    forwardsTo: data => module.forwardsTo?.(data),
    styles: () => module?.styles,
    empty({data: {rates}, selection: {filter, registry, pathWith}}) {
      if (!rates) return '';
      if (rates.items.length === 0) return firstSpan(family, registry);
      return filter
        ? html`<page-state heading="No spans match the filter"
            ><a href=${pathWith({filter: ''})}>Clear the filter</a></page-state
          >`
        : '';
    },
    footer: context =>
      context.data.rates?.items.length
        ? html`${context.isCut && !context.selection.filter ? spanRate(viewTitle(family, registry), context) : ''}
            <p class="muted small">
              ${isRing ? 'A mark shows the ring at its time.' : 'A mark opens its trace.'} Drag over a chart to select a
              time.
              ${context.selection.filter && !isRing
                ? 'A filter does not hide links, certificates, votes or who is behind.'
                : ''} <a href=${pathTo('/traces', {q: `{ name =~ "${family}[.].*" }`})}>Search these traces</a>
            </p>`
        : '',
  };
}

/** @param {any} state @param {(change: Record<string, string>) => void} write */
function filterField(state, write) {
  return html`<query-line
    .query=${state.filter}
    .time=${state}
    label="Filter of spans in TraceQL"
    example='Filter: { resource.service.name = "orders" }'
    @query=${detail(filter => write({filter}))}
  ></query-line>`;
}

/** From the store's sums, so that it covers any range. A column selects its time. @param {string} series @param {Context} context */
function spanRate(series, {data: {rates}, selection: {pathWith}, frame}) {
  const {startUnixNano, stepNano, groups} = /** @type {any} */ (rates.items[0]);
  const [start, step] = [millis(startUnixNano), millis(stepNano)];
  const timeOf = (/** @type {number} */ steps) => `${epochNanos(start + steps * step)}`;
  const points = /** @type {any[]} */ (groups[0].cells).map(cell => ({
    series,
    at: start + (cell.step + 0.5) * step,
    value: (cell.spanCount * 60_000) / step,
    detail: counted(cell.errorCount, 'error'),
    href: pathWith({from: timeOf(cell.step), to: timeOf(cell.step + 1)}),
  }));
  return html`<section class="panel">
    <h2>Spans/min</h2>
    ${curves('Spans/min', points, {...frame, readFrom: rates.readFrom}, {asColumns: true})}
  </section>`;
}
