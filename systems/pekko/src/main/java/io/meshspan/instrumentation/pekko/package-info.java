/**
 * Instrumentation for Apache Pekko 1.x, through its extension points. Membership is traced if this
 * jar is on the class path. A replicated value is traced if it is wrapped: it then carries the
 * trace contexts of its latest updates, so that merges link to them.
 *
 * <p>Replicated data behaves as without tracing. Nothing here throws into Pekko, blocks its
 * threads, or uses unbounded memory.
 *
 * <p>Start at {@link io.meshspan.instrumentation.pekko.PekkoTracing}.
 */
package io.meshspan.instrumentation.pekko;
