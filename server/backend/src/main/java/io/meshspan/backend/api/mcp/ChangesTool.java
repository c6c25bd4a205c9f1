package io.meshspan.backend.api.mcp;

import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.query.changes.ChangeReport;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The tool {@code changes}. */
record ChangesTool(FindingSource live, SettingsSource settings) {
  List<Tool> tools() {
    return List.of(
        new Tool(
            "changes",
            "The fastest way to a root cause. Everything that differs from the time before, or between peers, the likeliest origin first: exits, releases, leaders, log messages, blocked threads, resources, counters, failures, latencies and rates. Needs no incident.",
            Tool.withRange(
                Tool.Parameter.optional(
                    "incident",
                    "integer",
                    "Its number, from findings. Replaces start, end and mesh."),
                Tool.Parameter.optional("service", "string", "Only this service. Default: all."),
                MeshArgument.PARAMETER),
            this::answer));
  }

  private void answer(ToolRequest call, ToolResult answer) {
    ChangeReports reports =
        ChangeReports.of(
            call.queries(), live, settings, ChronoUnit.NANOS.between(Instant.EPOCH, call.now()));
    Optional<String> service = call.text("service").map(String::strip);
    boolean isOfIncident = call.arguments().hasNonNull("incident");
    long number = call.arguments().path("incident").asLong();
    ChangeReport report =
        (isOfIncident
                ? reports.ofIncident(number, service)
                : reports.ofRange(call.range(), MeshArgument.queries(call).mesh(), service))
            .report();
    String text = (isOfIncident ? reports.noteOn(number) : "") + report.text(ZoneOffset.UTC);
    text.lines().forEach(line -> answer.line("%s", line));
    List<String> traces =
        report.changes().stream()
            .flatMap(each -> each.trace().map(id -> each.number() + " " + id.hex()).stream())
            .toList();
    if (!traces.isEmpty()) {
      answer.line("Example traces, by line: %s", String.join(", ", traces));
    }
    answer.noteQuotedText();
  }
}
