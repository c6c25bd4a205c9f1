package io.meshspan.bench.backend;

import io.meshspan.bench.process.ResponseTimes.Part;
import io.meshspan.store.TimeRange;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The requests of a page of the web UI, for an installation with clusters. */
final class PageView {
  private PageView() {}

  /** As in overview-view.js, topology.js and clusters.js. */
  static List<Part> overview(TimeRange range) {
    String all = during(range);
    return List.of(
        frame(range),
        Part.of(
            "verdict" + all,
            "findings" + all,
            "status",
            "rates" + all,
            "search" + all + "&grouped=true&limit=20"),
        new Part(
            List.of(
                "registry",
                "findings" + all,
                "nodes" + last(3_600, range),
                "sums" + all + "&name=mesh.message_forward&by=mesh.next_hop.id&spans=2000"),
            List.of(
                "calls" + last(20, range),
                "sums" + last(60, range) + "&name=raft.status&by=raft.leader.id&by=raft.role",
                "replication" + last(60, range),
                "rings" + last(60, range),
                "topics" + last(300, range),
                "consumers" + last(90, range))));
  }

  /** What the overview loads once its nodes have arrived, as in services.js and marked-map.js. */
  static List<Part> serviceMap(TimeRange range) {
    String all = during(range);
    return List.of(
        new Part(
            List.of("status"),
            List.of("service-map" + all + "&trends=true", "findings" + all, "topics" + all)));
  }

  /** As in panel-page.js and lag-panels.js. */
  static List<Part> consumers(TimeRange range) {
    String all = during(range);
    return List.of(
        frame(range),
        Part.of("registry", "findings" + all),
        new Part(List.of("status"), List.of("consumers" + all)));
  }

  /** As in search-view.js, sorted by duration. */
  static List<Part> slowestTraces(TimeRange range) {
    String all = during(range);
    return List.of(
        frame(range),
        Part.of(
            "services",
            "registry",
            "findings" + all,
            "heatmap" + all + "&spans=auto&steps=120",
            "search" + all + "&spans=auto&sort=duration&grouped=true&limit=200"));
  }

  /** As in changes-view.js. */
  static List<Part> changes(TimeRange range) {
    return List.of(frame(range), Part.of("services", "changes" + during(range)));
  }

  /** What every page requests, as in app-header.js and mesh-chooser.js. */
  private static Part frame(TimeRange range) {
    return Part.of(
        "names" + during(range),
        "findings" + during(new TimeRange(Long.MAX_VALUE, Long.MAX_VALUE)),
        "meshes" + during(range));
  }

  private static String during(TimeRange range) {
    return "?start=" + range.startEpochNanos() + "&end=" + range.endEpochNanos();
  }

  private static String last(int seconds, TimeRange range) {
    long end = range.endEpochNanos();
    long start = Math.max(range.startEpochNanos(), end - TimeUnit.SECONDS.toNanos(seconds));
    return during(new TimeRange(start, end));
  }
}
