package io.meshspan.instrumentation.kafka;

import static io.meshspan.instrumentation.common.hooks.Hook.optional;
import static io.meshspan.instrumentation.common.hooks.Hook.required;

import io.meshspan.instrumentation.common.hooks.Hook;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.Advice;

/**
 * Inlined into the classes that admit clients, and queue, throttle, store and answer their
 * requests.
 */
final class RequestAdvice {
  private RequestAdvice() {}

  static List<Hook> hooks() {
    return List.of(
        required(RequestAccessors.AUTHENTICATOR, "authenticate()", LoginStep.class),
        required(
            RequestAccessors.AUTHENTICATOR,
            "buildResponseOnAuthenticateFailure(RequestContext,..)",
            LoginRefusal.class),
        required(RequestAccessors.SCRAM, "verifyClientProof(..)", ScramCheck.class),
        required(RequestAccessors.PLAIN, "authenticate(String,..)", PlainCheck.class),
        required(RequestAccessors.CHANNEL, "sendRequest(Request)", Enqueue.class),
        required(
            RequestAccessors.CHANNEL, "sendResponse(Request,AbstractResponse,..)", Respond.class),
        required(RequestAccessors.CHANNEL, "closeConnection(Request,Map)", Close.class),
        // The class has moved in Kafka 4.0.
        optional("kafka.network.RequestMetrics", "markErrorMeter(Errors,int)", MarkError.class),
        optional(
            "org.apache.kafka.network.metrics.RequestMetrics",
            "markErrorMeter(Errors,int)",
            MarkError.class),
        required(
            RequestAccessors.CONNECTION_QUOTAS, "inc(ListenerName,InetAddress,..)", Admit.class),
        required(
            RequestAccessors.CONNECTION_QUOTAS,
            "connectionSlotAvailable(ListenerName)",
            FindSlot.class),
        required(
            RequestAccessors.HELPER, "throttle(ClientQuotaManager,Request,int)", Throttle.class),
        required(
            KafkaAccessors.PARTITION,
            "appendRecordsToLeader(MemoryRecords,AppendOrigin,..)",
            Append.class));
  }

  static final class LoginStep {
    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit(@Advice.This Object authenticator, @Advice.Thrown Throwable failure) {
      KafkaHooks.onLoginStep(authenticator, failure);
    }
  }

  static final class LoginRefusal {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object context) {
      KafkaHooks.onLoginRefusal(context);
    }
  }

  static final class ScramCheck {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object server) {
      KafkaHooks.onScramCheck(server);
    }
  }

  static final class PlainCheck {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object handler, @Advice.Argument(0) String user) {
      KafkaHooks.onPlainCheck(handler, user);
    }
  }

  static final class Enqueue {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object channel, @Advice.Argument(0) Object request) {
      KafkaHooks.onEnqueue(channel, request);
    }
  }

  static final class MarkError {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object error) {
      KafkaHooks.onErrorMarked(error);
    }
  }

  static final class Respond {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object request, @Advice.Argument(1) Object response) {
      KafkaHooks.onResponse(request, response);
    }
  }

  static final class Close {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object request, @Advice.Argument(1) Map<?, ?> errors) {
      KafkaHooks.onClientClosed(request, errors);
    }
  }

  static final class Admit {
    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit(
        @Advice.Argument(0) Object listener,
        @Advice.Argument(1) InetAddress address,
        @Advice.Thrown Throwable failure) {
      KafkaHooks.onAdmission(listener, address, failure);
    }
  }

  static final class FindSlot {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object listener, @Advice.Return boolean isAvailable) {
      if (!isAvailable) {
        KafkaHooks.onListenerFull(listener);
      }
    }
  }

  static final class Throttle {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(
        @Advice.This Object helper,
        @Advice.Argument(0) Object quota,
        @Advice.Argument(1) Object request,
        @Advice.Argument(2) int millis) {
      if (millis > 0) {
        KafkaHooks.onThrottle(helper, quota, request, millis);
      }
    }
  }

  static final class Append {
    @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
    static void onExit(
        @Advice.This Object partition,
        @Advice.Argument(0) Object records,
        @Advice.Argument(1) Object origin,
        @Advice.Thrown Throwable failure) {
      KafkaHooks.onAppend(partition, records, origin, failure);
    }
  }
}
