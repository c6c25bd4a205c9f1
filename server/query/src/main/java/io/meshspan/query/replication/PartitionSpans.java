package io.meshspan.query.replication;

import io.meshspan.model.consumers.LogStatus;
import io.meshspan.query.replication.Partitions.Commit;
import io.meshspan.query.replication.Partitions.Partition;
import io.meshspan.query.replication.Partitions.Topic;
import io.meshspan.store.model.TraceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/** Accumulates the commits and problems of a cluster's partitions. Not thread-safe. */
final class PartitionSpans {
  private static final int MAX_KNOWN = 50_000;
  private static final int MAX_LISTED = 20;
  private static final Comparator<Commit> BY_DURATION =
      Comparator.comparingLong(Commit::nanos).thenComparingLong(Commit::at);

  private static final class Sum {
    final Timing.Collector probes = new Timing.Collector();
    long slowCommits;
    int partitions;
    Commit newest;
    Commit longest;
    Problem.Kind problem;

    void add(Commit commit, boolean isProbe, boolean isSlow) {
      if (isProbe) {
        probes.add(commit.nanos(), commit.trace());
      }
      slowCommits += isSlow ? 1 : 0;
      newest = newest == null || commit.at() > newest.at() ? commit : newest;
      longest = longest == null || commit.nanos() > longest.nanos() ? commit : longest;
    }
  }

  private record Fetch(String follower, long nanos) {}

  private final Map<String, Sum> partitions = new HashMap<>();
  private final Map<String, Sum> topics = new HashMap<>();
  private final PriorityQueue<Commit> slowest = new PriorityQueue<>(BY_DURATION);
  private final Map<TraceId, Fetch> longestFetches = new HashMap<>();
  private final Runnable onDropped;
  private long slowCount;

  PartitionSpans(Runnable onDropped) {
    this.onDropped = onDropped;
  }

  private Optional<Sum> partition(String name) {
    if (!partitions.containsKey(name)) {
      if (partitions.size() >= MAX_KNOWN) {
        onDropped.run();
        return Optional.empty();
      }
      partitions.put(name, new Sum());
      topics.computeIfAbsent(LogStatus.topicOf(name), any -> new Sum()).partitions++;
    }
    return Optional.of(partitions.get(name));
  }

  void addCommit(Commit commit, boolean isProbe, boolean isSlow) {
    partition(commit.partition())
        .ifPresent(
            sum -> {
              sum.add(commit, isProbe, isSlow);
              topics.get(LogStatus.topicOf(commit.partition())).add(commit, isProbe, isSlow);
            });
    if (isSlow) {
      slowCount++;
      slowest.add(commit);
      longestFetches.put(commit.trace(), new Fetch("", 0));
      if (slowest.size() > MAX_LISTED) {
        longestFetches.remove(slowest.remove().trace());
      }
    }
  }

  /** Adds the wait for an in-sync follower. All commits must have been added. */
  void addFetch(TraceId trace, String follower, long nanos) {
    longestFetches.computeIfPresent(
        trace, (any, longest) -> nanos > longest.nanos() ? new Fetch(follower, nanos) : longest);
  }

  void addProblem(String name, Problem.Kind kind) {
    partition(name)
        .filter(sum -> sum.problem == null || kind.compareTo(sum.problem) < 0)
        .ifPresent(sum -> sum.problem = kind);
  }

  Partitions toPartitions() {
    return new Partitions(
        worstTopics(),
        topics.size(),
        worstPartitions(),
        partitions.size(),
        slowest.stream().sorted(BY_DURATION.reversed()).map(this::withFollower).toList(),
        slowCount);
  }

  private Commit withFollower(Commit commit) {
    Fetch longest = longestFetches.get(commit.trace());
    return longest != null && longest.nanos() >= commit.nanos() / 2
        ? commit.waitingFor(longest.follower())
        : commit;
  }

  private List<Topic> worstTopics() {
    return topics.entrySet().stream()
        .map(
            each -> {
              Sum sum = each.getValue();
              return new Topic(each.getKey(), sum.partitions, sum.probes.timing(), sum.slowCommits);
            })
        .sorted(
            Comparator.comparingLong((Topic topic) -> -topic.commits().map(Timing::p99).orElse(0L))
                .thenComparing(Topic::name))
        .limit(MAX_LISTED)
        .toList();
  }

  private List<Partition> worstPartitions() {
    Comparator<Sum> worstFirst =
        Comparator.comparing(
                (Sum sum) -> sum.problem, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(sum -> sum.longest, Comparator.nullsLast(BY_DURATION.reversed()));
    return partitions.entrySet().stream()
        .sorted(
            Map.Entry.<String, Sum>comparingByValue(worstFirst).thenComparing(Map.Entry::getKey))
        .limit(MAX_LISTED)
        .map(
            each -> {
              Sum sum = each.getValue();
              return new Partition(
                  each.getKey(),
                  sum.newest == null ? "" : sum.newest.leader(),
                  Optional.ofNullable(sum.problem),
                  sum.probes.timing(),
                  sum.slowCommits,
                  Optional.ofNullable(sum.longest));
            })
        .toList();
  }
}
