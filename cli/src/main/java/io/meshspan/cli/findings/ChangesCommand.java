package io.meshspan.cli.findings;

import io.meshspan.cli.common.Printable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code meshspan changes}: prints a change report of a backend, or of files. */
@Command(
    name = "changes",
    header = "Lists what has changed, to find a root cause.",
    description = {
      "Compares an incident or a time range with the time before it, and each node with its peers."
          + " It finds exits, releases, leaders, log messages, blocked threads, resources,"
          + " counters, failures, latencies and rates, and prints up to five lines, the likeliest"
          + " origin first. By default, it covers the last 15 minutes of a running backend, or all"
          + " of the files."
    },
    footer = {
      "  meshspan changes --incident 12",
      "  meshspan changes --incident 12 --all      every line",
      "  meshspan changes --since 02:00 --until 02:20 --service orders",
      "  meshspan changes --incident 12 --prompt   to paste into an assistant",
      "  meshspan changes --since 2030-01-31T02:10Z yesterday.jsonl"
    })
public final class ChangesCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private ReportSource source;

  @Option(names = "--service", paramLabel = "NAME", description = "Only this service.")
  private String service;

  @Option(names = "--all", description = "Prints every line, not only the summary.")
  private boolean isAll;

  @Option(names = "--json", description = "Prints JSON, with a chart and an example for each line.")
  private boolean isJson;

  @Option(
      names = "--prompt",
      description = "Prints the report with instructions for a language model.")
  private boolean isPrompt;

  ChangesCommand() {}

  @Override
  public Integer call() throws IOException {
    source.require(!(isJson && isPrompt), "--json and --prompt are two formats; choose one");
    source.check();
    String format = isJson ? "json" : isPrompt ? "prompt" : isAll ? "text" : "summary";
    Optional<String> only = Optional.ofNullable(service);
    String text =
        source.read(
            "changes",
            Map.of("format", Optional.of(format), "service", only),
            (spans, scope) -> spans.changes(scope, only, format));
    if (isJson) {
      spec.commandLine().getOut().println(Printable.json(text));
    } else {
      source.print(text);
    }
    return source.exitCode();
  }
}
