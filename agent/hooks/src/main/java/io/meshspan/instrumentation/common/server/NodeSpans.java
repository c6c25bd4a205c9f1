package io.meshspan.instrumentation.common.server;

import io.meshspan.api.Meshspan;
import io.meshspan.api.core.TypedSpan;
import io.meshspan.api.mesh.MeshSpans;
import io.meshspan.api.propagation.SpanAlias;
import io.meshspan.api.raft.RaftSpans;
import io.meshspan.api.replication.ReplicationSpans;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** Starts and ends one node's spans, at times given by {@link System#nanoTime()}. */
public final class NodeSpans {
  private final ServerIdentity identity;
  private final Meshspan meshspan;
  private final long nowNanos;
  private final Instant now;

  /** All times are converted by one pair of readings, so that spans keep their order. */
  public NodeSpans(ServerIdentity identity, Meshspan meshspan, long nowNanos, Instant now) {
    this.identity = identity;
    this.meshspan = meshspan;
    this.nowNanos = nowNanos;
    this.now = now;
  }

  public ServerIdentity identity() {
    return identity;
  }

  /** The time of this round of reports. */
  public long now() {
    return nowNanos;
  }

  public RaftSpans raft(long start) {
    return meshspan.raft().root().detached().startedAt(instantOf(start));
  }

  public ReplicationSpans replication(long start) {
    return meshspan.replication().root().detached().startedAt(instantOf(start));
  }

  public MeshSpans mesh(long start) {
    return meshspan.mesh().root().detached().startedAt(instantOf(start));
  }

  /** Names this node in a span, and ends it. */
  public void end(TypedSpan<?> span, long end) {
    span.nodeId(identity.name()).closeAt(instantOf(end));
  }

  /** The alias that the leader's span of an entry's copy declares, and the follower's refers to. */
  public SpanAlias aliasOf(String entry, long followerId) {
    String key = identity.clusterId() + "/" + entry + "/" + identity.nameOf(followerId);
    return SpanAlias.of(key.getBytes(StandardCharsets.UTF_8));
  }

  private Instant instantOf(long nanos) {
    return now.plusNanos(nanos - nowNanos);
  }
}
