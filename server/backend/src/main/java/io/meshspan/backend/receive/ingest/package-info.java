/**
 * The path of a batch into the store, shared by all protocols: decompress, decode, append, count,
 * respond. Each protocol has a decoder and its response format.
 */
package io.meshspan.backend.receive.ingest;
