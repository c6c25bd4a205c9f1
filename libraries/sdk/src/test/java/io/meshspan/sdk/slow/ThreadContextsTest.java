package io.meshspan.sdk.slow;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ThreadContextsTest {
  private static final ContextKey<Integer> KEY = ContextKey.named("number");

  /** Also for scopes that are closed twice, out of order or never. */
  @Test
  void itBehavesLikeTheStorageThatItReplaces() throws Exception {
    for (int seed = 0; seed < 100; seed++) {
      assertThat(history(over(ContextStorage.defaultStorage()), seed))
          .as("seed %d", seed)
          .isEqualTo(history(ContextStorage.defaultStorage(), seed));
    }
  }

  @Test
  void aWrapperIsMirroredOnlyIfItUsesTheDefaultStorage() {
    Context context = Context.root().with(Span.getInvalid());
    ThreadContexts adding =
        over(new Wrapper(each -> ContextStorage.defaultStorage().attach(each.with(KEY, 1))));
    ThreadContexts replacing = over(new Wrapper(each -> Scope.noop()));

    adding.attach(context).close();
    replacing.attach(context).close();

    assertThat(adding.isThreadLocal()).isTrue();
    assertThat(adding.slots()).hasSize(1);
    assertThat(replacing.isThreadLocal()).isFalse();
  }

  private record Wrapper(Function<Context, Scope> onAttach) implements ContextStorage {
    @Override
    public Scope attach(Context context) {
      return onAttach.apply(context);
    }

    @Override
    public Context current() {
      return ContextStorage.defaultStorage().current();
    }
  }

  private static ThreadContexts over(ContextStorage storage) {
    return new ThreadContexts(storage, ThreadContexts.MAX_THREADS, System::nanoTime);
  }

  @SuppressWarnings("MustBeClosedChecker") // some leak on purpose, on a thread of their own
  private static List<Integer> history(ContextStorage storage, int seed) throws Exception {
    FutureTask<List<Integer>> task =
        new FutureTask<>(
            () -> {
              Random random = new Random(seed);
              List<Context> contexts =
                  Arrays.asList(
                      null,
                      Context.root(),
                      Context.root().with(KEY, 1),
                      Context.root().with(KEY, 2));
              List<Scope> scopes = new ArrayList<>();
              List<Integer> current = new ArrayList<>();
              for (int step = 0; step < 40; step++) {
                if (scopes.isEmpty() || random.nextInt(3) == 0) {
                  scopes.add(storage.attach(contexts.get(random.nextInt(contexts.size()))));
                } else {
                  scopes.get(random.nextInt(scopes.size())).close();
                }
                current.add(contexts.indexOf(storage.current()));
              }
              return current;
            });
    new Thread(task).start();
    return task.get();
  }
}
