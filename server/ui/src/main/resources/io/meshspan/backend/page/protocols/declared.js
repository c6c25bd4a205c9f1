// @ts-check
// The view of a family that has no module: the figures, tables and charts of its YAML, and lanes by node.
import {html} from 'lit';
import {curves} from '../charts/curves.js';
import {lanes} from '../charts/lanes.js';
import {table, toned} from '../charts/tables.js';
import {MOST_ATTRIBUTES, chartsOf, isState, outcomeOf, pointsOf, sourcesOf} from '../model/declared-charts.js';
import {outvotedIn} from '../model/protocols.js';
import {pathTo} from '../model/route.js';
import {counted, figure, groups, named, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {formatOf, summaryPanels} from './declared-summary.js';

/**
 * @typedef {import('../model/sums.js').Cell} Cell
 * @typedef {import('../model/registry.js').Registry} Registry
 * @typedef {import('./panel-page.js').Panel} Panel
 * @typedef {(cell: Cell) => string} Outcome '' if the span has none
 */

/** A family with many spans and nodes would exceed the limit of sums with more steps. */
const LANE_STEPS = 60;

/** @param {import('../model/registry.js').Described} family @param {Registry} registry */
export function declaredView(family, registry) {
  const spans = family.spans ?? [];
  const outcomes = new Map(spans.map(span => [span, outcomeOf(span, registry)]));
  /** @type {Outcome} */
  const outcome = cell => cell.by[outcomes.get(cell.name) ?? '']?.replaceAll('_', ' ') ?? '';
  const by = [...new Set(outcomes.values())].filter(Boolean).slice(0, MOST_ATTRIBUTES);
  const charts = chartsOf(family, registry);
  const {sources, names} = sourcesOf(charts, registry);
  const entries = charts.map((chart, index) => ({...chart, source: names[index]}));
  return {
    sources: {all: {name: spans, by, steps: LANE_STEPS}, ...sources},
    /** @param {Record<string, Cell[]>} data @returns {Panel[]} */
    panels: data => [
      ...summaryPanels(entries, data, registry),
      {
        title: 'Outcomes by node',
        source: 'all',
        draw: (frame, title) =>
          lanes(title, laneItems(data.all, outcome), {...frame, findings: frame.findings.map(onOutvoted)}),
      },
      {
        title: 'Operations',
        source: 'all',
        draw: ({from, to, readFrom}, title) =>
          table(
            title,
            ['Span', '#Spans/s', '#Errors', '#Mean', '#Max', 'Outcomes'],
            spans
              .map(span => named(data.all, span))
              .filter(cells => cells.length > 0)
              .map(cells => operationRow(cells, (to - Math.max(from, readFrom)) / 1000, outcome, registry)),
            '',
            Infinity,
          ),
      },
      ...entries.filter(each => !each.figure && !each.table).map(each => chartPanel(each, data[each.source], registry)),
    ],
  };
}

/** @param {import('../model/incidents.js').Finding} finding */
const onOutvoted = finding => ({
  ...finding,
  subjects: [...finding.subjects, ...outvotedIn(finding).map(claim => claim.node)],
});

/** @param {Cell[]} cells */
const spanCount = cells => sum(cells, cell => cell.count);

/** One for each node and time step. @param {Cell[]} all @param {Outcome} outcome @returns {import('../charts/lanes.js').Item[]} */
const laneItems = (all, outcome) =>
  [...groups(all, cell => `${cell.from} ${cell.node}`).values()].map(cells => {
    const worst = cells.reduce((a, b) => ((b.errors - a.errors || b.max - a.max) > 0 ? b : a));
    const errors = sum(cells, cell => cell.errors);
    // Where only some spans with an outcome have failed, it is not the reason.
    const reason = (worst.errors === worst.count && outcome(worst)) || 'failed';
    return {
      ...worst,
      lane: worst.node,
      tone: errors > 0 ? 'failure' : 'usual',
      state: errors > 0 ? reason : 'no errors',
      detail: `${counted(spanCount(cells), 'span')}, ${counted(errors, 'error')}`,
    };
  });

/** @param {Cell[]} cells of one span name @param {number} seconds @param {Outcome} outcome @param {Registry} registry */
function operationRow(cells, seconds, outcome, registry) {
  const [{name}] = cells;
  const errors = sum(cells, cell => cell.errors);
  return [
    html`<a href=${pathTo('/traces', {q: `{ name = "${name}" }`})} title=${registry.spans.get(name)?.brief}
      >${name}</a
    >`,
    figure(spanCount(cells) / seconds),
    toned(errors > 0 ? 'failure' : 'usual', figure(errors)),
    duration(sum(cells, cell => cell.mean * cell.count) / spanCount(cells)),
    duration(Math.max(...cells.map(cell => cell.max))),
    [...groups(cells.filter(outcome), outcome)]
      .sort(([, a], [, b]) => spanCount(b) - spanCount(a))
      .map(([text, some]) => `${figure(spanCount(some))} ${text}`)
      .join(', ') || '–',
  ];
}

/** @param {import('./declared-summary.js').Entry} chart @param {Cell[]} cells @param {Registry} registry @returns {Panel} */
function chartPanel(chart, cells, registry) {
  // A curve would connect rare spans, as if some had been between them.
  const asSteps = chart.statistic === 'last';
  const asColumns = chart.statistic === 'sum' && !chart.per && !registry.attributes.has(chart.value);
  return {
    title: chart.title,
    source: chart.source,
    shows: chart.findings,
    draw: (frame, title) =>
      isState(chart, registry)
        ? lanes(title, states(chart, cells, frame.to), frame)
        : curves(title, pointsOf(chart, cells), frame, {format: formatOf(chart, registry), asColumns, asSteps}),
  };
}

/**
 * A state lasts until its series reports the next.
 * @param {import('./declared-summary.js').Entry} chart @param {Cell[]} cells @param {number} end
 * @returns {import('../charts/lanes.js').Item[]}
 */
function states(chart, cells, end) {
  const points = pointsOf(
    chart,
    cells.filter(cell => chart.value in cell.by),
  );
  return [...groups(points, point => point.series)].flatMap(([lane, own]) =>
    own.map((point, index) => {
      const state = point.by[chart.value].replaceAll('_', ' ');
      const to = own[index + 1]?.from ?? Math.max(point.to, Math.min(end, Date.now()));
      return {...point, lane, to, tone: point.errors === point.count ? 'failure' : 'usual', state, caption: state};
    }),
  );
}
