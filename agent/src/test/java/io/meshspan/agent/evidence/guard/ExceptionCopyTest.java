package io.meshspan.agent.evidence.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class ExceptionCopyTest {
  @Test
  void anExceptionCanBeCollectedUntilItsMethodIsAboutToBeCalled() {
    AtomicReference<Throwable> ofApplication = new AtomicReference<>(new Rejected());
    WeakReference<Throwable> weak = new WeakReference<>(ofApplication.get());
    AtomicReference<String> state = new AtomicReference<>();
    ThreadUsage collecting =
        new ThreadUsage() {
          @Override
          public long cpuNanos() {
            ofApplication.set(null);
            System.gc();
            state.compareAndSet(null, weak.get() == null ? "collected" : "held");
            return 0;
          }
        };
    GuardedCalls calls = new GuardedCalls(new CallBudget(collecting, line -> {}));

    ExceptionCopy copy = new ExceptionCopy(ofApplication.get(), calls).complete();

    assertThat(state).doesNotHaveValue("held");
    assertThat(copy.causes().get(0).message()).isEmpty();
  }

  private static final class Rejected extends RuntimeException {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      return "The upload is too large";
    }
  }
}
