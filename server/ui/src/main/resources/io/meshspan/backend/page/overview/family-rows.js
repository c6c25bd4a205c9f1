// @ts-check
// A row for each family: its rate, errors and 95th percentile, each with its trend.
import {html} from 'lit';
import {protocols} from '../model/protocols.js';
import {pathTo} from '../model/route.js';
import {figure, millis, sum} from '../model/sums.js';
import {duration} from '../model/time.js';
import {trend} from './trend.js';

/** @type {Record<string, {title: string, path: string}>} */
const WITHOUT_VIEW = {
  runtime: {title: 'JVM diagnostics', path: pathTo('/traces', {q: '{ name =~ "runtime[.].*" }'})},
  other: {title: 'Other spans', path: pathTo('/traces', {spans: 'all'})},
};

/**
 * @param {any} rates of /api/meshspan/rates @param {import('../api.js').Interval} time
 * @param {import('../model/registry.js').Registry} registry
 */
export function familyRows(rates, time, registry) {
  const titles = protocols(registry);
  const [start, step] = [millis(rates.startUnixNano), millis(rates.stepNano)];
  /** @type {Map<string, any[]>} */
  const cellsOf = new Map(rates.groups.map((/** @type {any} */ group) => [group.name, group.cells]));
  const first = Math.min(...[...cellsOf.values()].map(cells => cells[0].step));
  const steps = Array.from(
    {length: Math.max(1, Math.ceil((millis(time.end) - start) / step) - first)},
    (_, index) => first + index,
  );
  // The first and the last step are partly outside of the range.
  const seconds = (/** @type {number} */ at) =>
    Math.max(
      1,
      (Math.min(start + (at + 1) * step, millis(time.end)) - Math.max(start + at * step, millis(time.start))) / 1000,
    );
  return html`<div class="scrolling">
    <table aria-label="Protocols">
      <thead>
        <tr>
          <th>Family</th>
          <th class="number">Spans/s</th>
          <th class="number">Errors</th>
          <th class="number">Latest p95</th>
        </tr>
      </thead>
      <tbody>
        ${[...Object.keys(titles), 'runtime', 'other']
          .filter(family => cellsOf.has(family))
          .map(family => {
            const cells = cellsOf.get(family) ?? [];
            const each = steps.map(at => cells.find(cell => cell.step === at));
            const errors = sum(cells, cell => cell.errorCount);
            const p95 = Number(cells[cells.length - 1].p95Nano); // reports have no duration
            return html`<tr>
              <td>
                <a href=${WITHOUT_VIEW[family]?.path ?? pathTo(`/protocols/${family}`)}
                  >${titles[family] ?? WITHOUT_VIEW[family].title}</a
                >
              </td>
              ${trend(
                each.map((cell, index) => (cell?.spanCount ?? 0) / seconds(steps[index])),
                figure(Number((sum(cells, cell => cell.spanCount) / sum(steps, seconds)).toPrecision(2))),
              )}
              ${trend(errors > 0 ? each.map(cell => cell?.errorCount ?? 0) : [], figure(errors), errors > 0)}
              ${trend(
                each.map(cell => Number(cell?.p95Nano ?? 0)),
                p95 > 0 ? duration(p95) : '–',
              )}
            </tr>`;
          })}
      </tbody>
    </table>
  </div>`;
}
