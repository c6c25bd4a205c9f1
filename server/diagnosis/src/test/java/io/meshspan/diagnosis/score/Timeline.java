package io.meshspan.diagnosis.score;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.ClockOffsets;
import io.meshspan.diagnosis.Playback;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.TraceId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A recording that can be continued for ever: after a cut, it repeats its last stretch. A step is
 * half a second, and a span arrives in the step in which it ends.
 */
final class Timeline {
  static final long STEP = SECOND / 2;

  private static final Set<String> ONCE = Set.of("mesh.node_start", "mesh.node_stop");
  private static final Pattern AGE = Pattern.compile("runtime\\.(.*\\.age|stall\\..*time)");
  private static final String UPTIME = "runtime.uptime";

  private final NavigableMap<Integer, List<Span>> recorded;
  private final int cut;
  private final int period;
  private final Map<Resource, Resource> successors = new HashMap<>();
  private int restartedAt = Integer.MAX_VALUE;

  private Timeline(NavigableMap<Integer, List<Span>> recorded, int cut, int period) {
    this.recorded = recorded;
    this.cut = cut;
    this.period = period;
  }

  static Timeline of(List<Span> spans) {
    ClockOffsets clocks = ClockOffsets.of(spans);
    return new Timeline(
        spans.stream()
            .collect(
                Collectors.groupingBy(
                    it -> step(Playback.seconds(it.endEpochNanos() - clocks.of(it.resource()))),
                    TreeMap::new,
                    Collectors.toList())),
        Integer.MAX_VALUE,
        1);
  }

  static int step(double seconds) {
    return (int) Math.ceil(2 * seconds);
  }

  static long nanos(int step) {
    return Playback.START + step * STEP;
  }

  int first() {
    return recorded.firstKey();
  }

  int last() {
    return recorded.lastKey();
  }

  /** Returns the timeline that repeats the steps after {@code from}, up to {@code to}. */
  Timeline repeating(int from, int to) {
    return new Timeline(recorded, to, to - from);
  }

  /** Later spans come from new processes. */
  void restartProcesses(int step) {
    restartedAt = step;
  }

  /** One status of the agent for each process of the repeated stretch. */
  List<Span> heartbeats(int step) {
    List<Span> all = new ArrayList<>();
    recorded.subMap(cut - period, false, cut, true).values().stream()
        .flatMap(List::stream)
        .map(Span::resource)
        .distinct()
        .filter(each -> each.text("mesh.watcher.id").isEmpty())
        .forEach(
            each ->
                all.add(
                    Span.builder(new TraceId(2, step), new SpanId(all.size() + 1), "runtime.status")
                        .times(nanos(step), nanos(step))
                        .attributes(List.of(Attribute.of("runtime.status.period", "10")))
                        .resource(each)
                        .build()));
    return all;
  }

  List<Span> at(int step) {
    if (step <= cut) {
      return recorded.getOrDefault(step, List.of());
    }
    int round = (step - cut - 1) / period + 1;
    return recorded.getOrDefault(step - round * period, List.of()).stream()
        .filter(each -> !ONCE.contains(each.name()))
        .map(each -> repeated(each, round, step))
        .toList();
  }

  private Span repeated(Span span, int round, int step) {
    long shift = (long) round * period * STEP;
    boolean isRestarted = step >= restartedAt;
    long end = span.endEpochNanos() + shift;
    long start = span.startEpochNanos() + shift;
    double uptime =
        isRestarted ? (step - restartedAt) / 2.0 : Attributes.number(span, UPTIME) + shift / 1e9;
    return Span.builder(inRound(span.traceId(), round), span.spanId(), span.name())
        .parent(span.parent())
        .kind(span.kind())
        .status(span.status())
        .times(isRestarted ? Math.min(end, Math.max(start, nanos(restartedAt))) : start, end)
        .attributes(
            span.attributes().stream()
                .map(it -> it.key().equals(UPTIME) ? Attribute.of(UPTIME, "" + uptime) : it)
                .map(it -> isRestarted ? ofSuccessor(it) : it)
                .map(
                    it ->
                        isRestarted && isAgeAbove(it, span, uptime)
                            ? Attribute.of(it.key(), "" + uptime)
                            : it)
                .toList())
        .events(
            span.events().stream()
                .map(it -> new Event(it.name(), it.epochNanos() + shift, it.attributes(), 0))
                .toList())
        .links(
            span.links().stream()
                .map(it -> Link.to(inRound(it.traceId(), round), it.spanId()))
                .toList())
        .resource(isRestarted ? successorOf(span.resource()) : span.resource())
        .build();
  }

  /** What a process reports cannot be older than the process. */
  private static boolean isAgeAbove(Attribute attribute, Span span, double seconds) {
    return AGE.matcher(attribute.key()).matches()
        && Attributes.number(span, attribute.key()) > seconds;
  }

  private static TraceId inRound(TraceId trace, int round) {
    return new TraceId(2L + round, trace.low() + ((long) round << 24));
  }

  private Resource successorOf(Resource process) {
    return successors.computeIfAbsent(
        process, it -> new Resource(it.attributes().stream().map(this::ofSuccessor).toList()));
  }

  /** An instance ID that the recording has generated changes. A configured one stays. */
  private Attribute ofSuccessor(Attribute attribute) {
    String key = attribute.key();
    String text = attribute.value().text();
    boolean isGenerated = key.equals("service.instance.id") && text.matches("\\d{8}|.*/.*");
    if (isGenerated || key.equals("process.pid") || key.equals("runtime.launch.id")) {
      return Attribute.of(key, text + "1");
    }
    return key.equals("process.creation.time")
        ? Attribute.of(key, Instant.EPOCH.plusNanos(nanos(restartedAt)).toString())
        : attribute;
  }
}
