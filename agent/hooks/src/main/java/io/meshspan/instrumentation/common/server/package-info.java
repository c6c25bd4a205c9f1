/**
 * Turns what hooks observe in a server into spans. Hooks take times from {@link System#nanoTime()};
 * one thread, the {@link io.meshspan.instrumentation.common.server.SpanReporter}, creates all
 * spans. Internal.
 */
package io.meshspan.instrumentation.common.server;
