/**
 * Turns what hooks observe in a server into spans. Hooks note times by {@link System#nanoTime()};
 * one thread, the {@link io.meshspan.instrumentation.common.server.Reporter}, makes all spans.
 * Internal.
 */
package io.meshspan.instrumentation.common.server;
