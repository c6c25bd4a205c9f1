package io.meshspan.cli.input;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.meshspan.backend.file.FileReport;
import io.meshspan.backend.file.FileReport.Kind;
import io.meshspan.backend.file.FileReport.Problem;
import io.meshspan.backend.file.SpanFileSet;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.common.UserErrorException;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the files and folders that a command names, and prints their problems. */
public final class SpanInputs {
  public static final Path STANDARD_INPUT = Path.of("-");

  private static final String PARQUET_MAGIC = "PAR1";

  /** In a folder, an unreadable file with such a name is an error, not a stray file. */
  private static final Pattern SPAN_FILE_NAME =
      Pattern.compile("(?i)\\.(jsonl?|ndjson|pb|binpb|thrift)(\\.(\\d+|gz|zst|xz|bz2|zip))*$");

  private final Consumer<String> notices;
  private final Map<String, Long> otherSignals = new LinkedHashMap<>();
  private boolean isComplete = true;

  public SpanInputs(Consumer<String> notices) {
    this.notices = notice -> notices.accept(Printable.line(notice));
  }

  /**
   * Reads all paths, also after a damaged file.
   *
   * @throws UserErrorException before reading anything, if a path does not exist
   */
  public void read(List<Path> paths, SpanFileSet into) {
    for (Path path : paths) {
      if (!path.equals(STANDARD_INPUT) && (path.toString().isEmpty() || !Files.isReadable(path))) {
        throw new UserErrorException(
            Printable.line(
                "cannot read "
                    + path
                    + ": specify a readable file or folder, or - for standard input"));
      }
    }
    for (Path path : paths) {
      if (!path.equals(STANDARD_INPUT) && Files.isDirectory(path)) {
        readFolder(path, into);
      } else {
        var unused = readFile(path, false, into);
      }
    }
    into.finish();
  }

  private void readFolder(Path folder, SpanFileSet into) {
    boolean hasSpans = false;
    for (Path file : FolderListing.of(folder, notices)) {
      hasSpans |= readFile(file, true, into);
    }
    if (!hasSpans) {
      fail("the folder " + folder + " has no spans; check its path, and the export that wrote it");
    }
  }

  /** Returns whether the file has spans. */
  private boolean readFile(Path file, boolean isInFolder, SpanFileSet into) {
    boolean isPiped = file.equals(STANDARD_INPUT);
    String name = isPiped ? "standard input" : file.toString();
    try (PushbackInputStream in =
        new PushbackInputStream(
            isPiped ? System.in : Files.newInputStream(file), PARQUET_MAGIC.length())) {
      if (!isInFolder && isParquet(in)) {
        fail(
            name
                + " is Parquet, which cannot be imported or diagnosed: export the spans again as JSON ("
                + ProgramName.commandLine("export --format otlp-json")
                + "), or query the file with a tool such as DuckDB");
        return false;
      }
      FileReport report = into.read(name, in);
      boolean isDamaged = report.error().isPresent() && SPAN_FILE_NAME.matcher(name).find();
      if (isInFolder && !report.hasSpans() && !isDamaged) {
        notices.accept("skipped " + name + ": it has no spans in a known format");
      } else {
        printFile(name, report);
      }
      return report.hasSpans();
    } catch (IOException e) {
      fail(
          "cannot read "
              + name
              + ": "
              + (e instanceof AccessDeniedException ? "check its permissions" : e.getMessage()));
      return false;
    }
  }

  private static boolean isParquet(PushbackInputStream in) throws IOException {
    byte[] start = in.readNBytes(PARQUET_MAGIC.length());
    in.unread(start);
    return new String(start, US_ASCII).equals(PARQUET_MAGIC);
  }

  private void printFile(String name, FileReport report) {
    printProblems(name + ", ", report);
    String rest = report.hasSpans() ? " (the rest was not read)" : "";
    report.error().ifPresent(error -> fail(name + ": " + error + rest));
    if (!report.hasSpans() && report.isComplete()) {
      notices.accept(name + " has no spans; check the export or query that wrote it");
    }
    report
        .problems(Kind.OTHER_SIGNAL)
        .forEach(each -> otherSignals.merge(each.text(), each.count(), Long::sum));
  }

  /** Prints problems that were found after reading, whose places name their file. */
  public void print(FileReport report) {
    printProblems("", report);
  }

  private void printProblems(String file, FileReport report) {
    for (Problem each : report.problems(Kind.WARNING)) {
      printProblem(count(each.count(), "warning"), file, each);
    }
    for (Problem each : report.problems(Kind.UNKNOWN)) {
      printProblem(count(each.count(), "value") + " skipped", file, each);
    }
    for (Problem each : report.problems(Kind.REJECTED)) {
      printProblem(count(each.count(), "span") + " rejected", file, each);
    }
    isComplete &= report.isComplete();
  }

  private void printProblem(String summary, String file, Problem problem) {
    String place = (problem.count() > 1 ? "first at " : "") + problem.place();
    notices.accept(summary + ": " + problem.text() + " (" + file + place + ")");
  }

  private void fail(String message) {
    isComplete = false;
    notices.accept(message);
  }

  /** Returns false if a span was lost, a file was damaged, or a folder had no spans. */
  public boolean isComplete() {
    return isComplete;
  }

  /** The number of skipped documents with "metrics", "logs" or "profiles". */
  public Map<String, Long> otherSignals() {
    return otherSignals;
  }

  /** Returns "1 span" or "2 spans". */
  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
