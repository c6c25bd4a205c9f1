/**
 * Queues and exports ended spans. {@link io.meshspan.sdk.export.BatchExport} is the entry point.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>The thread that ends a span only adds it to queues. It never waits, writes or logs.
 *   <li>Every exporter has its own queue, spool and thread ({@link
 *       io.meshspan.sdk.export.ExportWorker}); none waits for another.
 *   <li>Spans are sent in the order in which they ended: first the spool, then the queue. Only
 *       batches that fail repeatedly without a clear reason are deferred.
 *   <li>With a spool, spans that were not sent within a second are on disk, even while the exporter
 *       waits for a response; so are spans once the queue is half full.
 *   <li>An ended span is in exactly one {@link io.meshspan.sdk.export.SpanPlace}. The last quarter
 *       of every queue and spool is reserved for errors and local root spans.
 * </ul>
 *
 * <p>Hot paths: {@code BatchExport.onEnd}, {@code SpanRing.offer}.
 */
package io.meshspan.sdk.export;
