// @ts-check
// Draws a message diagram. The HTML file of a failed test inlines this module, so it imports nothing.

/**
 * @typedef {{type: string, atUnixNano: string, from: number, to: number, sentAfter: number, kind: string, text: string,
 *   failed: boolean, conflict: boolean, traceId: string, spanId: string}} Row
 * @typedef {{title: string, notes: string[], lanes: {node: string, state: string}[], rows: Row[]}} Diagram
 */

const ROW = 24;
const TIME = 104;
const MIN_TEXT = 420;
const LONG_GAP_MILLIS = 1000;

/** Only the rows in view are in the document, and this many beyond it. */
const MARGIN = 30;

const styles = new CSSStyleSheet();
styles.replaceSync(`
  :host { display: flex; flex-direction: column; gap: var(--s2); box-sizing: border-box; min-width: 0; }
  h2, p { margin: 0; overflow-wrap: anywhere; }
  h2 { font-size: var(--text); }
  p, time, .lane span { color: var(--muted); font-size: var(--small); }
  .kinds { display: flex; flex-wrap: wrap; gap: 0 var(--s3); max-height: 5em; overflow: auto; flex: none; }
  .kinds label { white-space: nowrap; min-height: 24px; }
  .scroll { overflow: auto; min-height: 0; border-top: 1px solid var(--line); }
  .head { position: sticky; top: 0; z-index: 2; display: flex; padding: var(--s1) 0; background: var(--panel); border-bottom: 1px solid var(--line); }
  .lane { flex: none; text-align: center; overflow: hidden; }
  .lane b { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .lane span { display: block; height: 3.75em; line-height: 1.25; overflow: hidden; padding: 0 3px; }
  .body { position: relative; }
  svg { position: absolute; left: 0; pointer-events: none; }
  .row { position: absolute; left: 0; right: 0; display: flex; align-items: center; height: ${ROW}px; box-sizing: border-box; }
  .row:hover { background: var(--hover); }
  .row.gap { box-shadow: inset 0 2px 0 var(--shade-4); }
  .row.chosen { background: var(--chosen); }
  .row.conflict { background: var(--error-wash); }
  .row.conflict button { color: var(--error); font-weight: 600; }
  .row button { all: unset; flex: 1; min-width: 0; line-height: ${ROW}px; cursor: pointer; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  .row button:focus-visible { outline: 2px solid var(--accent); }
  .row a { color: var(--accent); padding: 0 var(--s2); line-height: ${ROW}px; }
  time { flex: none; }
  .state { color: var(--accent); }
  .lifecycle, .lost, .unconfirmed { color: var(--warn); }
  .lifecycle { font-weight: 600; }
  .failed { color: var(--error); }
  g.conflict { color: var(--error); }
  g path { fill: none; stroke: currentColor; stroke-width: 1.25; }
  g .solid { fill: currentColor; }
  .lost .line, .unconfirmed .line { stroke-dasharray: 4 3; }
  .axis { stroke: var(--shade-4); }
  .unrelated { opacity: 0.35; }
`);

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag @param {string} className @param {(Node | string)[]} children
 */
function element(tag, className, ...children) {
  const made = Object.assign(document.createElement(tag), {className});
  made.append(...children);
  return made;
}

/** @param {string} tag @param {Record<string, string | number>} attributes @param {Node[]} children */
function shape(tag, attributes, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...children);
  return made;
}

const millisOf = (/** @type {Row} */ row) => Number(BigInt(row.atUnixNano) / 1_000_000n);

/** A silence with a length has ended, so it is no state. @param {Row} row */
const isState = ({type, text}) => type === 'state' || (type === 'lifecycle' && !/^no status for \d/.test(text));

/** The lane on which a row happens. @param {Row} row */
const laneOf = row => (row.type === 'message' ? row.to : row.from);

/** The indexes of the rows that happened before this one: on its lane, or through messages. @param {Row[]} rows @param {number} index */
function causesOf(rows, index) {
  const causes = new Set();
  const reached = new Map([[laneOf(rows[index]), index]]);
  for (let i = index; i >= 0; i--) {
    const {from, sentAfter} = rows[i];
    if (i > (reached.get(laneOf(rows[i])) ?? -1)) continue;
    causes.add(i);
    reached.set(from, Math.max(reached.get(from) ?? -1, sentAfter));
  }
  return causes;
}

/** An arrow, or a mark on a lane. @param {Row} row @param {(lane: number) => number} x @param {number} sentY @param {number} y */
function marksOf({type, from, to}, x, sentY, y) {
  const path = (/** @type {string} */ d, name = '', transform = '') => shape('path', {d, class: name, transform});
  if (from === to) {
    const d = {state: 'M-5 0L0-5 5 0 0 5z', lifecycle: 'M-9-2h18v4h-18z'}[type] ?? 'M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0';
    return [path(d, 'solid', `translate(${x(from)} ${y})`)];
  }
  const target = to < 0 ? x(from) + 24 : x(to);
  const end = type === 'message' || to < 0 ? target : target - Math.sign(to - from) * 16;
  const angle = (180 * Math.atan2(y - sentY, end - x(from))) / Math.PI;
  const tip = `translate(${end} ${y}) rotate(${angle})`;
  return [
    path(`M${x(from)} ${sentY}L${end} ${y}`, 'line'),
    type === 'lost'
      ? path('M-4-4L4 4M-4 4L4-4', '', tip)
      : path('M-8-3L0 0-8 3z', type === 'message' ? 'solid' : '', tip),
  ];
}

/** A lane for each node, and beside the lanes the text of each row. A click on a row shows its causes. */
export class MessageDiagram extends HTMLElement {
  /** The address of a row's span; "" for none. @type {(row: Row) => string} */
  pathOf = () => '';
  /** @type {Diagram} */
  #diagram = {title: '', notes: [], lanes: [], rows: []};
  /** @type {Set<string>} */
  #hidden = new Set();
  /** The indexes of the rows that are not hidden. @type {number[]} */
  #shown = [];
  #chosen = -1;
  /** @type {Set<number> | null} */
  #causes = null;
  /** The rows and the width that are drawn. */
  #drawn = '';
  #root = this.attachShadow({mode: 'open'});
  #head = element('div', 'head');
  #body = element('div', 'body');
  #scroll = element('div', 'scroll', this.#head, this.#body);

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [styles];
    this.#scroll.addEventListener('scroll', () => this.#draw());
    new ResizeObserver(() => this.#draw()).observe(this);
  }

  /** @param {Diagram} diagram */
  set diagram(diagram) {
    if (diagram === this.#diagram) return;
    this.#diagram = diagram;
    this.#choose(-1);
    /** @type {Map<string, number>} */
    const counts = new Map();
    for (const {kind} of diagram.rows) counts.set(kind, (counts.get(kind) ?? 0) + 1);
    this.#root.replaceChildren(
      element('h2', '', diagram.title),
      ...diagram.notes.map(note => element('p', '', note)),
      element('p', '', diagram.rows.length > 0 ? 'Click a row to see its causes.' : 'No protocol spans match.'),
      element(
        'div',
        'kinds',
        ...[...counts].sort((a, b) => b[1] - a[1]).map(([kind, count]) => this.#toggle(kind, count)),
      ),
      ...(diagram.rows.length > 0 ? [this.#scroll] : []),
    );
    this.#filter();
    // The conflict is near the end, and a reader goes back from it.
    const conflict = this.#shown.findLastIndex(index => diagram.rows[index].conflict);
    if (conflict >= 0)
      requestAnimationFrame(() => this.#scroll.scrollTo(0, (conflict + 6) * ROW - this.#scroll.clientHeight));
  }

  /** @param {string} kind @param {number} count */
  #toggle(kind, count) {
    const box = Object.assign(element('input', ''), {type: 'checkbox', checked: !this.#hidden.has(kind)});
    box.addEventListener('change', () => {
      this.#hidden[box.checked ? 'delete' : 'add'](kind);
      this.#filter();
    });
    return element('label', '', box, ` ${kind} (${count})`);
  }

  #filter() {
    const {rows} = this.#diagram;
    this.#shown = [...rows.keys()].filter(index => rows[index].conflict || !this.#hidden.has(rows[index].kind));
    this.#body.style.height = `${this.#shown.length * ROW}px`;
    this.#drawn = '';
    this.#draw();
  }

  /** @param {number} index */
  #choose(index) {
    this.#chosen = index === this.#chosen ? -1 : index;
    this.#causes = this.#chosen < 0 ? null : causesOf(this.#diagram.rows, index);
  }

  #draw() {
    const {lanes, rows} = this.#diagram;
    const shown = this.#shown;
    const top = Math.floor(this.#scroll.scrollTop / ROW);
    const width = Math.round(Math.max(64, Math.min(140, (this.#scroll.clientWidth - TIME - MIN_TEXT) / lanes.length)));
    this.#drawHead(shown[top] ?? 0, width);
    const first = Math.max(0, top - (top % MARGIN) - MARGIN);
    const end = Math.min(shown.length, first + Math.ceil(window.innerHeight / ROW) + 3 * MARGIN);
    if (this.#drawn === `${first} ${end} ${width}`) return;
    this.#drawn = `${first} ${end} ${width}`;

    const left = TIME + lanes.length * width;
    const x = (/** @type {number} */ lane) => TIME + (lane + 0.5) * width;
    const height = (end - first) * ROW;
    const picture = shape('svg', {
      width: left,
      height,
      viewBox: `0 ${first * ROW} ${left} ${height}`,
      'aria-hidden': 'true',
    });
    picture.style.top = `${first * ROW}px`;
    picture.append(
      ...lanes.map((_, lane) => shape('path', {class: 'axis', d: `M${x(lane)} ${first * ROW}v${height}`})),
    );
    shown.forEach((index, place) => {
      const row = rows[index];
      if (place < first || row.sentAfter > (shown[end] ?? rows.length)) return;
      const y = (place + 0.5) * ROW;
      const sentY =
        row.sentAfter === index - 1 ? y : (shown.findLastIndex((it, i) => i < place && it <= row.sentAfter) + 1) * ROW;
      picture.append(shape('g', {class: this.#classOf(index)}, ...marksOf(row, x, sentY, y)));
    });
    const focused = this.#root.activeElement?.id;
    this.#head.style.minWidth = this.#body.style.minWidth = `${left + MIN_TEXT / 2}px`;
    this.#body.replaceChildren(...shown.slice(first, end).map((_, i) => this.#line(first + i, left)), picture);
    if (focused) this.#root.getElementById(focused)?.focus({preventScroll: true});
  }

  /** Each lane shows its state at the first row in view. @param {number} top @param {number} width */
  #drawHead(top, width) {
    const {lanes, rows} = this.#diagram;
    const cells = lanes.map(({node, state}, lane) => {
      const latest = rows.findLast((row, index) => index < top && isState(row) && row.from === lane);
      const text = latest?.text.replace(/^is now: /, '') ?? state;
      const cell = element(
        'div',
        'lane',
        element('b', '', node),
        ...(this.#hasStates ? [element('span', '', text)] : []),
      );
      cell.title = text ? `${node}: ${text}` : node;
      cell.style.width = `${width}px`;
      cell.style.marginLeft = `${lane === 0 ? TIME : 0}px`;
      return cell;
    });
    this.#head.replaceChildren(...cells);
  }

  get #hasStates() {
    return this.#diagram.lanes.some(({state}) => state) || this.#diagram.rows.some(({type}) => type === 'state');
  }

  /** @param {number} index */
  #classOf(index) {
    const {type, failed, conflict} = this.#diagram.rows[index];
    const names = {failed, conflict, chosen: index === this.#chosen, unrelated: this.#causes?.has(index) === false};
    return [type, ...Object.entries(names).flatMap(([name, isSet]) => (isSet ? [name] : []))].join(' ');
  }

  /** @param {number} place @param {number} left */
  #line(place, left) {
    const {lanes, rows} = this.#diagram;
    const index = this.#shown[place];
    const row = rows[index];
    const where = [...new Set([row.from, row.to])].map(lane => lanes[lane]?.node ?? '?').join(' → ');
    const at = new Date(millisOf(row));
    const time = element(
      'time',
      '',
      `${this.hasAttribute('utc') ? at.toISOString().slice(11, 19) : at.toTimeString().slice(0, 8)}${at.toISOString().slice(19, 23)}`,
    );
    time.style.width = `${left}px`;
    const button = Object.assign(element('button', '', element('bdi', '', where), ' ', row.text), {
      id: `row-${index}`,
      title: row.text,
    });
    button.setAttribute('aria-pressed', String(index === this.#chosen));
    const isLate = place > 0 && millisOf(row) - millisOf(rows[this.#shown[place - 1]]) >= LONG_GAP_MILLIS;
    const line = element('div', `row ${this.#classOf(index)}${isLate ? ' gap' : ''}`, time, button);
    const href = this.pathOf(row);
    if (href) line.append(Object.assign(element('a', '', 'Span'), {href}));
    line.style.top = `${place * ROW}px`;
    line.addEventListener('click', event => {
      if (event.target instanceof HTMLAnchorElement) return;
      this.#choose(index);
      this.#filter();
    });
    return line;
  }
}
customElements.define('message-diagram', MessageDiagram);
