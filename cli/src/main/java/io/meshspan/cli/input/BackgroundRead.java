package io.meshspan.cli.input;

import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.SpanFileSet;
import io.meshspan.cli.common.StatusLine;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Reads files of spans on another thread, while a command loads its families and rules. A terminal
 * shows the progress until this is closed, so close it before printing the result.
 */
public final class BackgroundRead implements AutoCloseable {
  private final CompletableFuture<SpanFileSet.Target> target = new CompletableFuture<>();
  private final CompletableFuture<Void> reading;
  private final PrintWriter err;
  private final StatusLine status;
  private final SpanInputs inputs;
  private final SpanFileSet spans;
  private boolean isClosed; // guarded by this

  /** Begins to read. */
  public BackgroundRead(List<Path> files, CommandLine command) {
    err = command.getErr();
    status = StatusLine.to(command.getOut());
    inputs = new SpanInputs(notice -> target.thenRun(() -> print(notice)).join());
    FileReport report = new FileReport();
    spans = SpanFileSet.of(span -> target.join().add(span), report);
    reading =
        CompletableFuture.runAsync(
            () -> {
              inputs.read(files, spans);
              inputs.print(report);
            },
            task -> {
              Thread thread = new Thread(task, "meshspan-read");
              thread.setDaemon(true);
              thread.start();
            });
    if (status.isTerminal()) {
      showProgressAt(1);
    }
  }

  /**
   * Passes all spans to the target, one at a time.
   *
   * @return false if a span was lost, a file was damaged, or a folder had no spans
   */
  public boolean into(SpanFileSet.Target consumer) {
    target.complete(consumer);
    try {
      reading.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    return inputs.isComplete();
  }

  private synchronized void print(String notice) {
    status.clear();
    err.println("meshspan: " + notice);
    err.flush();
  }

  private void showProgressAt(int second) {
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> showProgress(second));
  }

  private synchronized void showProgress(int second) {
    if (!isClosed) {
      String step = reading.isDone() ? "Analyzing" : "Reading:";
      status.update(String.format(Locale.ROOT, "%s %,d spans (%d s)", step, spans.count(), second));
      showProgressAt(second + 1);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    target.cancel(false);
    status.clear();
  }
}
