package io.meshspan.backend.api.mcp;

import io.meshspan.backend.api.findings.IncidentTimeline;
import io.meshspan.backend.changes.Suggestion;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.incident.silence.Silences;
import io.meshspan.diagnosis.settings.SettingsSource;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.protocols.NodeRoles;
import io.meshspan.query.replication.BrokerRoles;
import io.meshspan.query.runtime.NodeDetails;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.node.MeshId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The tools {@code findings} and {@code nodes}. */
final class MeshTools {
  /** The rules learn their baselines from the minutes before a fault. */
  private static final long BASELINE = Duration.ofMinutes(3).toNanos();

  private static final int MAX_REPLAYED = 200_000;

  private final FindingSource live;
  private final Function<Incident, Optional<Suggestion>> suggestions;
  private final SettingsSource settings;
  private final Silences silences;
  private final Supplier<String> pageUrl;

  MeshTools(
      FindingSource live,
      Function<Incident, Optional<Suggestion>> suggestions,
      SettingsSource settings,
      Silences silences,
      Supplier<String> pageUrl) {
    this.live = live;
    this.suggestions = suggestions;
    this.settings = settings;
    this.silences = silences;
    this.pageUrl = pageUrl;
  }

  List<Tool> tools() {
    return List.of(
        new Tool(
            "findings",
            "Start here. What is or was wrong, where and since when: incidents with their cause, consequences, impact, earlier changes, and spans as evidence. Also says what was not watched. Then call changes, which explains an incident, and finds faults that no rule detects.",
            Tool.withRange(
                MeshArgument.PARAMETER,
                Tool.Parameter.optional(
                    "replay",
                    "boolean",
                    "Diagnoses the stored spans again. Needed for imported spans; slower.")),
            this::findings),
        new Tool(
            "nodes",
            "Who is who at the end of a time range: each node with its roles per protocol, such as Raft's leader, and when it was last seen.",
            Tool.withRange(MeshArgument.PARAMETER),
            this::nodes),
        new Tool(
            "node",
            "After changes, one node in depth: its roles, findings, starts and exits with their reasons, stuck threads with stacks, shortages, unusual counters, changed and differing settings, logged messages, resource usage, and all settings.",
            Tool.withRange(
                Tool.Parameter.required("name", "As findings or nodes give it, such as node-2."),
                MeshArgument.PARAMETER),
            this::node),
        new Tool(
            "timeline",
            "What came first in an incident, and what followed: findings, changes, evidence, starts and exits on all of its nodes. To find its cause, call changes first.",
            List.of(new Tool.Parameter("incident", "integer", true, "Its number, from findings.")),
            this::timeline));
  }

  private QueryService queries(ToolRequest call) {
    Set<MeshId> diagnosed = new HashSet<>(live.coverage().nodesByMesh().keySet());
    live.findings().forEach(each -> diagnosed.add(each.report().mesh()));
    return MeshArgument.queries(call, diagnosed);
  }

  private void findings(ToolRequest call, ToolResult answer) {
    QueryService queries = queries(call);
    FindingsText text = new FindingsText(call.range(), queries.mesh(), answer);
    if (call.arguments().path("replay").asBoolean()) {
      Replay replay = replay(queries, call.range().widenedBy(BASELINE), answer);
      List<Finding> findings = replay.run();
      text.write(
          findings,
          Set.of(),
          settings.current().rules(),
          replay.coverage(),
          id -> "",
          any -> Optional.empty());
      answer.note(
          "timeline and changes do not know the incident numbers of a replay. Call changes with start and end.");
    } else {
      List<Finding> findings = live.findings();
      text.write(
          findings,
          silences.silencedBy(findings).keySet(),
          settings.current().rules(),
          live.coverage(),
          id -> pageUrl.get() + "/incident/" + id,
          suggestions);
      answer.note(
          "Next, call changes: with an incident's number, or with the time of a problem that has no incident.");
    }
  }

  private Replay replay(QueryService queries, TimeRange range, ToolResult answer) {
    Replay replay = new Replay(settings.current());
    queries.scan(
        range,
        SpanPredicate.anything(),
        trace -> {
          trace.spans().stream()
              .filter(span -> range.contains(span.startEpochNanos()))
              .forEach(replay::add);
          return replay.size() < MAX_REPLAYED ? TraceVisitor.Next.CONTINUE : TraceVisitor.Next.STOP;
        });
    answer.cutIf(
        replay.size() >= MAX_REPLAYED,
        "only the newest "
            + MAX_REPLAYED
            + " spans were diagnosed. Give an earlier end, a shorter time or a mesh.");
    return replay;
  }

  private void timeline(ToolRequest call, ToolResult answer) {
    long id = call.arguments().path("incident").asLong();
    IncidentTimeline timeline =
        IncidentTimeline.of(id, live.findingsAndWithdrawn(), call.queries(), call.now());
    answer.line("Incident %d: %s", timeline.incident(), timeline.title());
    timeline
        .entries()
        .forEach(each -> answer.line("- %s %s", ToolResult.time(each.at()), each.text()));
    answer.cutIf(
        timeline.omitted() > 0,
        timeline.omitted() + " similar events. findings and node list them.");
    answer.noteQuotedText();
  }

  private void node(ToolRequest call, ToolResult answer) {
    String name = call.required("name").strip();
    NodeDetails details = NodeDetails.of(queries(call), call.range(), name);
    if (details.node().isEmpty()) {
      throw new NotFoundException(
          "No single node \""
              + name
              + "\" has spans in this time range. Give an earlier start"
              + (details.suggestions().isEmpty()
                  ? "."
                  : ", or one of: " + String.join(", ", details.suggestions())));
    }
    new NodeText(details.node().get(), answer).write(call.range(), live.findings());
  }

  private void nodes(ToolRequest call, ToolResult answer) {
    QueryService queries = queries(call);
    long end = call.range().endEpochNanos();
    NodeRoles.Result found = BrokerRoles.nodes(queries, call.range());
    answer.line("Nodes with recent spans at %s: %d", ToolResult.time(end), found.nodes().size());
    MeshArgument.nameSeveral(found.nodes().stream().map(NodeRoles::mesh).toList(), answer);
    for (NodeRoles node : found.nodes()) {
      answer.line(
          "- %s: %s; %s %s; families: %s",
          answer.value(node.name()),
          node.roles().isEmpty() ? "no known role" : String.join("; ", node.roles()),
          node.hasStopped() ? "announced its stop, last seen at" : "last seen at",
          ToolResult.time(node.lastSeenAt()),
          String.join(" ", node.families()));
    }
    answer.cutBefore(
        found.readFrom(),
        "not all spans",
        "were read, so nodes and roles may be missing. Give an earlier end, a shorter time or a mesh.");
    new FindingsText(new TimeRange(end, end), queries.mesh(), answer)
        .writeSentences(live.findings());
  }
}
