package io.meshspan.sdk;

import java.util.Objects;

/**
 * Whether spans are exported, and why not.
 *
 * @param state the result of the start
 * @param detail a phrase for a log or a health page: the destination, or the reason for none
 */
public record TracingStatus(State state, String detail) {
  /** The result of a start. */
  public enum State {
    EXPORTING,
    /** Spans go to an OpenTelemetry that was active before: an agent, or an earlier start. */
    JOINED,
    /** Tracing is turned off by a setting. */
    DISABLED,
    /** The start failed; the log has the reason. */
    FAILED
  }

  /** Both values are required. */
  public TracingStatus {
    Objects.requireNonNull(state, "state");
    Objects.requireNonNull(detail, "detail");
  }

  /** Whether spans are recorded and exported. */
  public boolean isTracing() {
    return state == State.EXPORTING || state == State.JOINED;
  }
}
