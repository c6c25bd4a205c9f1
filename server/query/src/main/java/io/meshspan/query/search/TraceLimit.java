package io.meshspan.query.search;

import io.meshspan.store.model.Trace;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Selects the traces to return when a search finds too many. Stateful: use an instance for one
 * search only.
 */
public interface TraceLimit {
  /** A limit stops the search after this many times as many traces as it shows of a group. */
  int MAX_READ_PER_SHOWN = 10;

  enum Choice {
    SHOW,
    /** Omits the trace; later ones may be shown. */
    LEAVE_OUT,
    /** Ends the search. */
    STOP
  }

  /** Decides about the next trace, in the order of the search. */
  Choice next(Trace trace);

  /** Shows the newest traces. */
  static TraceLimit newest(int limit) {
    int[] found = new int[1];
    return trace -> found[0]++ < limit ? Choice.SHOW : Choice.STOP;
  }

  /**
   * Shows the newest traces of each {@link TraceGroup}, so that heartbeats do not hide requests.
   * Stops when there are enough requests, or after ten times as many traces.
   */
  static TraceLimit newestOfEachGroup(int limit) {
    return ofEach(limit, TraceGroup::of);
  }

  /** Like {@link #newestOfEachGroup}, but single spans count as requests. */
  static TraceLimit withStreamsApart(int limit) {
    return ofEach(
        limit,
        trace ->
            TraceGroup.of(trace) == TraceGroup.STREAM ? TraceGroup.STREAM : TraceGroup.REQUEST);
  }

  private static TraceLimit ofEach(int limit, Function<Trace, TraceGroup> groupOf) {
    Map<TraceGroup, Integer> found = new EnumMap<>(TraceGroup.class);
    long[] seen = new long[1];
    return trace -> {
      seen[0]++;
      TraceGroup group = groupOf.apply(trace);
      if (found.merge(group, 1, Integer::sum) <= limit) {
        return Choice.SHOW;
      }
      boolean isEnough = group == TraceGroup.REQUEST || seen[0] > (long) MAX_READ_PER_SHOWN * limit;
      return isEnough ? Choice.STOP : Choice.LEAVE_OUT;
    };
  }
}
