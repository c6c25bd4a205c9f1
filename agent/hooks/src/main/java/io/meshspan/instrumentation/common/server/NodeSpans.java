package io.meshspan.instrumentation.common.server;

import io.meshspan.api.Meshspan;
import io.meshspan.api.consumergroup.ConsumerGroupSpans;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.mesh.MeshSpans;
import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.raft.RaftSpans;
import io.meshspan.api.replication.ReplicationSpans;
import io.meshspan.api.runtime.RuntimeSpans;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Starts and ends one node's spans, at times given by {@link SpanReporter#nanoTime()}. */
public final class NodeSpans {
  private final ServerIdentity identity;
  private final String nodeName;
  private final Meshspan meshspan;
  private final long nowNanos;
  private final Instant now;

  /** Converts all times with one pair of clock readings, so that spans keep their order. */
  public NodeSpans(ServerIdentity identity, Meshspan meshspan, long nowNanos, Instant now) {
    this.identity = identity;
    this.nodeName = identity.name();
    this.meshspan = meshspan;
    this.nowNanos = nowNanos;
    this.now = now;
  }

  public ServerIdentity identity() {
    return identity;
  }

  /** The start of the current round. */
  public long now() {
    return nowNanos;
  }

  /** The wall clock at {@link #now()}. */
  public Instant wallClock() {
    return now;
  }

  public RaftSpans raft(long start) {
    return meshspan.raft().root().detached().startedAt(instantOf(start));
  }

  public ReplicationSpans replication(long start) {
    return meshspan.replication().root().detached().startedAt(instantOf(start));
  }

  public ConsumerGroupSpans consumerGroup(long start) {
    return meshspan.consumerGroup().root().detached().startedAt(instantOf(start));
  }

  public MeshSpans mesh(long start) {
    return meshspan.mesh().root().detached().startedAt(instantOf(start));
  }

  RuntimeSpans runtime() {
    return meshspan.runtime().root().detached().startedAt(now);
  }

  /** Records spans without a duration. */
  public void record(List<Function<RuntimeSpans, TypedSpan<?>>> spans) {
    spans.forEach(each -> end(each.apply(runtime()), nowNanos));
  }

  /** Sets this node's id on a span, and ends the span. */
  public void end(TypedSpan<?> span, long end) {
    span.nodeId(nodeName).closeAt(instantOf(end));
  }

  /**
   * Returns the alias that links the two spans of an entry's replication to one follower. The
   * leader's span declares it, and the follower's span refers to it.
   */
  public SpanAlias aliasOf(String entry, String followerId) {
    String key = identity.clusterId() + "/" + entry + "/" + identity.nameOf(followerId);
    return SpanAlias.of(key.getBytes(StandardCharsets.UTF_8));
  }

  private Instant instantOf(long nanos) {
    return now.plusNanos(nanos - nowNanos);
  }
}
