// @ts-check
import {LitElement, html, css} from 'lit';
import {base} from '../parts/base.js';
import '../parts/copy-button.js';

/** @param {number} bytes */
const hex = bytes => [...crypto.getRandomValues(new Uint8Array(bytes))].map(b => b.toString(16).padStart(2, '0')).join('');

/** @param {number} port of OTLP over HTTP @param {number} now epoch milliseconds */
export function firstSpanCommand(port, now) {
  const end = BigInt(now) * 1_000_000n;
  const span = {
    traceId: hex(16), spanId: hex(8), name: 'hello.mesh', kind: 1,
    startTimeUnixNano: String(end - 42_000_000n), endTimeUnixNano: String(end),
  };
  const body = {resourceSpans: [{
    resource: {attributes: [{key: 'service.name', value: {stringValue: 'my-first-node'}}]},
    scopeSpans: [{spans: [span]}],
  }]};
  return `curl -i http://localhost:${port}/v1/traces -H 'Content-Type: application/json' -d '${JSON.stringify(body)}'`;
}

/** What an empty backend shows: commands that send the first span to it. */
class FirstSpan extends LitElement {
  static properties = {port: {}};
  static styles = [base, css`
    section { max-width: 760px; margin: var(--s5) auto; background: var(--panel); border: 1px solid var(--line); border-radius: 12px; padding: var(--s5); }
    h2 { font-size: var(--large); font-weight: 600; margin-bottom: var(--s1); }
    h3 { font-size: var(--text); font-weight: 600; margin: var(--s5) 0 var(--s2); }
    pre { margin: 0; background: var(--raised); border-radius: var(--round); padding: var(--s3); white-space: pre-wrap; overflow-wrap: anywhere; font: 12.5px/1.5 var(--mono); }
    .with-button { display: flex; justify-content: space-between; align-items: center; margin: var(--s5) 0 var(--s2); }
    .with-button h3 { margin: 0; }
  `];

  constructor() {
    super();
    this.port = 4318;
    this.command = '';
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) { if (changed.has('port')) this.command = firstSpanCommand(this.port, Date.now()); }

  render() {
    return html`<section>
      <h2>No spans received yet</h2>
      <p class="muted">The backend is running. This page shows traces as soon as they arrive.</p>
      <h3>Start a demo mesh of five nodes</h3>
      <pre>./meshspan demo</pre>
      <div class="with-button"><h3>Or send a test span</h3><copy-button .text=${this.command}></copy-button></div>
      <pre class="command">${this.command}</pre>
      <h3>Or configure your application</h3>
      <pre>${`OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf\nOTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:${this.port}`}</pre>
    </section>`;
  }
}
customElements.define('first-span', FirstSpan);
