package io.meshspan.instrumentation.kafka;

import java.io.IOException;
import net.bytebuddy.asm.Advice;

/** Inlined into the classes of Kafka's partitions, logs and connections. */
final class BrokerAdvice {
  private BrokerAdvice() {}

  static final class LeaderAppend {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit(
        @Advice.This Object partition, @Advice.Return Object appendInfo, @Advice.Enter long start) {
      KafkaHooks.onLeaderAppend(partition, appendInfo, start);
    }
  }

  static final class FollowerAppend {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.This Object partition,
        @Advice.Argument(0) Object records,
        @Advice.Argument(1) boolean isMoveBetweenDisks,
        @Advice.Return Object appendInfo,
        @Advice.Enter long start) {
      if (!isMoveBetweenDisks) {
        KafkaHooks.onFollowerAppend(partition, records, appendInfo, start);
      }
    }
  }

  /**
   * Kafka calls this method after each append, each fetch that advances a follower, and each change
   * of the in-sync set.
   */
  static final class Progress {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object partition) {
      KafkaHooks.onProgress(partition);
    }
  }

  /** Runs on leaders and followers, so a new leader knows how its log ends. */
  static final class ProducerBatch {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.This Object append,
        @Advice.Argument(4) Object first,
        @Advice.Argument(5) long last,
        @Advice.Argument(6) boolean isTransactional) {
      if (isTransactional) {
        KafkaHooks.onTransactionBatch(append, first, last);
      }
    }
  }

  static final class Marker {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.This Object append,
        @Advice.Argument(0) Object marker,
        @Advice.Argument(2) long offset) {
      KafkaHooks.onTransactionMarker(append, marker, offset);
    }
  }

  static final class Write {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object segment, @Advice.Enter long start) {
      KafkaHooks.onSegmentWrite(segment, start);
    }
  }

  static final class Read {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object segment, @Advice.Enter long start) {
      KafkaHooks.onSegmentRead(segment, start);
    }
  }

  static final class Flush {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object segment, @Advice.Enter long start) {
      KafkaHooks.onSegmentFlush(segment, start);
    }
  }

  /** Kafka calls this method every five seconds, so an attach finds the manager too. */
  static final class Checkpoint {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object replicaManager) {
      KafkaHooks.onReplicaManager(replicaManager);
    }
  }

  static final class DirectoryFailure {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.Argument(0) String directory, @Advice.Argument(2) IOException failure) {
      KafkaHooks.onDirectoryFailure(directory, failure);
    }
  }

  static final class OpenTls {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object factory) {
      KafkaHooks.onTlsConnection(factory);
    }
  }

  static final class CloseTls {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object factory) {
      KafkaHooks.onTlsClosed(factory);
    }
  }

  static final class Fetch {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object sender, @Advice.Argument(0) Object request) {
      KafkaHooks.onFetch(sender, request);
    }

    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit(@Advice.This Object sender, @Advice.Thrown Throwable failure) {
      KafkaHooks.onFetched(sender, failure);
    }
  }

  static final class ServeFetch {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object parameters) {
      KafkaHooks.onFetchReceived(parameters);
    }
  }

  static final class StopFetching {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object sender) {
      KafkaHooks.onFetcherClosed(sender);
    }
  }

  static final class Disconnect {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.Argument(1) String nodeId,
        @Advice.Argument(3) Object state,
        @Advice.Argument(4) boolean isTimeout) {
      KafkaHooks.onDisconnection(nodeId, state, isTimeout);
    }
  }
}
