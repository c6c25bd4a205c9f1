package io.meshspan.instrumentation.kafka;

import net.bytebuddy.asm.Advice;

/** Inlined into the classes of Kafka's metadata quorum. */
final class QuorumAdvice {
  private QuorumAdvice() {}

  static final class Configure {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Return Object settings) {
      KafkaHooks.onConfigured(settings);
    }
  }

  /** On entry, because a broker that migrates from ZooKeeper starts a Raft client in there. */
  static final class StartWithZooKeeper {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      KafkaHooks.onStartWithZooKeeper();
    }
  }

  static final class Poll {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object client) {
      KafkaHooks.onPoll(client);
    }
  }

  static final class Transition {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit() {
      KafkaHooks.onTransition();
    }
  }

  static final class Grant {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) int voterId) {
      KafkaHooks.onVote(voterId, true);
    }
  }

  static final class Reject {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) int voterId) {
      KafkaHooks.onVote(voterId, false);
    }
  }

  static final class Propose {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object records, @Advice.Enter long start) {
      KafkaHooks.onProposed(records, start);
    }
  }

  static final class Store {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static long onEnter() {
      return System.nanoTime();
    }

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object records, @Advice.Enter long start) {
      KafkaHooks.onStored(records, start);
    }
  }

  static final class Acknowledge {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object replica, @Advice.Argument(2) Object offset) {
      KafkaHooks.onAcknowledged(replica, offset);
    }
  }

  static final class Commit {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      KafkaHooks.onCommitted();
    }
  }

  static final class Response {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object response) {
      KafkaHooks.onQuorumResponse(response);
    }
  }

  static final class Publish {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object loader, @Advice.Argument(1) Object image) {
      KafkaHooks.onMetadata(loader, image);
    }
  }
}
