// @ts-check
// What panel-page.js shows of the parts that have arrived: their incidents, and each cluster's figures and panels.
import {html} from 'lit';
import {timeOfDay} from '../charts/frame.js';
import {incidents} from '../model/incidents.js';
import {findingsAmong, meshesOf} from '../model/meshes.js';
import {millis} from '../model/sums.js';
import {badge, stats} from '../parts/stats.js';
import {itemsOf} from './sources.js';

/**
 * @typedef {import('./panel-page.js').Page} Page
 * @typedef {import('./panel-page.js').Summary} Summary
 * @typedef {import('./family.js').Data} Data
 * @typedef {ReturnType<typeof arrange>} Arranged
 */

/** Without a chosen cluster, each has its own panels: all of them in a protocol's view, else only its tables. */
const MOST_MESHES = 4;
const MOST_SUMMARIES = 20;

/** The worst first. */
const TONES = ['bad', 'none', 'warn', 'ok'];

/** @param {Data} [data] */
const meshesIn = (data = {}) => meshesOf(Object.values(data).flatMap(({items}) => items)).filter(Boolean);

/**
 * Splits the data by cluster, the worst first. The main part decides which clusters there are, or else a folded one.
 * @param {Page} page @param {Array<Data | undefined>} loaded by part
 * @param {import('../model/incidents.js').Finding[]} all
 * @param {import('./panel-page.js').Selection} selection @param {{from: number, to: number, maxSilence?: number}} time
 */
export function arrange(page, loaded, all, selection, {from, to, maxSilence}) {
  /** @type {Data} */
  const data = Object.assign({}, ...loaded);
  const ofMain = meshesIn(loaded[0]);
  const meshes = ofMain.length > 0 || !loaded[0] ? ofMain : meshesIn(loaded[page.parts.findIndex(part => part.fold)]);
  const frame = {from, to, maxSilence, readFrom: 0, colour: 'series', findings: []};
  const findings = all.filter(
    each =>
      Date.parse(each.since) <= to &&
      (each.until === null || Date.parse(each.until) >= from) &&
      (meshes.length === 0 || meshes.includes(each.mesh) || each.kind === 'no-data'),
  );
  const items = new Map([...new Set([...meshes, ...meshesOf(findings)])].map(mesh => [mesh, itemsOf(data, mesh)]));
  const own = findings.filter(each => page.concerns(each, items.get(each.mesh), selection));
  const clusters = meshes.map(mesh => {
    const cluster = {
      name: mesh,
      items: items.get(mesh),
      selection: meshes.length > 1 ? {...selection, mesh, isOneOfMany: true} : selection,
      frame: {...frame, findings: findingsAmong(own, [mesh]).filter(each => each.mesh === mesh)},
    };
    const summary = page.summary?.(cluster.items, cluster.selection, cluster.frame);
    /** @type {Summary['state']} */
    const label = summary?.silentSince ? ['No data', 'none'] : summary?.state;
    return {...cluster, summary, label};
  });
  clusters.sort((a, b) => TONES.indexOf(a.label?.[1] ?? 'ok') - TONES.indexOf(b.label?.[1] ?? 'ok'));
  const ids = new Set(own.map(each => each.incident));
  const parts = page.parts.filter((_, index) => loaded[index]);
  return {
    page,
    parts,
    data,
    selection,
    frame,
    clusters,
    incidents: incidents(all.filter(each => ids.has(each.incident))),
  };
}

/** @param {Arranged} arranged @param {unknown} foldButton */
export function content({page, parts, data, selection, frame, clusters}, foldButton) {
  const most = page.summary ? MOST_SUMMARIES : MOST_MESHES;
  const isOneOfMany = clusters.length > 1;
  /** @param {typeof clusters[0]} cluster @param {boolean} isFolded */
  const panelsOf = (cluster, isFolded) =>
    parts
      .filter(part => Boolean(part.fold) === isFolded)
      .flatMap(part => part.panels?.(cluster.items, cluster.selection) ?? [])
      .filter(panel => !isOneOfMany || !page.summary || isFolded || panel.isSummary)
      .map(panel => {
        const title = isOneOfMany ? `${panel.title} in ${cluster.name}` : panel.title;
        const readFrom = Math.max(...(panel.sources ?? [panel.source]).map(name => data[name].readFrom));
        const body = panel.draw({...cluster.frame, readFrom}, title);
        const since = (!panel.isSummary || !page.summary) && readFrom > frame.from ? readFrom : 0;
        return {title: panel.isBare && !isOneOfMany && !since ? '' : title, since, body};
      })
      .filter(panel => panel.body);
  const drawn = clusters.slice(0, most).map(each => ({...each, panels: panelsOf(each, false)}));
  const isEmpty = drawn.every(each => !each.summary && each.panels.length === 0);
  const context = {
    data,
    selection,
    frame,
    isCut: isEmpty || drawn.some(each => each.panels.some(panel => panel.since)),
  };
  /** @param {typeof clusters[0]} cluster */
  const heading = ({name, label}) =>
    html`<h2 class="heading">
      <a href=${selection.pathWith({mesh: name})}>${name}</a> ${label ? badge(...label) : ''}
    </h2>`;
  return html`${clusters.length > most
    ? html`<p class="notice">${most} of ${clusters.length} clusters. Choose one above.</p>`
    : ''}
  ${isEmpty ? page.empty(context) : ''}
  ${drawn.map(
    each =>
      html`${each.summary && isOneOfMany ? heading(each) : ''}${each.summary
        ? figuresOf(each.summary)
        : ''}${each.panels.map(section)}`,
  )}
  ${foldButton} ${drawn.flatMap(each => panelsOf(each, true)).map(section)} ${page.footer?.(context)}`;
}

/** Old figures would look like the present. @param {Summary} summary */
const figuresOf = ({figures, silentSince}) =>
  silentSince
    ? html`<p class="notice">
        No report since ${timeOfDay(millis(silentSince))}. Tables show the figures of that time.
      </p>`
    : stats(figures);

/** @param {{title: string, since: number, body: unknown}} panel */
const section = ({title, since, body}) =>
  html`<section class="panel">
    ${title && html`<h2>${title} ${since ? html`<span class="muted small">since ${timeOfDay(since)}</span>` : ''}</h2>`}
    ${body}
  </section>`;
