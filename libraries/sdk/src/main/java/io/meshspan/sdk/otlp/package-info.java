/**
 * Encodes and decodes OTLP's {@code ExportTraceServiceRequest} (opentelemetry-proto 1.x, protobuf).
 * The spool stores the same bytes that are sent. Encoding never throws; decoding throws for invalid
 * input and ignores unknown fields.
 *
 * <p>Decoded spans lack what OTLP does not contain: the parent's flags and trace state, the order
 * of attributes, and the element type of empty lists.
 */
package io.meshspan.sdk.otlp;
