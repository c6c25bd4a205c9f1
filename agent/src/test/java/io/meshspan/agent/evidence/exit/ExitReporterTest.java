package io.meshspan.agent.evidence.exit;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.LoggedError;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.guard.Guards;
import io.meshspan.agent.evidence.text.KnownNames;
import io.meshspan.agent.evidence.text.PhraseFilter;
import io.meshspan.api.runtime.ExitReason;
import io.opentelemetry.api.common.Attributes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ExitReporterTest implements ExitHost {
  private final CompletableFuture<Attributes> sent = new CompletableFuture<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean isUnreachable;

  @Test
  void aBlockedFilterLeavesTheTypeAndTheJvmsText() throws Exception {
    TextFilter filter = new PhraseFilter(new KnownNames(() -> ""), Guards.files());
    Throwable thrown = new IllegalStateException(new IOException("alice (Too many open files)"));
    LoggedError error = new LoggedError(0, false, 1, "alice", Guards.copy(thrown), List.of(), null);

    synchronized (filter) {
      new ExitReporter(this, filter, null, true)
          .start(new ProcessEnd(System.nanoTime(), ExitReason.EXIT, 1, List.of(), error));

      assertThat(sent.get(1, TimeUnit.MINUTES).toString())
          .contains("java.io.IOException", "Too many open files")
          .doesNotContain("alice");
    }
  }

  @Test
  void anUnreachableBackendEndsTheWaitAlthoughTheFilterIsBusy() throws Exception {
    TextFilter filter = new PhraseFilter(new KnownNames(() -> ""), Guards.files());
    LoggedError error = new LoggedError(0, false, 1, "It fails", null, List.of(), null);
    long never = System.nanoTime() + TimeUnit.DAYS.toNanos(1); // the limits count from the exit
    isUnreachable = true;

    synchronized (filter) {
      new ExitReporter(this, filter, null, true)
          .start(new ProcessEnd(never, ExitReason.EXIT, 1, List.of(), error));

      assertThat(ended.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Override
  public void endExit(ProcessEnd end) {
    ended.countDown();
  }

  @Override
  public String setting(String property) {
    return "";
  }

  @Override
  public boolean isNode() {
    return false;
  }

  @Override
  public Optional<Consumer<Attributes>> directSender(ProcessEnd end) throws IOException {
    if (isUnreachable) {
      throw new IOException("Connection refused");
    }
    return Optional.of(sent::complete);
  }
}
