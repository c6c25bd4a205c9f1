/**
 * Segments: immutable, columnar files of spans. {@link io.meshspan.store.segment.SegmentWriter}
 * writes traces in the order of their start; {@link io.meshspan.store.segment.Segment} reads them
 * by id or newest first, without locks. The package does not depend on the store that manages the
 * files.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>trace part</em> is the spans of one trace in one block.
 *   <li>A <em>shape</em> is what many spans share: name, kind, status, resource, scope, flags and
 *       attribute keys. It is stored once, and each row refers to it.
 *   <li>A <em>layout</em> is a shape's list of attribute columns.
 *   <li>A <em>foreign</em> parent or link target is stored by its id, because no row or part number
 *       identifies it.
 *   <li>A <em>hidden</em> row is superseded by a newer version of its span in another source.
 * </ul>
 *
 * <h2>The file, version 4</h2>
 *
 * <pre>
 * segment := marker:int32 (0x4D535347) version:int8 (4) block* tables index traceIds partOrder rollups textFilters footer
 * footer  := (offset:int64 length:int64 crc:int32)[6] version:int8 crc:int32 marker:int32
 * </pre>
 *
 * Numbers of a fixed length are big-endian. A {@code varint} has seven bits a byte, lowest first,
 * and the highest bit is set on all bytes but the last; a {@code zigzag} is the varint of (n
 * &lt;&lt; 1) ^ (n &gt;&gt; 63). Every {@code crc} is CRC-32C. The footer has those of the six
 * sections after the blocks, and of itself up to its version; the index has those of the blocks.
 * Readers use the footer's version.
 *
 * <h2>Blocks</h2>
 *
 * A block has a row for each span: 2,048, or fewer if they are large or not yet merged. The rows of
 * a trace are adjacent, sorted by start, id, kind and service. Traces are sorted by their first
 * start, then by descending id, also from block to block. A trace that does not fit continues in
 * the next block, as a separate part with the same first start. To avoid that, the writer ends a
 * block early before a trace of up to 512 spans; readers must not rely on it.
 *
 * <pre>
 * block := rows:varint traces:varint sections:varint (id:varint values:varint length:varint)* then each section's bytes
 * </pre>
 *
 * Sections, by id; empty ones are omitted:
 *
 * <pre>
 *  0 start of the first span of each trace       integers (nanoseconds since 1970)
 *  1 rows of each trace                          integers
 *  2 shape of each row                           integers
 *  3 span id of each row                         int64 each
 *  4 parent, of rows that have one               integers: its distance in rows, negative if it follows; 0 if it is in another
 *                                                part, or several rows have its id
 *  5 parent ids where 4 is 0                     int64 each
 *  6 start of each row                           integers: since the row before, the first since section 0
 *  7 duration of each row                        integers: end - start; negative if the clock was set back
 *  8 status messages, of rows that have one      texts
 *  9 trace states, of rows that have one         texts
 * 10 dropped counts, of rows that have some      integers: attributes, events, links of each
 * 11 number of events, of rows that have some    integers
 * 12 shape of each event                         integers
 * 13 time of each event                          integers: since the start of its span
 * 14 number of links, of rows that have some     integers
 * 15 shape of each link                          integers
 * 16 trace of each link                          integers: (number of this block's first part) - (number of the target) + 4,096;
 *                                                0 if 18 has its id
 * 17 span ids of links where 19 is 0             int64 each
 * 18 trace ids of links where 16 is 0            int64 twice each
 * 19 span of each link                           integers: its row in the trace of 16, from 1, if that trace begins in this
 *                                                block; 0 if 17 has its id
 * 20 number of fragments, of merged rows            integers
 * 21 fingerprint of each fragment                   int64 each; {@code SpanVersions} has the hash function
 * 32 + c values of column c, in row order        integers or texts, by the column's type; nothing for EMPTY
 * </pre>
 *
 * <h2>Columns of numbers</h2>
 *
 * {@code integers := form:int8 ...}, or nothing if there are no values:
 *
 * <pre>
 * 0 constant         value:zigzag
 * 1 frame            min:zigzag width:int8 packed (value - min)
 * 2 delta            first:zigzag, then a frame (without form) of the differences
 * 3 magnitudes       integers (of form 1 or 5) with the bit lengths of zigzag(value); bytes:varint, then the bits of each
 *                    without the highest, lowest bit first
 * 4 dictionary       size:varint, a frame of the distinct values in ascending order, packed indexes into them
 * 5 deflated codes   size:varint, a frame of the distinct values (at most 256), length:varint, raw Deflate of an index byte for each value
 * 6 correlated       column:varint (of strings, with as many values), integers: the differences to the predictions of
 *                    {@code StringToNumberCorrelation}; only for attributes of spans
 * 7 unsigned magnitudes  like 3 with value instead of zigzag(value), if none is negative
 * packed := the lowest width bits of each value, without gaps, lowest bit first, filled up to a byte
 * </pre>
 *
 * A double is stored as its bits, a boolean as 0 or 1.
 *
 * <h2>Columns of strings</h2>
 *
 * <pre>
 * texts  := distinct:varint, integers (for each distinct string its number in the tables + 1, or 0), the strings of those
 *           with 0, integers (for each value the index of its distinct string, in the order of their occurrence)
 * strings := nothing for none, or form:int8 prefixLength:varint prefix (common to all) integers (length of each rest) rests
 * rests  := form 0: length:varint bytes | 1: length:varint deflatedLength:varint raw Deflate
 *           | 2: length:varint, four bits a digit, lowest bits first, if all rests consist of 0-9 and a-f (lengths are digits)
 * </pre>
 *
 * Each UTF-16 unit takes one to three bytes, as in UTF-8, so that unpaired surrogates are kept.
 * Lists, maps and bytes are strings in the grammar of {@code NestedValue}.
 *
 * <h2>Sections after the blocks</h2>
 *
 * <pre>
 * tables  := strings: count:varint strings
 *            columns: count:varint (place:varint key:varint type:varint)*
 *            resources: count:varint strings (each a map); scopes: 3 * count:varint strings (name, version, map)
 *            rawLength:varint length:varint raw Deflate of: shapes eventShapes
 *            names, which may be absent: count:varint integers (ascending numbers of strings) strings (a copy of those)
 * shapes  := count:varint (size:varint (number:zigzag)[size])*
 *            numbers: name kind status resource scope flags traits column*
 *            traits: 1 parent, 2 status message, 4 trace state, 8 dropped counts, 16 events, 32 links, 64 merged;
 *            from bit 7 on the code of a {@code SpanFragment}
 * eventShapes := likewise: text (event's name, link's trace state) dropped column*
 * index   := spans:varint newTraces:varint level:varint replaced:varint (number:varint)*
 *            tablesHeapBytes:varint blocks:varint entry* revisedTrace* (16 bytes each, to the end of the section)
 * entry   := length:varint crc:int32 rows:varint traces:varint minStart:varint (maxStart - minStart):varint maxDuration:varint
 *            lastTraceStart:varint hasLinks:int8 filterLength:varint; blocks follow each other from byte 5 on
 * traceIds := 16 bytes for each part, in order
 * partOrder := width:int8 packed (the number of each part, by the highest 38 bits of its trace id's hash, then by itself) 4 bytes of zeros,
 *            then (word:int64)* to the end of the section: a {@code TraceIdBloomFilter}, which may be absent;
 *            {@code TracePartIndex} has the hash function
 * rollups := isStored:int8 count:varint durations:varint integers[9]: minute, service, name, kind, status, spans, nanoseconds,
 *            (first &lt;&lt; 8 | end) element of its durations, and all durations one after the other
 *            (minute m has starts from m * 60 s + 1 ns to (m + 1) * 60 s)
 * textFilters := for each block a Bloom filter of its string values with their keys; see {@code StringBloomFilter};
 *            then (word:int64)* to the end of the section: a {@code TraceIdBloomFilter} of the ids in the blocks' sections 18, which may be absent
 * </pre>
 *
 * Places from 0: span, event, link. Types from 0: string, bool, long, double, nested, empty. Kinds
 * and statuses: {@link io.meshspan.store.segment.EnumCodes}.
 *
 * <h2>Performance</h2>
 *
 * Hot methods: {@code SegmentWriter.add}, {@code CompiledPredicate.rows} and {@code
 * Segment.spansOf}; the benchmark is {@code bench/run store}.
 */
package io.meshspan.store.segment;
