package io.meshspan.query.runtime;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.query.analysis.Pause;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.protocols.NodeSearch;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Derives a node's starts and exits. A process that fails early announces no start, but each of its
 * reports has its uptime. Not thread-safe.
 */
public final class ProcessHistory {
  private static final long SECOND = 1_000_000_000;
  private static final int MAX_SIGHTINGS = 5_000;
  private static final int MAX_PAUSES = 20;

  /** A process ran during this time. For an announced start or stop, that is one moment. */
  private record Sighting(
      long from,
      long to,
      String service,
      TraceId trace,
      OptionalLong announcedStart,
      Optional<ProcessEvent> end) {}

  private static final class Run {
    long start;
    long lastAt;
    TraceId trace;
    boolean isAnnounced;
    boolean isAfterCrash;
    Optional<ProcessEvent> end = Optional.empty();
  }

  private record Key(long time, String service, String span) {}

  private final TreeMap<Key, Sighting> sightings =
      new TreeMap<>(
          Comparator.comparingLong(Key::time).thenComparing(Key::service).thenComparing(Key::span));
  private final TreeMap<Long, ProcessEvent> pauses = new TreeMap<>();

  /** The events of the nodes that findings call by these names, by node and oldest first. */
  public static Map<String, List<ProcessEvent>> of(
      QueryService queries, TimeRange range, MeshId mesh, Set<String> names) {
    NodeNames naming = NodeNames.of(queries.inMesh(mesh), List.of());
    Map<String, ProcessHistory> histories = new HashMap<>();
    RuntimeScan.read(
        queries,
        range,
        RuntimeScan.EVENTS,
        process ->
            process.mesh().equals(mesh)
                && names.stream()
                    .anyMatch(name -> NodeSearch.isNameOf(name, process, queries.nodes())),
        (owner, span, fields) ->
            histories
                .computeIfAbsent(naming.name(owner), any -> new ProcessHistory())
                .add(owner, span, fields));
    Map<String, List<ProcessEvent>> events = new TreeMap<>();
    histories.forEach((name, history) -> events.put(name, history.events(range)));
    return events;
  }

  /** Adds any report of the node, in any order. */
  public void add(Resource owner, SpanCursor span, SpanFields fields) {
    String name = span.series().name();
    if (name.equals(SpanNames.MESH_NODE_PAUSE)) {
      pauses.put(span.startEpochNanos(), ProcessEvent.pause(Pause.of(span, fields)));
      if (pauses.size() > MAX_PAUSES) {
        pauses.pollFirstEntry();
      }
      return;
    }
    Optional<ProcessEvent> end =
        switch (name) {
          case SpanNames.RUNTIME_EXIT -> Optional.of(ProcessEvent.exit(span, fields));
          case SpanNames.MESH_NODE_STOP -> Optional.of(ProcessEvent.stop(span));
          default -> Optional.empty();
        };
    boolean isStart = name.equals(SpanNames.MESH_NODE_START);
    long to = span.startEpochNanos() + (isStart ? span.durationNanos() : 0);
    long from = to - Math.max(0, fields.nanos(AttributeNames.RUNTIME_UPTIME));
    OptionalLong start = isStart ? OptionalLong.of(span.startEpochNanos()) : OptionalLong.empty();
    sightings.merge(
        new Key(end.isPresent() ? from : from - from % SECOND, owner.service(), name),
        new Sighting(from, to, owner.service(), span.traceId(), start, end),
        BinaryOperator.maxBy(Comparator.comparingLong(Sighting::to)));
    if (sightings.size() > MAX_SIGHTINGS) {
      sightings.pollFirstEntry();
    }
  }

  /** Oldest first. */
  public List<ProcessEvent> events(TimeRange range) {
    List<ProcessEvent> events = new ArrayList<>(pauses.values());
    for (Run run : runs()) {
      if (range.contains(run.start)) {
        events.add(ProcessEvent.start(run.start, run.isAfterCrash, run.trace));
      }
      run.end.ifPresent(events::add);
    }
    events.sort(Comparator.comparingLong(ProcessEvent::at));
    return events;
  }

  private List<Run> runs() {
    List<Run> runs = new ArrayList<>();
    // A node may run several services, each with its own processes.
    Map<String, Run> latest = new HashMap<>();
    for (Sighting each :
        sightings.values().stream().sorted(Comparator.comparingLong(Sighting::from)).toList()) {
      Run run = latest.get(each.service());
      if (run == null || isOfNextRun(each, run)) {
        boolean isAfterCrash = run != null && run.end.isEmpty();
        run = new Run();
        run.isAfterCrash = isAfterCrash;
        run.start =
            each.announcedStart().orElse(each.from() < each.to() ? each.from() : Long.MIN_VALUE);
        run.trace = each.trace();
        latest.put(each.service(), run);
        runs.add(run);
      }
      run.lastAt = Math.max(run.lastAt, each.to());
      if (each.announcedStart().isPresent()) {
        run.isAnnounced = true;
        run.trace = each.trace();
      }
      // An exit says more than the stop before it.
      if (each.end().isPresent()
          && run.end.filter(end -> end.type() != ProcessEvent.Type.STOP).isEmpty()) {
        run.end = each.end();
      }
    }
    return runs;
  }

  private static boolean isOfNextRun(Sighting sighting, Run run) {
    if (sighting.from() <= run.lastAt) {
      return false;
    }
    return sighting.announcedStart().isPresent()
        ? run.isAnnounced || run.end.isPresent()
        : sighting.from() < sighting.to();
  }
}
