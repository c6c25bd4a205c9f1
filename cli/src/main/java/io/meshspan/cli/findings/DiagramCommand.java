package io.meshspan.cli.findings;

import io.meshspan.cli.common.UserErrorException;
import io.meshspan.diagram.Diagram;
import io.meshspan.diagram.DiagramFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code meshspan diagram}: prints a message diagram of a backend, or of files. */
@Command(
    name = "diagram",
    header = "Shows the messages between nodes, in causal order.",
    description = {
      "Lists the messages, actions and state changes of each node, across traces. For an incident"
          + " of an invariant, it selects the rows that led to the conflict, and marks it. By"
          + " default, it covers the last minute of a running backend, or all of the files."
    },
    footer = {
      "  meshspan diagram --incident 12",
      "  meshspan diagram --incident 12 --html incident.html",
      "  meshspan diagram --since 30s --family raft --mermaid",
      "  meshspan diagram --filter '{ span.raft.term = 7 }' yesterday.jsonl"
    })
public final class DiagramCommand implements Callable<Integer> {
  /** A few pages of a terminal. */
  private static final int TEXT_ROWS = 200;

  @Spec private CommandSpec spec;
  @Mixin private ReportSource source;

  @Option(
      names = "--family",
      paramLabel = "NAME",
      description =
          "Only this family, such as raft. For files, history shows the calls that are not linearizable, if there are any.")
  private Optional<String> family = Optional.empty();

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description = "Only this group, such as a Raft group's ID or a CRDT's key.")
  private Optional<String> group = Optional.empty();

  @Option(names = "--filter", paramLabel = "TRACEQL", description = "Only the spans that match.")
  private Optional<String> filter = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Rows, up to 5000 (default: 80 for an incident, 5000 with --html, else 200).")
  private Optional<Integer> limit = Optional.empty();

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "Writes one HTML file that needs no network.")
  private Path html;

  @Option(
      names = "--mermaid",
      description = "Prints a Mermaid sequence diagram, for an issue or a design document.")
  private boolean isMermaid;

  DiagramCommand() {}

  @Override
  public Integer call() throws IOException {
    source.check();
    source.require(html == null || !isMermaid, "--html and --mermaid are two formats; choose one");
    source.require(
        source.incident().isEmpty() || (family.isEmpty() && group.isEmpty() && filter.isEmpty()),
        "an incident selects its own rows; leave out --family, --group and --filter");
    int rows =
        limit.orElse(
            source.incident().isPresent()
                ? Diagram.SHORT
                : html == null ? TEXT_ROWS : Diagram.LONG);
    source.require(
        rows >= 1 && rows <= Diagram.LONG,
        "--limit: must be from 1 to " + Diagram.LONG + ", not " + rows);

    DiagramFormat format =
        html != null ? DiagramFormat.HTML : isMermaid ? DiagramFormat.MERMAID : DiagramFormat.TEXT;
    String text =
        source.read(
            "diagram",
            Map.of(
                "format",
                Optional.of(format.name().toLowerCase(Locale.ROOT)),
                "limit",
                Optional.of(rows),
                "family",
                family,
                "group",
                group,
                "q",
                filter),
            (spans, scope) -> spans.diagram(scope, family, group, filter, rows, format));
    if (html == null) {
      source.print(text);
    } else {
      try {
        Files.writeString(html, text);
      } catch (IOException e) {
        throw new UserErrorException("cannot write " + html + ": " + e, e);
      }
      spec.commandLine().getOut().println("Written to " + html + ".");
    }
    return source.exitCode();
  }
}
