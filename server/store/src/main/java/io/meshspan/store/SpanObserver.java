package io.meshspan.store;

import io.meshspan.store.TraceVisitor.Next;
import java.util.function.BooleanSupplier;

/** Receives the spans of a scan, on the thread that queries the store. */
@FunctionalInterface
public interface SpanObserver {
  Next accept(SpanCursor span);

  /** Called periodically, even while no span matches, so that the observer can stop the scan. */
  default Next onIdle() {
    return Next.CONTINUE;
  }

  /** Wraps an observer so that the scan stops once {@code shouldContinue} returns false. */
  static SpanObserver asLongAs(BooleanSupplier shouldContinue, SpanObserver observer) {
    return new SpanObserver() {
      @Override
      public Next accept(SpanCursor span) {
        return observer.accept(span);
      }

      @Override
      public Next onIdle() {
        return shouldContinue.getAsBoolean() ? observer.onIdle() : Next.STOP;
      }
    };
  }
}
