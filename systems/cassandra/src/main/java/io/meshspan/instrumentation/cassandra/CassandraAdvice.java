package io.meshspan.instrumentation.cassandra;

import net.bytebuddy.asm.Advice;

/** The code that is inlined into Cassandra's methods. {@link CassandraLibrary} says where. */
final class CassandraAdvice {
  private CassandraAdvice() {}

  static final class GossipRound {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      CassandraHooks.onGossipRound();
    }
  }

  static final class MarkDead {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object address) {
      CassandraHooks.onMarkedDown(address);
    }
  }

  static final class GossipMessage {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object message) {
      CassandraHooks.onGossip(message);
    }
  }

  static final class Sync {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      CassandraHooks.onSyncStart();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit() {
      CassandraHooks.onSyncEnd();
    }
  }

  static final class CommitError {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(1) Throwable error) {
      CassandraHooks.onCommitLogError(error);
    }
  }

  static final class DiskError {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Throwable error) {
      CassandraHooks.onDiskError(error);
    }
  }

  static final class Cql {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(1) Object request) {
      CassandraHooks.onRequest(request);
    }
  }

  static final class Read {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object command) {
      CassandraHooks.onRead(command);
    }
  }

  static final class Write {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object update) {
      CassandraHooks.onWrite(update);
    }
  }

  static final class PartitionEnd {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.This Object writer,
        @Advice.Argument(0) Object guardrail,
        @Advice.Argument(1) Object key,
        @Advice.Argument(2) long size) {
      CassandraHooks.onPartitionWritten(writer, guardrail, key, size);
    }
  }
}
