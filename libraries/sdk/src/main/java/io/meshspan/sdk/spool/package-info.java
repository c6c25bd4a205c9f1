/**
 * The spool: a bounded queue on disk for batches that an exporter could not deliver yet. An
 * appended batch survives a kill of the process. Each has its span counts by type, so that all
 * spans are accounted for without decoding them.
 *
 * <h2>Files</h2>
 *
 * <ul>
 *   <li>{@code N/}, N from 1: the directory that one spool writes to. A spool takes the first one
 *       that is not locked, and adopts the spans of all others whose process has ended. Adopted
 *       spans are sent first.
 *   <li>{@code N/lock}: locked by the operating system while a spool uses N.
 *   <li>{@code N/NNNNNNNNNNNNNNNNNNNN.spool}: a segment with an ascending number of 20 decimal
 *       digits. It is written by one process, and deleted when all of its batches are released.
 *   <li>{@code N/progress}: {@code segment:int64 offset:int64 crc:int32}, overwritten in place:
 *       batches before this position are released. Without a valid one, the oldest segment is sent
 *       again; receivers that identify spans by their ids keep one copy.
 * </ul>
 *
 * <h2>Segments</h2>
 *
 * A sequence of frames. Numbers are big-endian. {@code crc} is CRC-32C over the frame's position in
 * the file (int64) and its body.
 *
 * <pre>
 * frame   := marker:int32 (0x4D535350) crc:int32 length:int32 body:byte[length]
 * body    := version:int8 (1) types:int16 type* payload:byte[to the end]
 * type    := spans:int32 length:int16 name:byte[length] (UTF-8)
 * </pre>
 *
 * The payload is one OTLP {@code ExportTraceServiceRequest}. Damaged frames are skipped and
 * counted.
 *
 * <h2>The bound</h2>
 *
 * A segment takes at most an eighth of the bound. If the next frame would exceed the bound, the
 * oldest segment is dropped and its spans are reported. Files that cannot be deleted, as on Windows
 * while a program has them open, exceed the bound; each append tries again. Complete segments are
 * synced: a power failure loses only what the operating system had not written yet.
 *
 * <p>Does not know exporters, nor the content of payloads.
 */
package io.meshspan.sdk.spool;
