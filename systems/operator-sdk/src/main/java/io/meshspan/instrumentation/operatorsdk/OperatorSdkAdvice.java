package io.meshspan.instrumentation.operatorsdk;

import net.bytebuddy.asm.Advice;

/** The code that is inlined into the SDK and its client. It only calls {@link OperatorSdkHooks}. */
final class OperatorSdkAdvice {
  private OperatorSdkAdvice() {}

  static final class DependentEvent {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(0) Object resource) {
      OperatorSdkHooks.dependentChanged(resource);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit() {
      OperatorSdkHooks.eventDelivered();
    }
  }

  static final class TimerEvent {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter() {
      OperatorSdkHooks.timerFired();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit() {
      OperatorSdkHooks.eventDelivered();
    }
  }

  static final class HandleEvent {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object processor, @Advice.Argument(0) Object event) {
      OperatorSdkHooks.eventReceived(processor, event);
    }
  }

  static final class Delete {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object processor, @Advice.Argument(0) Object id) {
      OperatorSdkHooks.deleted(processor, id);
    }
  }

  static final class Stop {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object processor) {
      OperatorSdkHooks.stopped(processor);
    }
  }

  static final class Submit {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.Argument(0) Object processor, @Advice.Argument(1) Object id) {
      OperatorSdkHooks.submitted(processor, id);
    }
  }

  static final class Reconcile {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.This Object dispatcher, @Advice.Argument(0) Object scope) {
      OperatorSdkHooks.reconciling(dispatcher, scope);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Return Object control, @Advice.Thrown Throwable thrown) {
      OperatorSdkHooks.reconciled(control, thrown);
    }
  }

  static final class HandleError {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static void onEnter(@Advice.Argument(3) Exception error) {
      OperatorSdkHooks.reconcilerThrew(error);
    }
  }

  static final class CreateStep {
    @Advice.OnMethodExit(suppress = Throwable.class)
    static void onExit(@Advice.This Object step) {
      OperatorSdkHooks.stepCreated(step);
    }
  }

  static final class RunStep {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static boolean onEnter(@Advice.This Object step) {
      return OperatorSdkHooks.stepStarted(step);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(@Advice.Enter boolean hasJoined) {
      if (hasJoined) {
        OperatorSdkHooks.stepEnded();
      }
    }
  }

  static final class Request {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter(@Advice.Argument(0) Object builder) {
      return OperatorSdkHooks.requesting(builder);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter Object request,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      OperatorSdkHooks.responded(request, result, thrown);
    }
  }

  static final class ListRequest {
    @Advice.OnMethodEnter(suppress = Throwable.class)
    static Object onEnter(@Advice.This Object operation) {
      return OperatorSdkHooks.listing(operation);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class, suppress = Throwable.class)
    static void onExit(
        @Advice.Enter Object request,
        @Advice.Return Object result,
        @Advice.Thrown Throwable thrown) {
      OperatorSdkHooks.responded(request, result, thrown);
    }
  }
}
