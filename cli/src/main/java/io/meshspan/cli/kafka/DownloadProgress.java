package io.meshspan.cli.kafka;

import io.meshspan.cli.maven.ArtifactCache;
import io.meshspan.cli.maven.RemoteRepository;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints a line when a download starts, and one for each fifth of it. */
final class DownloadProgress implements ArtifactCache.Progress {
  private static final int STEP_PERCENT = 20;

  private final String subject;
  private final PrintWriter out;
  private long printedPercent;

  DownloadProgress(String subject, PrintWriter out) {
    this.subject = subject;
    this.out = out;
  }

  @Override
  public void started(RemoteRepository repository, long totalBytes) {
    out.printf(
        Locale.ROOT, "Downloading %s (%.1f MB) from %s%n", subject, totalBytes / 1e6, repository);
    out.flush();
  }

  @Override
  public void advanced(long bytes, long totalBytes) {
    long percent = 100 * bytes / totalBytes / STEP_PERCENT * STEP_PERCENT;
    if (percent > printedPercent) {
      printedPercent = percent;
      out.printf(Locale.ROOT, "  %3d %%%n", percent);
      out.flush();
    }
  }
}
