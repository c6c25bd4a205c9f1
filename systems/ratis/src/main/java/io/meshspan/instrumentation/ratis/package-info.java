/**
 * Instrumentation for Apache Ratis 3.1 to 3.3. Commits link to the client's write on every server,
 * even after a failover or a replay, through the IDs that Ratis itself stores in each entry.
 *
 * <p>Only {@link io.meshspan.instrumentation.ratis.TracedMessage} changes data. Nothing here throws
 * into Ratis, blocks its threads, or keeps an unbounded number of open spans.
 *
 * <p>Start at {@link io.meshspan.instrumentation.ratis.RatisTracing}. Its wrappers, and the hooks
 * of the Java agent, report to {@code DivisionTracing}.
 */
package io.meshspan.instrumentation.ratis;
