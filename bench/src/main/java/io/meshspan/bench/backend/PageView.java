package io.meshspan.bench.backend;

import io.meshspan.bench.cost.Rounds;
import io.meshspan.bench.store.ViewTimes;
import io.meshspan.store.TimeRange;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The requests of a view of the web UI, for an installation with clusters.
 *
 * @param stages the page sends the requests of a stage at once, after those of the stage before
 */
record PageView(String name, List<List<String>> stages) {
  private static final int LATER_ROUNDS = 3;

  /** As in overview-view.js and clusters.js, and in protocol-view.js and consumer-group.js. */
  static List<PageView> over(TimeRange range) {
    String all = "?start=" + range.startEpochNanos() + "&end=" + range.endEpochNanos();
    return List.of(
        new PageView(
            "overview",
            List.of(
                List.of(
                    "status",
                    "registry",
                    "meshes" + all,
                    "findings" + all,
                    "nodes" + all,
                    "rates" + all,
                    "sums" + all + "&name=mesh.message_forward&by=mesh.next_hop.id&spans=2000",
                    "search" + all + "&grouped=true&limit=20"),
                List.of("calls" + last(20, range)),
                List.of(
                    "sums" + last(60, range) + "&name=raft.status&by=raft.leader.id&by=raft.role",
                    "replication" + last(60, range),
                    "rings" + last(60, range),
                    "topics" + last(300, range),
                    "consumers" + last(90, range)))),
        new PageView(
            "Consumers",
            List.of(
                List.of("status", "registry"),
                List.of(
                    "meshes" + all,
                    "rates" + all,
                    "findings" + all,
                    "rates" + all + "&family=consumer_group",
                    "consumers" + all))));
  }

  private static String last(int seconds, TimeRange range) {
    long end = range.endEpochNanos();
    return "?start=" + (end - TimeUnit.SECONDS.toNanos(seconds)) + "&end=" + end;
  }

  /** Opens the view several times. Returns its times, and the routes whose answers were partial. */
  String measure(String api) {
    long[] millis = new long[1 + LATER_ROUNDS];
    Set<String> partial = new TreeSet<>();
    for (int round = 0; round < millis.length; round++) {
      long start = System.nanoTime();
      for (List<String> stage : stages) {
        ViewTimes.ask(stage.stream().map(api::concat).toList()).stream()
            .filter(response -> ScaleRun.isPartial(response.body()))
            .forEach(response -> partial.add(response.uri().getPath().replaceAll(".*/", "")));
      }
      millis[round] = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }
    Arrays.sort(millis, 1, millis.length);
    String times = Rounds.format("first %,d, later %,d", millis[0], millis[1 + LATER_ROUNDS / 2]);
    return partial.isEmpty() ? times : times + "; partial: " + partial;
  }
}
