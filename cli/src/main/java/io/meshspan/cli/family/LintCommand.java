package io.meshspan.cli.family;

import static io.meshspan.cli.input.SpanInputs.count;

import io.meshspan.backend.family.LintReport;
import io.meshspan.backend.family.RecordingLint;
import io.meshspan.cli.common.Printable;
import io.meshspan.cli.common.UserErrorException;
import io.meshspan.cli.input.BackgroundRead;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code meshspan lint}: compares files of spans with the registry. */
@Command(
    name = "lint",
    header = "Checks spans against their families.",
    description =
        "Lists for each sender: missing attributes, wrong types and span kinds, unknown names and"
            + " values, and clocks that are off. Then checks the families' invariants, and whether"
            + " client calls are linearizable. Exits with 1 if there is a problem, or if no span is"
            + " of a known family. The web UI shows the senders' problems for received spans, under Ingest.",
    footer = {"  meshspan lint spans.jsonl", "  meshspan lint --families families spans.jsonl"})
public final class LintCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private FamiliesOption families;

  @Option(
      names = "--allow-undeclared",
      description =
          "Accepts spans, attributes and events that you have added with a family's prefix.")
  private boolean allowsUndeclared;

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "Files or folders of spans, in any format that \"meshspan import\" reads; - for standard input.")
  private List<Path> files;

  LintCommand() {}

  @Override
  public Integer call() {
    LintReport report;
    List<String> notes;
    boolean isComplete;
    try (BackgroundRead read = new BackgroundRead(files, spec.commandLine())) {
      RecordingLint lint = new RecordingLint(families.read(), allowsUndeclared, Instant.now());
      isComplete = read.into(it -> lint.add(it));
      report = lint.finish();
      notes = lint.notes().map(Printable::line).toList();
    } catch (OutOfMemoryError e) {
      throw new UserErrorException(
          "the spans do not fit the heap: check fewer files, or set JAVA_TOOL_OPTIONS=-Xmx4g");
    }
    PrintWriter out = spec.commandLine().getOut();
    print(report.problems(), out);
    notes.forEach(out::println);
    out.flush();
    if (report.spansChecked() == 0) {
      throw new UserErrorException(
          report.otherSpans() == 0
              ? "there are no spans to check"
              : "no span is of a known family; check their names, or add yours with --families");
    }
    out.printf(
        "%s%s in %s of known families.%s%n",
        report.isPartial() ? "More than " : "",
        report.problems().isEmpty() ? "No problems" : count(report.problems().size(), "problem"),
        count(report.spansChecked(), "span"),
        report.otherSpans() == 0
            ? ""
            : " Of " + count(report.otherSpans(), "other span") + ", only the times were checked.");
    out.flush();
    return report.problems().isEmpty() && isComplete ? 0 : 1;
  }

  private static void print(List<LintReport.Problem> problems, PrintWriter out) {
    String previous = "";
    for (LintReport.Problem each : problems) {
      String sender =
          each.service()
              + (each.node().isEmpty() || each.node().equals(each.service())
                  ? ""
                  : " (" + each.node() + ")");
      if (!sender.equals(previous)) {
        out.println(Printable.line(sender));
      }
      previous = sender;
      out.printf(
          "  %s%s%n",
          Printable.line((each.span().isEmpty() ? "" : each.span() + ": ") + each.message()),
          each.traceId().isEmpty()
              ? ""
              : " (" + count(each.spanCount(), "span") + ", trace " + each.traceId() + ")");
    }
  }
}
