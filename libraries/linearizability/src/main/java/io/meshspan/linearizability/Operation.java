package io.meshspan.linearizability;

import java.util.Objects;

/**
 * One call of a client. Absent texts are "", so an empty value is the same as none.
 *
 * @param type {@code read}, {@code write}, {@code cas} or {@code append}; or the name of one of
 *     your own
 * @param isOwn whether it is an operation of your own, whatever its name
 * @param value what was written, appended or read; for an operation of your own, its argument
 * @param expected what a {@code cas} expected
 * @param result what an operation of your own returned
 * @param start the time of the call, in nanoseconds
 * @param end the time of the return. An operation that starts at this time is concurrent.
 * @param server the node that answered
 */
public record Operation(
    String key,
    String type,
    boolean isOwn,
    String value,
    String expected,
    String result,
    Outcome outcome,
    long start,
    long end,
    String client,
    String server) {
  static final String READ = "read";
  static final String WRITE = "write";
  static final String CAS = "cas";
  static final String APPEND = "append";

  /** How an operation ended. */
  public enum Outcome {
    /** It took effect between its start and its end. */
    OK,
    /** It had no effect. A model never sees it. */
    FAILED,
    /** It saw another value than the expected one, and changed nothing. */
    MISMATCH,
    /** It may take effect at any time after its start, or never. */
    UNKNOWN
  }

  /** Whether it has this type. */
  public boolean is(String name) {
    return type.equals(name);
  }

  /** Whether it has returned this, or null for nothing. With an unknown outcome, it may have. */
  public boolean mayHaveReturned(Object answer) {
    return outcome == Outcome.UNKNOWN || returned().equals(Objects.toString(answer, ""));
  }

  String returned() {
    return !isOwn && is(READ) ? value : result;
  }

  boolean isReadOnly() {
    return (!isOwn && is(READ)) || outcome == Outcome.MISMATCH;
  }

  /** The latest time at which it can take effect. */
  long deadline() {
    return outcome == Outcome.UNKNOWN ? Long.MAX_VALUE : end;
  }

  /** The value that a read or a {@code cas} compares the register with. */
  String compared() {
    return is(READ) ? value : expected;
  }
}
