package io.meshspan.instrumentation.common.server;

import io.meshspan.api.mesh.DiskStatusSpan;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reports {@code mesh.disk_status} for each directory in which a server stores data. A directory
 * that has failed stays so until the server restarts. Thread-safe.
 */
public final class DataDirectories {
  private final SpanReporter reporter;
  private final Set<File> directories = ConcurrentHashMap.newKeySet();
  private final Map<File, String> errors = new ConcurrentHashMap<>();
  private final AtomicBoolean hasNewError = new AtomicBoolean();
  private final Interval interval = new Interval(5 * SpanReporter.SECOND);

  public DataDirectories(SpanReporter reporter) {
    this.reporter = reporter;
    reporter.everyRound(this::report);
  }

  /** Idempotent. */
  public void watch(File directory) {
    directories.add(directory.getAbsoluteFile());
  }

  /** Records that the server gives up a directory. The first error counts. */
  public void failed(File directory, IOException failure) {
    boolean isPlain = failure.getClass() == IOException.class && failure.getMessage() != null;
    failed(directory, isPlain ? failure.getMessage() : failure.toString());
  }

  /** Records a failure whose error is unknown, as after an attach. */
  public void failedEarlier(File directory) {
    failed(directory, "its log has the error");
  }

  private void failed(File directory, String error) {
    boolean isNew = errors.putIfAbsent(directory.getAbsoluteFile(), error) == null;
    watch(directory);
    if (isNew) {
      hasNewError.set(true);
      reporter.hurry();
    }
  }

  private void report(NodeSpans spans) {
    boolean isUrgent = hasNewError.getAndSet(false);
    if (!interval.isDue(spans.now()) && !isUrgent) {
      return;
    }
    for (File directory : directories) {
      DiskStatusSpan span = spans.mesh(spans.now()).diskStatus(directory.getPath());
      String error = errors.get(directory);
      if (error != null) {
        span.diskError(error); // a broken disk may not answer a question about its size
      } else if (directory.getTotalSpace() > 0) {
        span.diskSize(directory.getTotalSpace()).diskFree(directory.getUsableSpace());
      }
      spans.end(span, spans.now());
    }
  }
}
