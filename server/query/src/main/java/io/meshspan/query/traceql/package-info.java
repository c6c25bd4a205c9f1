/**
 * TraceQL. {@link io.meshspan.query.traceql.TraceQl} finds spans, {@link
 * io.meshspan.query.traceql.MetricsQuery} computes metrics, {@link
 * io.meshspan.query.traceql.TagValueSearch} lists values for completion.
 *
 * <p>The packages are the stages of a compiler: {@code parse} turns text into the tree of {@code
 * ast}, {@code plan} decides how much of the store must be read, {@code evaluate} runs the tree on
 * a trace. None of them knows a protocol.
 *
 * <p>Source: Grafana Tempo's public documentation of TraceQL, and the responses of Tempo 3.0 to the
 * spans of the tests.
 */
package io.meshspan.query.traceql;
