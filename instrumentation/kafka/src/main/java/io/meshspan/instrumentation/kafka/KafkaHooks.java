package io.meshspan.instrumentation.kafka;

import io.meshspan.api.replication.DiskOperation;
import io.meshspan.instrumentation.common.server.ServerHost;
import java.util.function.Consumer;

/**
 * Called by Kafka's instrumented classes. Nothing happens until the quorum's thread has shown which
 * node this is, so Kafka's tools and clients are not traced.
 */
public final class KafkaHooks {
  private static volatile KafkaNode node;

  private KafkaHooks() {}

  public static void onStartWithZooKeeper() {
    ServerHost.current()
        .warn("Apache Kafka is not traced and runs unchanged: only KRaft mode is supported.", null);
  }

  public static void onPoll(Object raftClient) {
    if (node == null) {
      start(raftClient);
    }
    observe(known -> known.polled(raftClient));
  }

  private static synchronized void start(Object raftClient) {
    if (node == null) {
      node = KafkaNode.start(raftClient);
    }
  }

  public static void onTransition() {
    observeQuorum(Quorum::refresh);
  }

  public static void onVote(int voterId, boolean isGranted) {
    observeQuorum(quorum -> quorum.voted(voterId, isGranted));
  }

  public static void onProposed(Object records, long start) {
    observeQuorum(quorum -> quorum.proposed(records, start));
  }

  public static void onStored(Object records, long start) {
    observeQuorum(quorum -> quorum.stored(records, start));
  }

  public static void onAcknowledged(Object replica, Object offset) {
    observeQuorum(quorum -> quorum.acknowledged(replica, offset));
  }

  public static void onCommitted() {
    observeQuorum(Quorum::readCommitIndex);
  }

  public static void onQuorumResponse(Object response) {
    observeQuorum(quorum -> quorum.received(response));
  }

  public static void onMetadata(Object loader, Object image) {
    observe(known -> known.metadata().published(loader, image));
  }

  /** The information is null if the append failed. */
  public static void onLeaderAppend(Object partition, Object info, long start) {
    observe(known -> known.replicas().of(partition).appendedAsLeader(info, start));
  }

  public static void onFollowerAppend(Object partition, Object records, Object info, long start) {
    observe(known -> known.replicas().of(partition).appendedAsFollower(records, info, start));
  }

  public static void onProgress(Object partition) {
    observe(known -> known.replicas().progressed(partition));
  }

  public static void onSegmentWrite(Object segment, long start) {
    onDisk(DiskOperation.APPEND, segment, start);
  }

  public static void onSegmentRead(Object segment, long start) {
    onDisk(DiskOperation.READ, segment, start);
  }

  public static void onSegmentFlush(Object segment, long start) {
    observeQuorum(quorum -> quorum.flushed(start));
    onDisk(DiskOperation.FLUSH, segment, start);
  }

  private static void onDisk(DiskOperation operation, Object segment, long start) {
    long end = System.nanoTime();
    if (end - start >= SlowIo.SLOW) {
      observe(known -> known.slowIo().took(operation, segment, start, end));
    }
  }

  public static void onFetch(Object sender, Object request) {
    observe(known -> known.connections().fetching(sender, request));
  }

  /** The failure is null if the leader answered. */
  public static void onFetched(Object sender, Throwable failure) {
    observe(known -> known.connections().fetched(sender, failure));
  }

  public static void onFetchReceived(Object parameters) {
    observe(known -> known.connections().fetchReceived(parameters));
  }

  public static void onFetcherClosed(Object sender) {
    observe(known -> known.connections().closed(sender));
  }

  public static void onDisconnection(String nodeId, Object state, boolean isTimeout) {
    observe(known -> known.connections().disconnected(nodeId, state, isTimeout));
  }

  private static void observeQuorum(Consumer<Quorum> hook) {
    observe(
        known -> {
          if (known.quorum().isOnItsThread()) {
            hook.accept(known.quorum());
          }
        });
  }

  private static void observe(Consumer<KafkaNode> hook) {
    KafkaNode known = node;
    if (known != null && !known.reporter().isStopped()) {
      try {
        hook.accept(known);
      } catch (Throwable e) {
        known.reporter().failed(e);
      }
    }
  }
}
