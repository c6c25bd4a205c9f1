/**
 * Receivers for spans: a package for each protocol, and {@code ingest} to store them.
 *
 * <p>Every request gets a response in its own protocol. An invalid span is rejected individually
 * and reported with the reason; a message is rejected only if it cannot be decoded. The receivers
 * append to the store and do not query it.
 *
 * <p>Hot path: {@code OtlpDecoder.decode}, {@code OtlpSpanReader.read}, {@code
 * OtlpAttributeReader.push} and {@code InternTable.get}, which run for every attribute (benchmark:
 * {@code backend}).
 */
package io.meshspan.backend.receive;
