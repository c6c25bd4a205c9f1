package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.topology.node.Node;

/**
 * The value that one span gives the attribute of an invariant.
 *
 * @param end the span's end, by its sender's clock
 * @param at when it arrived, by the backend's clock
 * @param isWrite whether the span has created the value
 */
record ReportedValue(
    String value, ComparedProcess sender, long end, long at, SpanRef span, boolean isWrite) {
  Node node() {
    return sender.run.node();
  }

  /** Whether redaction has replaced the value by a keyed hash. */
  boolean isHashed() {
    return value.startsWith("hmac:");
  }
}
