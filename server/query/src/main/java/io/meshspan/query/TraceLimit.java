package io.meshspan.query;

import io.meshspan.store.model.Trace;
import java.util.EnumMap;
import java.util.Map;

/**
 * Selects the traces to return when a search finds too many. Stateful: use an instance for one
 * search only.
 */
public interface TraceLimit {
  enum Choice {
    SHOW,
    /** Omits the trace; later ones may be shown. */
    LEAVE_OUT,
    /** Ends the search. */
    STOP
  }

  /** Decides about the next trace, newest first. */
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
    Map<TraceGroup, Integer> found = new EnumMap<>(TraceGroup.class);
    long[] seen = new long[1];
    return trace -> {
      seen[0]++;
      TraceGroup group = TraceGroup.of(trace);
      if (found.merge(group, 1, Integer::sum) <= limit) {
        return Choice.SHOW;
      }
      boolean isEnough = group == TraceGroup.REQUEST || seen[0] > 10L * limit;
      return isEnough ? Choice.STOP : Choice.LEAVE_OUT;
    };
  }
}
