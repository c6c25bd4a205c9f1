/**
 * Tail sampling within the process: a trace is decided once its local spans have ended. Bounded in
 * spans and time. Other processes decide independently about their part of a trace; only the random
 * share is consistent, since it follows from the trace ID.
 *
 * <p>Hot paths: {@code TailSampling.onStart}, {@code onEnd}.
 */
package io.meshspan.sdk.tail;
