package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.model.runtime.ResourceUse;
import io.meshspan.query.changes.ChangeScan.Source;
import io.meshspan.store.SpanCursor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the resources whose use has grown. */
final class ResourceChanges {
  /** Use varies by less in a steady process. */
  private static final double FACTOR = 1.5;

  /** Smaller growth is within what a process allocates while it warms up. */
  private static final Map<ResourceUse.Unit, Double> MIN_GROWTH =
      Map.of(
          ResourceUse.Unit.COUNT, 50.0,
          ResourceUse.Unit.BYTES, 32e6,
          ResourceUse.Unit.BYTES_PER_SECOND, 50e6,
          ResourceUse.Unit.MILLICORES, 300.0);

  private static final int MAX_READINGS = 300_000;

  private record Key(String resource, Node node) {}

  private record Reading(long at, ResourceUse use) {}

  private final ChangeScan scan;
  private final Window window;
  private final Map<Key, List<Reading>> readings = new LinkedHashMap<>();
  private int size;

  ResourceChanges(ChangeScan scan) {
    this.scan = scan;
    window = scan.window;
  }

  void add(Node node, SpanCursor span, SpanFields fields) {
    scan.observed(Source.RESOURCES, 0);
    scan.observed(Source.THREADS, 0);
    if (fields.nanos(AttributeNames.RUNTIME_UPTIME) < Launch.STARTING) {
      return;
    }
    for (ResourceUse each : ResourceUse.read(fields)) {
      if (scan.hasRoom(size++, MAX_READINGS, "resources")) {
        readings
            .computeIfAbsent(new Key(each.name().intern(), node), any -> new ArrayList<>())
            .add(new Reading(span.startEpochNanos(), each));
      }
    }
  }

  void report() {
    readings.forEach(this::report);
  }

  private void report(Key key, List<Reading> all) {
    all.sort(Comparator.comparingLong(Reading::at));
    List<ResourceUse> before =
        all.stream().filter(each -> window.isBaseline(each.at())).map(Reading::use).toList();
    List<Reading> now = all.stream().filter(each -> each.at() >= window.start).toList();
    if (before.isEmpty() || now.isEmpty()) {
      return;
    }
    ResourceUse usual = Collections.max(before, Comparator.comparingLong(ResourceUse::used));
    Reading peak = Collections.max(now, Comparator.comparingLong(each -> each.use().used()));
    double limit =
        Math.max(
            FACTOR * (double) usual.used(), (double) usual.used() + MIN_GROWTH.get(usual.unit()));
    // It may have grown in an earlier incident, and stayed.
    long latest = all.get(all.size() - now.size() - 1).use().used();
    Optional<Reading> onset =
        now.stream()
            .filter(it -> (double) it.use().used() > Math.max(limit, FACTOR * (double) latest))
            .findFirst();
    String text =
        usual.title() + ": " + usual.amount((double) usual.used()) + " → " + peak.use().figures();
    // The key is that of a shortage of the resource, so that the two are one line.
    String same = "process use " + key.resource();
    if (onset.isPresent()) {
      scan.add(ChangeType.RESOURCE, same, key.node(), onset.get().at(), text)
          .rank(10 * peak.use().used() < peak.use().limit() ? Rank.MINOR : Rank.SIGN)
          .chart(
              () -> {
                float[] values = window.readings();
                all.forEach(each -> values[window.indexOf(each.at())] = (float) each.use().used());
                return window.chart(usual.title(), i -> values[i]);
              });
    }
  }
}
