package io.meshspan.diagnosis;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.support.SpanKeys;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Estimates the clock offset of each process in a recording, from calls between processes. A file
 * has no arrival times, so a wrong clock would put its spans out of order.
 *
 * <p>Each process gets one offset. A clock that jumps during the recording is not corrected.
 */
public final class ClockOffsets {
  /** Smaller offsets do not change the order of spans, and are ignored. */
  private static final long MIN_OFFSET = SECOND;

  private static final int MIN_CALLS = 3;
  private static final int MAX_CALLS = 1_000;

  /** The peer's offset in each call, by process and peer. */
  private final IdentityHashMap<Resource, Map<Resource, List<Long>>> calls =
      new IdentityHashMap<>();

  private final IdentityHashMap<Resource, Long> offsets = new IdentityHashMap<>();

  private ClockOffsets() {}

  /** Equal resources must be the same object. */
  public static ClockOffsets of(List<Span> spans) {
    Map<Long, Span> byId = new HashMap<>();
    spans.forEach(span -> byId.put(SpanKeys.of(span), span));
    ClockOffsets clocks = new ClockOffsets();
    for (Span child : spans) {
      Optional.ofNullable(byId.get(SpanKeys.ofParent(child)))
          .ifPresent(parent -> clocks.add(parent, child));
    }
    spans.forEach(span -> clocks.alignFrom(span.resource()));
    return clocks;
  }

  /** The nanoseconds by which a process's clock is ahead of its peers'. */
  public long of(Resource resource) {
    return offsets.getOrDefault(resource, 0L);
  }

  @SuppressWarnings("ReferenceEquality")
  private void add(Span parent, Span child) {
    long delay = Times.bounded(child.startEpochNanos()) - Times.bounded(parent.startEpochNanos());
    boolean isCall = parent.kind() == SpanKind.CLIENT && child.kind() == SpanKind.SERVER;
    // Other children may start long after their parents, and consumers long before.
    boolean showsOffset = isCall || (delay < MIN_OFFSET && child.durationNanos() < MIN_OFFSET);
    if (parent.resource() != child.resource() && showsOffset) {
      long ahead = delay < 0 ? delay : Math.max(0, delay - parent.durationNanos());
      add(parent.resource(), child.resource(), ahead);
      add(child.resource(), parent.resource(), -ahead);
    }
  }

  private void add(Resource process, Resource peer, long ahead) {
    List<Long> known =
        calls
            .computeIfAbsent(process, any -> new LinkedHashMap<>())
            .computeIfAbsent(peer, any -> new ArrayList<>());
    if (known.size() < MAX_CALLS) {
      known.add(ahead);
    }
  }

  /**
   * Computes the offsets of all processes that are connected to this one, relative to their median.
   */
  private void alignFrom(Resource first) {
    if (offsets.putIfAbsent(first, 0L) != null) {
      return;
    }
    List<Resource> connected = new ArrayList<>(List.of(first));
    for (int i = 0; i < connected.size(); i++) {
      Resource process = connected.get(i);
      calls
          .getOrDefault(process, Map.of())
          .forEach(
              (peer, aheads) -> {
                OptionalLong ahead =
                    offsets.containsKey(peer) ? OptionalLong.empty() : agreed(aheads);
                if (ahead.isPresent()) {
                  offsets.put(peer, offsets.get(process) + ahead.getAsLong());
                  connected.add(peer);
                }
              });
    }
    long median = connected.stream().map(offsets::get).sorted().toList().get(connected.size() / 2);
    connected.forEach(each -> offsets.merge(each, -median, Long::sum));
  }

  /**
   * Returns the median offset, or empty if there are too few calls or their middle 80 % disagree.
   */
  private static OptionalLong agreed(List<Long> aheads) {
    Collections.sort(aheads);
    long low = aheads.get(aheads.size() / 10);
    long high = aheads.get(aheads.size() - 1 - aheads.size() / 10);
    long median = aheads.get(aheads.size() / 2);
    return aheads.size() < MIN_CALLS || high - low > MIN_OFFSET
        ? OptionalLong.empty()
        : OptionalLong.of(Math.abs(median) < MIN_OFFSET ? 0 : median);
  }
}
