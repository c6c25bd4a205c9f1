/**
 * Records spans: replaces the part of OpenTelemetry's SDK between its API and the span processors,
 * with less time and memory. A contract test checks that processors, samplers and exporters see the
 * same as with OpenTelemetry's engine. Nothing here throws into the application, and an ended span
 * never changes.
 *
 * <p>Depends only on OpenTelemetry's public interfaces and {@link
 * io.meshspan.api.core.DirectTracer}.
 *
 * <p>Every recorded span passes {@code Processors.started} and {@code Processors.ended} exactly
 * once.
 *
 * <p>Hot paths: {@code EngineTracer.startSpan}, {@code RecordedSpan.setAttribute} and {@code end}.
 * The benchmark {@code spans} shows each additional allocation and each method that is too large to
 * be inlined.
 */
package io.meshspan.sdk.engine;
