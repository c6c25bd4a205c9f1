package io.meshspan.mesh.ebpf;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;

/**
 * Publishes the current span of each thread to the kernel. Errors are ignored, as the application's
 * spans do not depend on it.
 */
final class KernelContextStorage implements ContextStorage {
  private final ContextStorage delegate;
  private final RunningSpans spans;

  KernelContextStorage(ContextStorage delegate, RunningSpans spans) {
    this.delegate = delegate;
    this.spans = spans;
  }

  @Override
  public Scope attach(Context context) {
    if (context == null || context == delegate.current()) {
      return delegate.attach(context);
    }
    Scope scope = delegate.attach(context);
    publish(context);
    return () -> {
      try {
        spans.detaching(Span.fromContext(context));
      } catch (RuntimeException | LinkageError e) {
        // see above
      }
      scope.close();
      publish(delegate.current());
    };
  }

  private void publish(Context context) {
    try {
      spans.attached(context == null ? Span.getInvalid() : Span.fromContext(context));
    } catch (RuntimeException | LinkageError e) {
      // see above
    }
  }

  @Override
  public Context current() {
    return delegate.current();
  }

  @Override
  public Context root() {
    return delegate.root();
  }
}
