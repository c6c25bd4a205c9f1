// @ts-check
// Processes on a ring, with an arrow for the calls between them.
import {html, svg} from 'lit';
import {HEIGHT, curve} from '../model/calls.js';
import {tracesOf} from '../model/meshes.js';
import {count} from '../model/time.js';

export const SIZE = {width: 900, height: 420, margin: 90};

/** @param {import('../model/calls.js').Call[]} calls @param {Map<string, any>} places */
export function graph(calls, places) {
  const most = calls[0].count;
  return html`<svg
    viewBox="0 0 ${SIZE.width} ${SIZE.height}"
    role="group"
    aria-label="Graph of the calls in the table below"
  >
    <defs>
      <marker
        id="head"
        viewBox="0 0 8 8"
        refX="7"
        refY="4"
        markerWidth="8"
        markerHeight="8"
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M 0 0 L 8 4 L 0 8 z"></path>
      </marker>
    </defs>
    ${calls.map(
      call => svg`<path d=${curve(places.get(call.from), places.get(call.to))} marker-end="url(#head)"
      stroke-width=${(1 + (1.5 * Math.log1p(call.count)) / Math.log1p(most)).toFixed(1)}>
      <title>${call.from} → ${call.to}: ${count(call.count)}</title></path>`,
    )}
    ${[...places.values()].map(
      ({name, label, x, y, width}) => svg`<a href=${tracesOf(name)}><title>${name}</title>
      <rect x=${x - width / 2} y=${y - HEIGHT / 2} width=${width} height=${HEIGHT} rx="6"></rect><text x=${x} y=${y}>${label}</text></a>`,
    )}
  </svg>`;
}
