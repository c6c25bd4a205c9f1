// @ts-check
import {html} from 'lit';

/**
 * How to record a family's first span.
 * @param {string} family
 * @param {import('../model/registry.js').Registry} registry
 */
export function firstSpan(family, registry) {
  const spans = [...registry.spans].filter(([name]) => name.startsWith(`${family}.`));
  const system = registry.systems.find(each => each.demoFamilies.includes(family));
  const {brief: summary, own} = registry.families.get(family) ?? {};
  return html`<section class="panel">
    <h2>No ${family} spans in this time range</h2>
    <p>
      ${summary} Record these spans with
      ${own
        ? 'the generated classes, or with any OpenTelemetry SDK.'
        : html` <code>meshspan.${family.replace(/_(.)/, (_, letter) => letter.toUpperCase())}()</code>, or with any
            OpenTelemetry SDK. <code>docs/applications/guide/${family}.md</code> has an example, and
            <code>./meshspan demo${system ? ` ${system.id}` : ''}</code> sends them.`}
    </p>
    <ul>
      ${spans.map(([name, {brief}]) => html`<li><code>${name}</code> <span class="muted">${brief}</span></li>`)}
    </ul>
  </section>`;
}
