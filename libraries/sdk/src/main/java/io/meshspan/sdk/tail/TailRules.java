package io.meshspan.sdk.tail;

import io.meshspan.sdk.sampling.RejectionThreshold;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines which traces are kept. Immutable.
 *
 * @param keepsErrors keeps traces with a span of status ERROR
 * @param keepsSlow keeps traces with an unusually slow local root
 * @param rules keeps traces with a matching span
 * @param share the ratio of other traces to keep, 0 to 1, by their randomness
 */
record TailRules(boolean keepsErrors, boolean keepsSlow, List<KeepRule> rules, double share) {
  TailRules {
    rules = List.copyOf(rules);
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("the share must be 0 to 1, got " + share);
    }
  }

  /**
   * Parses comma-separated rules: {@code errors,slow,raft.leader_election}.
   *
   * @throws IllegalArgumentException for an invalid rule
   */
  static TailRules parse(String keep, double share) {
    boolean errors = false;
    boolean slow = false;
    List<KeepRule> rules = new ArrayList<>();
    for (String each : keep.split(",", -1)) {
      String text = each.strip();
      if (text.equals("errors")) {
        errors = true;
      } else if (text.equals("slow")) {
        slow = true;
      } else if (!text.isEmpty()) {
        rules.add(KeepRule.parse(text));
      }
    }
    return new TailRules(errors, slow, rules, share);
  }

  /** Whether a trace with this span is kept. Slow spans are detected elsewhere. */
  boolean keeps(SpanData span) {
    if (keepsErrors && span.getStatus().getStatusCode() == StatusCode.ERROR) {
      return true;
    }
    for (KeepRule each : rules) {
      if (each.matches(span)) {
        return true;
      }
    }
    return false;
  }

  /** The threshold for traces that no rule keeps. */
  RejectionThreshold threshold() {
    return RejectionThreshold.keeping(share);
  }
}
