package io.meshspan.instrumentation.kafka;

import java.util.concurrent.Future;
import net.bytebuddy.asm.Advice;

/** Inlined into the classes of Kafka's group coordinators. None runs for a commit or a fetch. */
final class GroupAdvice {
  private GroupAdvice() {}

  /** Kafka calls this method twice a second, so an attach finds the coordinators too. */
  static final class Publish {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object publisher, @Advice.Argument(1) Object image) {
      KafkaHooks.onBrokerMetadata(publisher, image);
    }
  }

  /** A member that is loaded from the log awaits no response. */
  static final class Add {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.This Object group,
        @Advice.Argument(0) Object member,
        @Advice.Argument(1) Object response) {
      if (response != null) {
        KafkaHooks.onMemberJoined(group, member);
      }
    }
  }

  static final class Heartbeat {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object context, @Advice.Argument(1) Object request) {
      KafkaHooks.onMemberHeartbeat(context, request);
    }
  }

  /** The restart of a static member takes another path, and starts no rebalance. */
  static final class Update {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(1) Object group, @Advice.Argument(2) Object member) {
      KafkaHooks.onMemberUpdate(group, member);
    }
  }

  static final class OldUpdate {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object group, @Advice.Argument(1) Object member) {
      KafkaHooks.onMemberUpdate(group, member);
    }
  }

  /** A response that is ready at once only asks the client to repeat the join with an ID. */
  static final class ClassicJoin {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(
        @Advice.Argument(0) Object group,
        @Advice.Argument(1) Object context,
        @Advice.Argument(2) Object request,
        @Advice.Argument(3) Future<?> response) {
      if (!response.isDone()) {
        KafkaHooks.onClassicJoin(group, context, request);
      }
    }
  }

  /** Kafka 3.9 has a further argument before the request. */
  static final class ClassicLeave {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.AllArguments Object[] arguments) {
      KafkaHooks.onClassicLeave(arguments[0], arguments[arguments.length - 1]);
    }
  }

  static final class Reason {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(2) String reason) {
      KafkaHooks.onRemovalBegins(reason);
    }

    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit() {
      KafkaHooks.onRemovalEnds();
    }
  }

  static final class Leave {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      KafkaHooks.onRemovalBegins(null);
    }

    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit() {
      KafkaHooks.onRemovalEnds();
    }
  }

  static final class Remove {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object group, @Advice.Argument(0) String memberId) {
      KafkaHooks.onMemberRemoval(group, memberId);
    }
  }

  static final class Fence {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object group, @Advice.Argument(1) Object member) {
      KafkaHooks.onMemberRemoval(group, member);
    }
  }
}
