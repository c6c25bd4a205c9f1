package io.meshspan.backend.api.mcp;

import io.meshspan.query.replication.Broker;
import io.meshspan.query.replication.Cluster;
import io.meshspan.query.replication.FetchMatrix;
import io.meshspan.query.replication.Partitions;
import io.meshspan.query.replication.Problem;
import io.meshspan.query.replication.Replication;
import io.meshspan.query.replication.Timing;
import io.meshspan.query.ring.RingSnapshot;
import io.meshspan.query.ring.Rings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tool about brokers and their partitions, and about rings. */
final class ReplicationTool {
  private static final int MAX_LISTED = 5;

  private final ToolResult answer;

  private ReplicationTool(ToolResult answer) {
    this.answer = answer;
  }

  static List<Tool> tools() {
    return List.of(
        new Tool(
            "replication",
            "Brokers and partitions of clusters that replicate partitioned logs: which partitions are offline, stalled or under-replicated at the end of a time range, which broker causes it, and since when. Also each broker's states, commit times, slow disk and changes, and the worst topics and partitions. For a ring (a cluster without leaders): nodes by data centre and rack, which are down, silent or slow for which peers, lost quorums, differing schemas and expensive tables.",
            Tool.withRange(
                MeshArgument.PARAMETER,
                Tool.Parameter.optional(
                    "topic",
                    "string",
                    "Narrows times and changes to a topic, or to a partition such as orders-3."),
                Tool.Parameter.optional(
                    "node",
                    "string",
                    "The ID of a node of a ring. Lists the opinions, waits, timeouts and hints between it and its peers.")),
            (call, answer) -> new ReplicationTool(answer).write(call)));
  }

  private void write(ToolRequest call) {
    Replication found =
        Replication.of(
            MeshArgument.queries(call), call.range(), call.text("topic").orElse("").strip());
    String node = call.text("node").orElse("").strip();
    Rings rings = Rings.of(MeshArgument.queries(call), call.range(), node);
    if (found.clusters().isEmpty() && rings.rings().isEmpty()) {
      answer.line("No spans of the family replication in this time range.");
    }
    MeshArgument.nameSeveral(
        Stream.concat(
                found.clusters().stream().map(Cluster::mesh),
                rings.rings().stream().map(RingSnapshot::mesh))
            .distinct()
            .toList(),
        answer);
    found.clusters().forEach(this::problems);
    rings.rings().forEach(ring -> new RingText(ring, answer).problems());
    found.clusters().forEach(this::details);
    rings.rings().forEach(ring -> new RingText(ring, answer).details(node));
    String advice = "were not read. Give an earlier end or a shorter time.";
    answer.cutBefore(found.readFrom(), "states and changes", advice);
    answer.cutBefore(found.commitsFrom(), "commits", advice);
    answer.cutBefore(rings.readFrom(), "reports of rings", advice);
    answer.cutIf(
        rings.isPartial(), "too many rings, nodes or opinions. Give a mesh or a shorter time.");
    answer.cutIf(
        found.isPartial(),
        "too many clusters, brokers, partitions or changes. Give a mesh, a topic or a shorter time.");
  }

  private void problems(Cluster cluster) {
    String mesh = answer.value(cluster.mesh().name());
    if (cluster.lastReport().isEmpty()) {
      answer.line("Cluster %s: no broker has reported its status.", mesh);
    } else {
      answer.line(
          "Cluster %s at its last report, %s: %s",
          mesh,
          ToolResult.time(cluster.lastReport().get()),
          cluster.problems().isEmpty() ? "all partitions are in sync." : "problems:");
    }
    for (Problem problem : cluster.problems()) {
      answer.line(
          "- %s Since %s%s.%s Trace %s",
          problem.sentence(),
          ToolResult.time(problem.since()),
          problem.isOlder() ? " or earlier" : "",
          problem.suspects().isEmpty()
              ? ""
              : " Check first: " + answer.value(String.join(", ", problem.suspects())) + ".",
          problem.trace().hex());
    }
  }

  private void details(Cluster cluster) {
    answer.line(
        "Brokers of %s (times are of probes, a fair sample):", answer.value(cluster.mesh().name()));
    cluster.brokers().forEach(this::broker);
    fetches(cluster.fetches());
    Partitions partitions = cluster.partitions();
    for (Partitions.Commit commit :
        first("Slowest commits", partitions.slowest(), partitions.slowCount())) {
      answer.line(
          "- %s on %s at %s: %s%s%s, trace %s",
          answer.value(commit.partition()),
          answer.value(commit.leader()),
          ToolResult.time(commit.at()),
          ToolResult.duration(commit.nanos()),
          commit.outcome().isEmpty() ? "" : ", " + answer.value(commit.outcome()),
          commit.waitedFor().isEmpty() ? "" : ", waited for " + answer.value(commit.waitedFor()),
          commit.trace().hex());
    }
    for (Partitions.Topic topic :
        first("Slowest topics", partitions.topics(), partitions.topicCount())) {
      answer.line(
          "- %s: %s", answer.value(topic.name()), commits(topic.commits(), topic.slowCommits()));
    }
    for (Partitions.Partition partition :
        first("Worst partitions", partitions.worst(), partitions.partitionCount())) {
      answer.line(
          "- %s: %s%s",
          answer.value(partition.name()),
          partition.problem().map(kind -> kind.id() + "; ").orElse(""),
          commits(partition.commits(), partition.slowCommits()));
    }
  }

  private void broker(Broker broker) {
    List<String> parts = new ArrayList<>();
    parts.add(broker.state().isEmpty() ? "state unknown" : answer.value(broker.state()));
    broker
        .report()
        .ifPresent(
            report -> parts.add("leads " + report.leading() + ", follows " + report.following()));
    parts.add(commits(broker.commits(), broker.slowCommits()));
    Map<String, Long> events =
        broker.events().stream()
            .collect(
                Collectors.toMap(Broker.Event::kind, Broker.Event::count, Long::sum, TreeMap::new));
    events.forEach((kind, count) -> parts.add(event(kind, count)));
    answer.line("- %s: %s", answer.value(broker.name()), String.join("; ", parts));
    List<Broker.Period> unusual =
        broker.periods().stream()
            .filter(period -> !period.state().equals("active"))
            .sorted(Comparator.comparingLong(Broker.Period::from))
            .toList();
    answer.cutIf(unusual.size() > MAX_LISTED, "earlier states of brokers. Give an earlier end.");
    for (Broker.Period period :
        unusual.subList(Math.max(0, unusual.size() - MAX_LISTED), unusual.size())) {
      answer.line(
          "  %s from %s to %s",
          answer.value(period.state()),
          ToolResult.time(period.from()),
          ToolResult.time(period.to()));
    }
  }

  private String event(String kind, long count) {
    return switch (kind) {
      case "removed" -> "left in-sync sets: " + count;
      case "added" -> "joined in-sync sets: " + count;
      case "leader" -> "took over partitions: " + count;
      default -> answer.value(kind) + ": " + count;
    };
  }

  private void fetches(FetchMatrix fetches) {
    if (fetches.pairs().isEmpty()) {
      return;
    }
    answer.line("Fetches: %s", fetches.verdict());
    List<FetchMatrix.Pair> slow =
        fetches.pairs().stream()
            .filter(pair -> pair.timing().isSlow())
            .sorted(Comparator.comparingLong(pair -> -pair.timing().p99()))
            .toList();
    for (FetchMatrix.Pair pair : first("Slowest pairs", slow, slow.size())) {
      answer.line(
          "- %s fetches from %s: %s, trace %s",
          answer.value(pair.follower()),
          answer.value(pair.leader()),
          quantiles(pair.timing()),
          pair.timing().slowest().hex());
    }
  }

  /** Writes the heading of a list that is not empty, and returns the items to show. */
  private <T> List<T> first(String heading, List<T> items, long total) {
    List<T> shown = items.subList(0, Math.min(MAX_LISTED, items.size()));
    if (!shown.isEmpty()) {
      answer.line("%s, %d of %d:", heading, shown.size(), total);
    }
    return shown;
  }

  private static String commits(Optional<Timing> probes, long slow) {
    String none = slow < 0 ? "commits and stalls need the agent" : "no probes";
    return probes.map(timing -> "commit " + quantiles(timing)).orElse(none)
        + (slow > 0 ? "; slow commits: " + slow : "");
  }

  private static String quantiles(Timing timing) {
    return "p50 "
        + ToolResult.duration(timing.p50())
        + ", p99 "
        + ToolResult.duration(timing.p99());
  }
}
