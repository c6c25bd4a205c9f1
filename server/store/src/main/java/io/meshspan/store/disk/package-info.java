/**
 * The embedded store, a log-structured merge design: a write-ahead log, memtables for recent spans,
 * and immutable segments for all others. Acknowledged spans survive a kill of the process.
 *
 * <h2>The write path</h2>
 *
 * <ol>
 *   <li>It is written to the log and synced, together with all other waiting batches.
 *   <li>It is added to the active memtable, where queries find it, and acknowledged.
 *   <li>A full memtable is frozen and written as a segment, and its log records as another. Then
 *       its logs are deleted.
 *   <li>Sixteen segments of the same hour and level are merged into one of the next level. It names
 *       the segments that it replaces, so that recovery can delete them after a crash. Fewer are
 *       merged once their hour is long past.
 *   <li>Retention deletes whole segments.
 * </ol>
 *
 * A source is a memtable or a segment. Every span is visible in exactly one source of a {@code
 * Snapshot}. Duplicates are dropped, both when a client sends a batch again and when a log is
 * replayed whose spans are in a segment already. When a fragment is merged into a span of an older
 * source, the new version goes to the active memtable, and the old one is hidden until compaction
 * drops it.
 *
 * <h2>Files</h2>
 *
 * <ul>
 *   <li>{@code lock}: locked by the operating system while a store is open. {@code owner} names its
 *       process.
 *   <li>{@code NNNNNNNNNNNNNNNNNNNN.log}: batches in the order of their arrival. Numbers have 20
 *       decimal digits and ascend. Only one process writes to a log.
 *   <li>{@code uuuu-MM-ddTHH/NNNNNNNNNNNNNNNNNNNN.segment}: see {@link io.meshspan.store.segment}.
 *       The directory is the hour (UTC) in which the spans arrived. A segment is written as {@code
 *       .tmp}, synced and renamed.
 *   <li>{@code .records} instead of {@code .segment}: a segment of log records. These are merged
 *       and deleted apart from the others, so that records never displace spans.
 *   <li>{@code .overlaps}, {@code .calls}, {@code .counts}, {@code .times} instead of {@code
 *       .segment}: its sidecars, see below.
 *   <li>{@code .deleted} after any of these names: an empty marker for a deleted file that the
 *       operating system still keeps, as Windows does while it is open or mapped.
 * </ul>
 *
 * <h2>Sidecars</h2>
 *
 * Data that is derived from segments. Any sidecar may be deleted; it is then computed again.
 *
 * <pre>
 * sidecar  := crc:int32 content
 * overlaps := count:varint (number:varint)*; the segments with parts of its traces, see {@code SegmentOverlaps}
 * calls    := count:varint (crc:int32 of an overlapping segment's footer)*, then {@code CallSums}, or nothing if they are too large
 * counts   := {@code ShapeCounts}, or nothing if they are too large
 * times    := {@code ShapeTimes}, or nothing if they are too large
 * </pre>
 *
 * {@code crc} is CRC-32C over the version (int8, 1), the checksum of the segment's footer, and the
 * content.
 *
 * <h2>Logs</h2>
 *
 * A sequence of frames. Numbers are big-endian.
 *
 * <pre>
 * frame   := marker:int32 (0x4D53464D) length:int32 crc:int32 version:int8 (1) codec:int8 (0 batch) payload:byte[length]
 * </pre>
 *
 * {@code crc} is CRC-32C over the frame's position in the file (int64), length, version, codec and
 * payload. Damaged frames are skipped and reported.
 *
 * <h2>Batches</h2>
 *
 * <pre>
 * batch    := count:varint span*
 * span     := flags:int8 (1 same trace as the span before, 2 has a parent; from bit 2 on the code of a {@code SpanFragment})
 *             [traceHigh:int64 traceLow:int64]
 *             id:int64 [parent:int64] name:string kind:varint start:int64 (end-start):zigzag
 *             status:varint message:string attributes events links traceState:string flags:zigzag
 *             droppedAttributes:zigzag droppedEvents:zigzag droppedLinks:zigzag scope resource
 * string   := reference:varint (0: text follows and becomes the next entry of the batch's table; n: its entry n, from 1)
 * text     := (length &lt;&lt; 1 | isUtf16):varint, then length bytes of ISO 8859-1, or length UTF-16 units
 * attributes := count:varint (key:string value)*
 * value    := 0 text:string | 1 false | 2 true | 3 integer:zigzag | 4 double:int64 | 5 base64:string
 *             | 6 count:varint value* | 7 attributes | 8 (empty)
 * events   := count:varint (name:string time:int64 attributes dropped:zigzag)*
 * links    := count:varint (traceHigh:int64 traceLow:int64 id:int64 traceState:string attributes dropped:zigzag)*
 * scope    := reference:varint (like strings, in a table of its own) [name:string version:string attributes]
 * resource := reference:varint (likewise) [attributes]
 * varint   := seven bits a byte, lowest first, highest bit set on all but the last; zigzag := varint of (n &lt;&lt; 1) ^ (n &gt;&gt; 63)
 * </pre>
 *
 * Kinds from 0: unspecified, internal, server, client, producer, consumer. Statuses from 0: unset,
 * ok, error.
 */
package io.meshspan.store.disk;
