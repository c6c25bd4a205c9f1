// @ts-check
// The tables of nodes and of the newest requests.
import {html} from 'lit';
import {nodePath} from '../model/meshes.js';
import {pathTo, tracePath} from '../model/route.js';
import {counted} from '../model/sums.js';
import {clock, duration} from '../model/time.js';

const MOST_NODES = 12;
const MOST_REQUESTS = 6;

/** @param {ReturnType<typeof import('../charts/mesh-map.js').withState>} nodes */
export function nodeTable(nodes) {
  const shown = new Set(
    nodes
      .toSorted((a, b) => Number(Boolean(b.fault)) - Number(Boolean(a.fault)) || Number(b.leader) - Number(a.leader))
      .slice(0, MOST_NODES),
  );
  return html`<table aria-label="Nodes">
      <tbody>
        ${nodes
          .filter(node => shown.has(node))
          .map(
            node =>
              html` <tr>
                <td><a class="name" title=${node.name} href=${nodePath(node.name)}>${node.name}</a></td>
                <td class="small">
                  ${node.fault
                    ? html`<strong class="error">${node.fault}</strong> `
                    : node.stopped || node.silent
                      ? html`<strong>${node.stopped ? 'stopped' : 'silent'}</strong> `
                      : ''}
                  <span class="muted">${rolesOf(node)}</span>
                </td>
              </tr>`,
          )}
      </tbody>
    </table>
    ${nodes.length > shown.size
      ? html`<p class="muted small">
          ${counted(nodes.length - shown.size, 'more node')}. Find one by name in the box above.
        </p>`
      : ''}`;
}

/** A node that is gone leads nothing, whatever it reported last. @param {{roles: string[], isGone: boolean, stopped: boolean, silent: boolean}} node */
const rolesOf = ({roles, isGone, stopped, silent}) =>
  roles.length > 0 && (isGone || stopped || silent)
    ? `last role: ${roles.map(role => role.replace(/, leads .*/, '')).join(' · ')}`
    : roles.join(' · ');

/** @param {any[]} requests */
export function requestTable(requests) {
  const heading = html`<h2>
    Newest requests <a class="small slowest" href=${pathTo('/traces', {sort: 'duration'})}>Slowest</a>
  </h2>`;
  return requests.length === 0
    ? html`${heading}
        <p class="muted">None among the newest traces</p>`
    : html`${heading}
        <div class="scrolling">
          <table aria-label="Newest requests">
            <tbody>
              ${requests.slice(0, MOST_REQUESTS).map(
                trace =>
                  html` <tr>
                    <td class="muted">${clock(BigInt(trace.startUnixNano))}</td>
                    <td>
                      <a href=${tracePath(trace.traceId)}>${trace.firstName}</a>
                      <span class="muted">${trace.firstService}</span> ${trace.errorCount > 0
                        ? html`<span class="error">${counted(trace.errorCount, 'error')}</span>`
                        : ''}
                    </td>
                    <td class="number">${duration(Number(trace.durationNano))}</td>
                  </tr>`,
              )}
            </tbody>
          </table>
        </div>`;
}
