package io.meshspan.backend.api.mcp;

import io.meshspan.backend.changes.ChangeReports;
import io.meshspan.backend.diagram.DiagramQuery;
import io.meshspan.backend.diagram.Diagrams;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.diagram.Diagram;
import io.meshspan.diagram.DiagramFormat;
import io.meshspan.query.traceql.TraceQl;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The tool {@code diagram}. */
record DiagramTool(FindingSource live, SettingsSource settings) {
  List<Tool> tools() {
    return List.of(
        new Tool(
            "diagram",
            "The messages, actions and state changes of each node, across traces and in causal"
                + " order. For an election, or the messages that led to a violated invariant.",
            Tool.withRange(
                Tool.Parameter.optional(
                    "incident",
                    "integer",
                    "Its number, from findings. Replaces the time and filters."),
                Tool.Parameter.optional(
                    "family", "string", "Such as raft. Default: all protocols."),
                Tool.Parameter.optional("group", "string", "A Raft group's ID, or a CRDT's key."),
                Tool.Parameter.optional("query", "string", "TraceQL that selects the spans."),
                Tool.Parameter.optional("limit", "integer", "Rows. Default: 80."),
                MeshArgument.PARAMETER),
            this::answer));
  }

  private void answer(ToolRequest call, ToolResult answer) {
    Diagrams diagrams =
        new Diagrams(
            ChangeReports.of(
                call.queries(),
                live,
                settings,
                ChronoUnit.NANOS.between(Instant.EPOCH, call.now())));
    int rows = call.number("limit", Diagram.SHORT, Diagram.LONG);
    Diagram diagram =
        call.arguments().hasNonNull("incident")
            ? diagrams.ofIncident(call.arguments().path("incident").asLong(), rows)
            : diagrams.ofRange(
                new DiagramQuery(
                    call.range(),
                    MeshArgument.queries(call).mesh(),
                    call.text("family"),
                    call.text("group"),
                    call.text("query").map(TraceQl::parse)),
                rows);
    DiagramFormat.TEXT
        .write(diagram, ZoneOffset.UTC)
        .lines()
        .forEach(line -> answer.line("%s", line));
    answer.noteQuotedText();
  }
}
