package io.meshspan.query.analysis;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.query.QueryService;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the pauses that overlap a trace: those of its processes, and those of followers while a
 * leader waited for them. A pause is a trace of its own, so only its process and time connect it.
 */
public final class TracePauses {
  /** Limits the scan: a pause that began earlier than this before the trace is not found. */
  private static final long LOOK_BACK = Duration.ofMinutes(2).toNanos();

  /** A shorter overlap may be clock skew, so shorter traces are skipped. */
  private static final long MIN_OVERLAP = Duration.ofMillis(10).toNanos();

  private static final int MAX_PAUSES = 50;

  private final Trace trace;
  private final NodeDirectory directory;
  private final Map<ProcessIdentity, List<Span>> byProcess = new HashMap<>();
  private final Map<String, List<Span>> byFollower = new HashMap<>();

  /**
   * A pause during the trace.
   *
   * @param node the name of its node in the trace, or its ID as a follower
   * @param spans those that overlap it, and ran in its process or waited for that
   * @param criticalNanos how much of the critical path these spans spent in it
   */
  public record Found(
      @JsonUnwrapped Pause pause,
      String node,
      @JsonProperty("spanIds") List<Span> spans,
      long criticalNanos) {}

  private TracePauses(Trace trace, NodeDirectory directory) {
    this.trace = trace;
    this.directory = directory;
    IdentityHashMap<Resource, List<Span>> byResource = new IdentityHashMap<>();
    for (Span span : trace.spans()) {
      byResource
          .computeIfAbsent(
              span.resource(),
              each ->
                  byProcess.computeIfAbsent(directory.processOf(each), any -> new ArrayList<>()))
          .add(span);
      Followers.awaitedIn(span)
          .ifPresent(id -> byFollower.computeIfAbsent(id, any -> new ArrayList<>()).add(span));
    }
  }

  /** The 50 pauses that overlap the trace most, by start. Spans must have distinct ids. */
  public static List<Found> of(
      Trace trace, CriticalPath path, NodeNames names, QueryService queries) {
    long start = trace.startEpochNanos();
    long end = trace.endEpochNanos();
    if (end - start < MIN_OVERLAP) {
      return List.of();
    }
    List<Pause> pauses = new ArrayList<>();
    Pause.COLUMNS.read(
        queries,
        new TimeRange(Math.max(0, start - LOOK_BACK), end),
        new SpanPredicate.OnName(Pause.NAME::equals),
        (span, fields) -> {
          if (span.startEpochNanos() + span.durationNanos() > start
              && !span.traceId().equals(trace.id())) {
            pauses.add(Pause.of(span, fields));
          }
        });
    if (pauses.isEmpty()) {
      return List.of();
    }
    TracePauses search = new TracePauses(trace, queries.nodes());
    return pauses.stream()
        .filter(pause -> pause.overlap(start, end) >= MIN_OVERLAP)
        .filter(pause -> !search.ownSpans(pause).isEmpty() || !search.waitsFor(pause).isEmpty())
        .sorted(Comparator.comparingLong(pause -> -pause.overlap(start, end)))
        .limit(MAX_PAUSES)
        .sorted(Comparator.comparingLong(Pause::start))
        .map(pause -> search.describe(pause, path, names))
        .toList();
  }

  private List<Span> ownSpans(Pause pause) {
    return byProcess.getOrDefault(directory.processOf(pause.process()), List.of());
  }

  /** A leader knows a follower by its ID, which is unique in a mesh, or else in a service. */
  private List<Span> waitsFor(Pause pause) {
    NodeKey node = directory.keyOf(directory.processOf(pause.process()), pause.nodeId());
    return byFollower.getOrDefault(node.id(), List.of()).stream()
        .filter(span -> node.isNamed() && overlap(pause, span) >= MIN_OVERLAP)
        .filter(span -> directory.processOf(span.resource()).mesh().equals(node.mesh()))
        .filter(span -> node.service().isEmpty() || node.service().equals(span.service()))
        .toList();
  }

  private Found describe(Pause pause, CriticalPath path, NodeNames names) {
    List<Span> own = ownSpans(pause);
    List<Span> waits = waitsFor(pause);
    Map<SpanId, Span> affected = new LinkedHashMap<>();
    for (List<Span> spans : List.of(own, callersOf(own), waits)) {
      for (Span span : spans) {
        if (overlap(pause, span) > 0) {
          affected.put(span.spanId(), span);
        }
      }
    }
    long critical =
        path.sections().stream()
            .filter(section -> affected.containsKey(section.span().spanId()))
            .mapToLong(section -> pause.overlap(section.start(), section.end()))
            .sum();
    Optional<String> node = own.stream().findFirst().map(names);
    return new Found(
        pause,
        node.or(() -> Followers.awaitedIn(waits.get(0))).orElseThrow(),
        List.copyOf(affected.values()),
        Math.min(critical, pause.stoodStill()));
  }

  /** A request to a paused process waits before its server span starts. */
  private List<Span> callersOf(List<Span> own) {
    Set<SpanId> parents = new HashSet<>();
    own.forEach(span -> span.parent().ifPresent(parents::add));
    return trace.spans().stream()
        .filter(span -> span.kind() == SpanKind.CLIENT || span.kind() == SpanKind.PRODUCER)
        .filter(span -> parents.contains(span.spanId()))
        .toList();
  }

  private static long overlap(Pause pause, Span span) {
    return pause.overlap(span.startEpochNanos(), span.endEpochNanos());
  }
}
