// @ts-check

/**
 * Draws all spans of a trace at a small scale, marks errors, and frames the part that is zoomed to.
 * @param {CanvasRenderingContext2D} context @param {import('../model/trace.js').Trace} trace
 * @param {{from: number, to: number}} view nanoseconds from the start of the trace
 * @param {{width: number, height: number}} size @param {Record<string, string>} colours
 */
export function drawMinimap(context, trace, view, size, colours) {
  const perNano = size.width / Math.max(1, trace.length);
  const rows = trace.spans.length;
  const pitch = Math.min(4, (size.height - 4) / Math.max(1, rows));
  const step = Math.max(1, Math.floor(rows / 3000));
  for (let row = 0; row < rows; row += step) {
    context.fillStyle = colours[trace.colour[row]];
    context.fillRect(
      trace.from[row] * perNano,
      2 + row * pitch,
      Math.max(1, (trace.to[row] - trace.from[row]) * perNano),
      Math.max(1, pitch * 0.8),
    );
  }
  context.fillStyle = colours.error;
  for (const row of trace.errors.slice(0, 2000)) {
    context.fillRect(trace.from[row] * perNano, 0, 2, size.height);
  }
  const [left, right] = [view.from * perNano, view.to * perNano];
  if (right - left >= size.width - 0.5) return;
  context.fillStyle = colours.surface;
  context.globalAlpha = 0.75;
  context.fillRect(0, 0, left, size.height);
  context.fillRect(right, 0, size.width - right, size.height);
  context.globalAlpha = 1;
  context.strokeStyle = colours.accent;
  context.lineWidth = 1.5;
  context.strokeRect(left, 0.75, right - left, size.height - 1.5);
}
