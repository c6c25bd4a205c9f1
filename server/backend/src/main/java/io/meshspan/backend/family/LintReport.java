package io.meshspan.backend.family;

import io.meshspan.model.Json;
import java.util.List;

/**
 * The result of comparing spans with the registry.
 *
 * @param spansChecked the spans that a family declares
 * @param otherSpans the rest, of which only the times are checked
 * @param isPartial whether there were too many problems to list
 */
public record LintReport(
    long spansChecked, long otherSpans, List<Problem> problems, boolean isPartial) {
  /**
   * A mistake that a sender has made in one or more spans.
   *
   * @param node the resource's node ID, pod, instance or host; "" without one
   * @param span the span's name; "" for a clock
   * @param traceId of a recent such span
   * @param lastSeen by the backend's clock
   */
  public record Problem(
      String service,
      String node,
      String span,
      String type,
      String message,
      long spanCount,
      String traceId,
      String spanId,
      @Json.UnixNano long lastSeen) {}
}
