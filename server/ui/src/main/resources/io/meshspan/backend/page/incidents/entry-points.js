// @ts-check
// Where requests spend their time and fail, while their services have no baseline yet.
import {html} from 'lit';
import {sentence} from '../parts/sentence.js';
import {pathTo} from '../model/route.js';

/** @param {import('./coverage.js').Coverage} coverage */
export function entryPoints({entryPoints: entries, meshes}) {
  if (entries.length === 0) return '';
  return html`<section class="panel entry-points">
    <h2>Failing and slowest entry points <span class="muted small">No baseline yet, so no alerts</span></h2>
    ${entries.map(
      ({mesh, sentences: [first, ...details], trace}) =>
        html`<div>
          <p>
            <strong>${meshes.length > 1 ? `In ${mesh}: ` : ''}${sentence(first)}</strong>
            <a class="service" href=${pathTo(`/trace/${trace}`)}>Open a trace</a>
          </p>
          ${details.map(each => html`<p>${sentence(each)}</p>`)}
        </div>`,
    )}
  </section>`;
}
