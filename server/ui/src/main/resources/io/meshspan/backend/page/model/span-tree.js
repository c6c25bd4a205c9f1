// @ts-check
// The order in which the spans of a trace are shown: a parent before its children, siblings by start. Without
// recursion, since a trace may be 50,000 spans deep.

/**
 * @typedef {object} SpanTree
 * @property {number[]} rows the index of the span in each row
 * @property {Int32Array} parent row, or -1
 * @property {Int32Array} depth
 * @property {Array<{parentId: string, rows: number[]}>} waiting rows whose parent has not been received
 */

/** @param {any[]} spans @param {Float64Array} starts @returns {SpanTree} */
export function arrange(spans, starts) {
  /** @type {Map<string, number>} */
  const indexOf = new Map();
  for (let index = spans.length - 1; index >= 0; index--) indexOf.set(spans[index].spanId, index); // the first of several with one id
  /** @type {Map<number, number[]>} */
  const children = new Map();
  const roots = spans
    .map((_, index) => index)
    .filter(index => {
      const parent = indexOf.get(spans[index].parentSpanId);
      if (parent === undefined || parent === index) return true;
      const siblings = children.get(parent);
      if (siblings) siblings.push(index);
      else children.set(parent, [index]);
      return false;
    });
  /** @type {number[][]} */
  const [rows, parent, depth] = [[], [], []];
  const seen = new Uint8Array(spans.length);
  /** @param {number[]} indexes */
  const latestFirst = indexes => indexes.sort((a, b) => starts[b] - starts[a] || b - a);
  /** @param {number[]} indexes */
  const walk = indexes => {
    const open = latestFirst(indexes).map(index => [index, -1]);
    for (let next = open.pop(); next; next = open.pop()) {
      const [index, above] = next;
      if (seen[index]) continue;
      seen[index] = 1;
      const row = rows.push(index) - 1;
      parent.push(above);
      depth.push(above < 0 ? 0 : depth[above] + 1);
      for (const child of latestFirst(children.get(index) ?? [])) open.push([child, row]);
    }
  };
  walk(roots);
  walk(spans.map((_, index) => index).filter(index => !seen[index])); // spans that are each other's ancestors
  return {
    rows,
    parent: Int32Array.from(parent),
    depth: Int32Array.from(depth),
    waiting: orphans(
      rows.map(index => spans[index]),
      indexOf,
    ),
  };
}

/** @param {any[]} spans in row order @param {Map<string, number>} known by span id */
function orphans(spans, known) {
  /** @type {Map<string, number[]>} */
  const rowsOf = new Map();
  spans.forEach(({parentSpanId}, row) => {
    if (!parentSpanId || known.has(parentSpanId)) return;
    const rows = rowsOf.get(parentSpanId);
    if (rows) rows.push(row);
    else rowsOf.set(parentSpanId, [row]);
  });
  return [...rowsOf].map(([parentId, rows]) => ({parentId, rows}));
}

/** The first row after the descendants of each. @param {Int32Array} depth */
export function subtreeEnds(depth) {
  const ends = new Int32Array(depth.length);
  /** @type {number[]} */
  const open = [];
  for (let row = 0; row <= depth.length; row++) {
    const level = row < depth.length ? depth[row] : 0;
    while (open.length > 0 && depth[open[open.length - 1]] >= level) ends[/** @type {number} */ (open.pop())] = row;
    open.push(row);
  }
  return ends;
}

/** The sum over the descendants of each row. @param {Uint8Array} values @param {Int32Array} parent */
export function sumBelow(values, parent) {
  const below = new Int32Array(values.length);
  for (let row = values.length - 1; row >= 0; row--) {
    if (parent[row] >= 0) below[parent[row]] += below[row] + values[row];
  }
  return below;
}
