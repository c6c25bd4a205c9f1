/**
 * The service map, and the details of one service or dependency.
 *
 * <p>{@code SampledScan} chooses the traces to read. {@code TraceAnalysis} turns each into requests
 * and calls, which {@code Traffic} holds. {@code CalleeResolver} and {@code ProducerResolver} then
 * resolve the callees and producers that are missing from those traces. Time and memory depend on
 * the size of the sample, not on the number of services or operations.
 */
package io.meshspan.query.services;
