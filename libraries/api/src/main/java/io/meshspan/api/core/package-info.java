/**
 * The hand-written core of the generated families: starts, validates, ends and measures typed
 * spans. Nothing here throws into the application, and a span that is not recorded allocates
 * nothing.
 *
 * <p>Hot paths: {@link io.meshspan.api.core.SpanFamily#isOff()}, the constructor of {@link
 * io.meshspan.api.core.TypedSpan}, its setters and {@code close()}.
 */
package io.meshspan.api.core;
