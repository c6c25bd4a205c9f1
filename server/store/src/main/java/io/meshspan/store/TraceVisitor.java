package io.meshspan.store;

import io.meshspan.store.model.Trace;
import java.util.function.BooleanSupplier;

/** Receives the traces of a scan, on the thread that queries the store. */
public interface TraceVisitor {
  /** Whether a scan continues. */
  enum Next {
    CONTINUE,
    STOP
  }

  Next visit(Trace trace);

  /** Called periodically, even while no trace matches, so that the visitor can stop the scan. */
  default Next onIdle() {
    return Next.CONTINUE;
  }

  /** Wraps a visitor so that the scan stops once {@code shouldContinue} returns false. */
  static TraceVisitor asLongAs(BooleanSupplier shouldContinue, TraceVisitor visitor) {
    return new TraceVisitor() {
      @Override
      public Next visit(Trace trace) {
        return visitor.visit(trace);
      }

      @Override
      public Next onIdle() {
        return shouldContinue.getAsBoolean() ? visitor.onIdle() : Next.STOP;
      }
    };
  }
}
