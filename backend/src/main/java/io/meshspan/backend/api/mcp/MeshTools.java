package io.meshspan.backend.api.mcp;

import io.meshspan.backend.query.names.ConventionRegistry;
import io.meshspan.backend.query.protocols.NodeRoles;
import io.meshspan.diagnosis.Replay;
import io.meshspan.diagnosis.finding.Change;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.Report;
import io.meshspan.diagnosis.settings.DiagnosisSettings;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The tools about the whole mesh: what is wrong, and who is who. */
final class MeshTools {
  /** Rules learn what is usual from the minutes before a fault. */
  private static final long BASELINE = Duration.ofMinutes(3).toNanos();

  private static final int MAX_REPLAYED = 200_000;

  private final Supplier<List<Finding>> live;

  MeshTools(Supplier<List<Finding>> live) {
    this.live = live;
  }

  List<Tool> tools() {
    return List.of(
        new Tool(
            "findings",
            "Start here. What is or was wrong, where and since when: incidents with their cause, consequences, earlier changes, and traces as evidence.",
            Tool.withRange(
                Tool.Parameter.optional(
                    "replay",
                    "boolean",
                    "Diagnoses the stored spans again. Needed for imported spans; slower.")),
            this::findings),
        new Tool(
            "nodes",
            "Who is who at the end of a time range: each node with its roles per protocol, such as Raft's leader, and when it was last heard.",
            Tool.withRange(),
            this::nodes));
  }

  private void findings(Call call, Answer answer) {
    TimeRange range = call.range();
    List<Finding> all =
        call.text("replay").filter("true"::equals).isPresent() ? replay(call, answer) : live.get();
    Map<Long, List<Finding>> incidents =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    Finding::incident,
                    () -> new TreeMap<>(Comparator.reverseOrder()),
                    Collectors.toList()));
    incidents
        .values()
        .removeIf(incident -> incident.stream().noneMatch(each -> overlaps(each, range)));
    answer.line(
        "Incidents from %s to %s, newest first: %d",
        Answer.time(range.startEpochNanos()), Answer.time(range.endEpochNanos()), incidents.size());
    FindingKinds kinds = FindingKinds.of(ConventionRegistry.read());
    for (List<Finding> incident : incidents.values()) {
      incident.stream()
          .sorted(Comparator.comparing(each -> each.cause().isPresent()))
          .forEach(each -> describe(each, kinds, answer));
    }
  }

  private static boolean overlaps(Finding finding, TimeRange range) {
    return finding.report().since() <= range.endEpochNanos()
        && finding.until().orElse(Long.MAX_VALUE) >= range.startEpochNanos();
  }

  private static List<Finding> replay(Call call, Answer answer) {
    TimeRange range = call.range().widenedBy(BASELINE);
    Replay replay = new Replay(DiagnosisSettings.DEFAULTS);
    call.queries()
        .scan(
            range,
            SpanPredicate.anything(),
            trace -> {
              trace.spans().stream()
                  .filter(span -> range.contains(span.startEpochNanos()))
                  .forEach(replay::add);
              return replay.size() < MAX_REPLAYED
                  ? TraceVisitor.Next.GO_ON
                  : TraceVisitor.Next.STOP;
            });
    answer.cutIf(
        replay.size() >= MAX_REPLAYED,
        "only the newest " + MAX_REPLAYED + " spans were diagnosed. Ask for a shorter time.");
    return replay.run();
  }

  private static void describe(Finding finding, FindingKinds kinds, Answer answer) {
    Report report = finding.report();
    boolean isCause = finding.cause().isEmpty();
    answer.line(
        "%s%s %s (%s), from %s %s: %s Traces: %s",
        isCause ? "- " : "  consequence: ",
        report.kind(),
        String.join(",", report.subjectTexts()),
        report.confidence().text(),
        Answer.time(report.since()),
        finding.isOpen()
            ? "and still open"
            : "for " + Answer.duration(finding.until().getAsLong() - report.since()),
        report.sentence(),
        String.join(" ", report.traceIds()));
    for (Change change : finding.changes()) {
      answer.line(
          "  just before, at %s: %s Trace: %s",
          Answer.time(change.at()), change.sentence(), change.trace().hex());
    }
    if (isCause) {
      answer.line("  what to check: %s", kinds.get(report.kind()).check());
    }
  }

  private void nodes(Call call, Answer answer) {
    long end = call.range().endEpochNanos();
    List<NodeRoles> nodes = NodeRoles.of(call.queries(), call.range()).nodes();
    answer.line("Nodes with recent spans at %s: %d", Answer.time(end), nodes.size());
    for (NodeRoles node : nodes) {
      answer.line(
          "- %s: %s; %s %s; families: %s",
          node.name(),
          node.roles().isEmpty() ? "no known role" : String.join("; ", node.roles()),
          node.hasStopped() ? "announced its stop, last heard at" : "last heard at",
          Answer.time(node.lastHeard()),
          String.join(" ", node.families()));
    }
    live.get().stream()
        .filter(each -> overlaps(each, new TimeRange(end, end)))
        .forEach(each -> answer.line("At that time: %s", each.report().sentence()));
  }
}
