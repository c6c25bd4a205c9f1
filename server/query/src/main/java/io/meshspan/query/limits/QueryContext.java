package io.meshspan.query.limits;

import io.meshspan.store.ServiceCallObserver;
import io.meshspan.store.SpanCountObserver;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/**
 * The state of one client's queries, confined to one thread. It cancels them when the client
 * disconnects, and holds one reentrant memory permit.
 */
public final class QueryContext {
  private static final int STEPS_BETWEEN_CHECKS = 0xFFF;

  private final Cancellation client;
  private final StoreWarnings warnings;
  private final MemoryLimiter limiter;
  private int depth;
  private int steps;

  public QueryContext(Cancellation client, StoreWarnings warnings, MemoryLimiter limiter) {
    this.client = client;
    this.warnings = warnings;
    this.limiter = limiter;
  }

  public StoreWarnings warnings() {
    return warnings;
  }

  /** Acquires the memory permit. Each call needs a {@link #leave}. */
  public void enter() {
    if (depth == 0) {
      limiter.enter(client);
    }
    depth++;
  }

  public void runWithPermit(Runnable step) {
    enter();
    try {
      step.run();
    } finally {
      leave();
    }
  }

  /** Acquires the permit if that is possible without waiting. */
  public boolean tryEnter() {
    if (depth == 0 && !limiter.tryEnter()) {
      return false;
    }
    depth++;
    return true;
  }

  public <T> Optional<T> readSmall(Supplier<Optional<T>> reading) {
    return limiter.readSmall(client, reading);
  }

  public void leave() {
    depth--;
    if (depth == 0) {
      limiter.leave();
    }
  }

  /**
   * Called between the steps of a query.
   *
   * @throws CancellationException when the client has disconnected
   */
  public void checkClient() {
    if (!client.isActive()) {
      throw new CancellationException("the client no longer waits for the response");
    }
  }

  public TraceVisitor checkingTraces(TraceVisitor visitor) {
    return TraceVisitor.asLongAs(
        () -> isActive() && visitor.onIdle() == Next.CONTINUE,
        trace -> {
          checkClient();
          return visitor.visit(trace);
        });
  }

  /** Checks the client only periodically, because a span is a small step. */
  public SpanObserver checkingSpans(SpanObserver observer) {
    return SpanObserver.asLongAs(
        () -> isActive() && observer.onIdle() == Next.CONTINUE,
        span -> {
          countStep();
          return observer.accept(span);
        });
  }

  public SpanCountObserver checkingCounts(SpanCountObserver observer) {
    return (epochNanos, spans) -> {
      if (spans == 1) {
        countStep();
      } else {
        checkClient();
      }
      return observer.accept(epochNanos, spans);
    };
  }

  private boolean isActive() {
    checkClient();
    return true;
  }

  public ServiceCallObserver checkingCalls(ServiceCallObserver observer) {
    return new ServiceCallObserver() {
      @Override
      public Next accept(String caller, String callee, long calls) {
        countStep();
        return observer.accept(caller, callee, calls);
      }

      @Override
      public String nameOf(Resource resource) {
        return observer.nameOf(resource);
      }
    };
  }

  private void countStep() {
    steps++;
    if ((steps & STEPS_BETWEEN_CHECKS) == 0) {
      checkClient();
    }
  }
}
