package io.meshspan.diagnosis;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Note;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The group billing on the four partitions of orders, as its broker reports it. The members a and b
 * hold the even and the odd partitions. A script changes the fields each second.
 */
final class SimulatedGroup {
  final Scene scene = new Scene();
  boolean areMembersKnown = true;
  final long[] start = new long[4];
  final long[] end = new long[4];
  final long[] committed = new long[4];

  /** Records a second in each partition. */
  int rate = 10;

  long transactionStart = Long.MAX_VALUE;
  long readable = Long.MAX_VALUE;
  List<String> partitions = List.of("orders-0", "orders-1", "orders-2", "orders-3");

  int logId = 1;

  /** What a watcher says of each partition's oldest unread record, in seconds. */
  long age = -1;

  long minAge = -1;
  String coordinator = "k1";
  int maxPollInterval = 300;
  final int[] partitionCommittedAt = new int[4];
  boolean hasMembers = true;
  int committedAt;
  int second;
  private boolean isWatched;

  SimulatedGroup() {
    scene.describe("k1", "service.name", "broker", "mesh.node.id", "k1");
  }

  /** Lets a watcher send the spans about the broker. */
  SimulatedGroup byWatcher() {
    scene.describe("k1", "service.name", "broker", "mesh.node.id", "", "mesh.watcher.id", "w1");
    isWatched = true;
    return this;
  }

  /** Commits up to this many further records of some partitions. */
  void read(long records, int... partitions) {
    for (int each : partitions) {
      committed[each] =
          Math.min(
              Math.min(end[each], transactionStart),
              Math.max(start[each], committed[each]) + records);
      partitionCommittedAt[each] = second;
    }
    committedAt = second;
  }

  void catchUp() {
    read(1_000_000, 0, 1, 2, 3);
  }

  void change(String name, String id, String change, int members) {
    scene
        .span("k1", "consumer_group.member_change", second + 0.1)
        .with("mesh.node.id", "k1")
        .with("messaging.consumer.group.name", "billing")
        .with("consumer_group.member.change", change)
        .with("consumer_group.member.name", name)
        .with("consumer_group.member.id", id)
        .with("consumer_group.member.max_poll_interval", maxPollInterval)
        .with("consumer_group.member_count", members)
        .add();
  }

  Scene.Draft span(String node, String name) {
    Scene.Draft draft = scene.span(node, name, second);
    return isWatched ? draft.with("mesh.node.id", node) : draft;
  }

  SimulatedGroup healthy(int seconds) {
    hasMembers = true;
    return run(seconds, any -> catchUp());
  }

  SimulatedGroup absent(int seconds) {
    hasMembers = false;
    return run(seconds, any -> {});
  }

  /** The script gets the seconds since this call. */
  SimulatedGroup run(int seconds, IntConsumer script) {
    for (int i = 0; i < seconds; i++, second++) {
      Arrays.setAll(end, each -> end[each] + rate);
      script.accept(i);
      report();
    }
    return this;
  }

  private void report() {
    span("k1", "replication.status").add();
    if (isWatched) {
      scene.span("k1", "mesh.watcher_status", second).with("mesh.watcher.state", "connected").add();
    }
    if (second % 5 == 0) {
      span("k1", "consumer_group.log_status")
          .with("consumer_group.partitions", partitions)
          .with("consumer_group.offsets.start", listOf(start))
          .with("consumer_group.offsets.end", listOf(end))
          .with("consumer_group.log.ids", List.of(logId, logId, logId, logId))
          .with(
              "consumer_group.offsets.readable",
              LongStream.of(end).mapToObj(each -> Math.min(each, readable)).toList())
          .with(
              "consumer_group.offsets.stable",
              LongStream.of(end).mapToObj(each -> Math.min(each, transactionStart)).toList())
          .add();
    }
    if (Math.floorMod(second, 10) == 2) {
      span(coordinator, "consumer_group.status")
          .with("messaging.consumer.group.name", "billing")
          .with("consumer_group.state", hasMembers ? "stable" : "empty")
          .with("consumer_group.idle_time", second - committedAt)
          .with("consumer_group.partitions", partitions)
          .with("consumer_group.offsets.committed", listOf(committed))
          .with(
              "consumer_group.offsets.idle_times",
              IntStream.of(partitionCommittedAt).mapToObj(each -> second - each).toList())
          .with("consumer_group.offsets.ages", List.of(age, age, age, age))
          .with("consumer_group.offsets.min_ages", List.of(minAge, minAge, minAge, minAge))
          .with("consumer_group.owners", List.of(0, 1, 0, 1))
          .with(
              "consumer_group.members.names",
              hasMembers && areMembersKnown ? List.of("a", "b") : List.of())
          .with("consumer_group.members.hosts", List.of("10.2.0.14", "10.2.0.15"))
          .add();
    }
  }

  private static List<Long> listOf(long[] numbers) {
    return LongStream.of(numbers).boxed().toList();
  }

  /** For example {@code stuck-consumer billing, likely, after rebalance-storm}. */
  List<String> findings() {
    List<Finding> all = scene.findings();
    return all.stream()
        .map(
            each ->
                Scene.names(List.of(each)).get(0)
                    + ", "
                    + each.report().confidence().text()
                    + all.stream()
                        .filter(cause -> cause.id() == each.cause().orElse(0))
                        .map(cause -> ", after " + cause.report().kind())
                        .collect(Collectors.joining())
                    + (each.isOpen() ? "" : ", over"))
        .toList();
  }

  /** The findings that are more than hints. */
  List<String> alerts() {
    return findings().stream().filter(each -> !each.contains(", possible")).toList();
  }

  /** Commits nothing for this long, and then everything. */
  SimulatedGroup commitAfter(int seconds) {
    return run(seconds - 1, any -> {}).run(1, any -> catchUp());
  }

  /** The sentences and notes of all findings. */
  List<String> texts() {
    return scene.findings().stream()
        .map(Finding::report)
        .flatMap(
            each ->
                Stream.concat(
                    Stream.of(each.sentence()), each.notes().stream().map(Note::sentence)))
        .toList();
  }
}
