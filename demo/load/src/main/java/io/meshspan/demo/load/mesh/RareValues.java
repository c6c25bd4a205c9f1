package io.meshspan.demo.load.mesh;

/** Attribute values that occur about once in {@value #SPANS_APART} spans, to test searches. */
public final class RareValues {
  /** The average number of spans between two spans with the same rare value. */
  public static final int SPANS_APART = 200_000;

  /** A rare {@code mesh.destination.id}. */
  public static final String PEER = "relay-longyearbyen-1";

  /** A rare {@code messaging.message.id}; all others are unique to a message. */
  public static final String MESSAGE_ID = "m-00000000";

  /** A rare {@code contract.call.outcome}. */
  public static final String CALL_OUTCOME = "out_of_gas";

  private RareValues() {}
}
