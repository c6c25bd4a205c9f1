package io.meshspan.diagnosis.contact;

import io.meshspan.diagnosis.node.Node;

/**
 * Proof that one node has heard another: a span whose parent is on that node.
 *
 * @param offset the child's start minus the parent's, each by the clock of its node
 * @param callerWaited if the child answers a call, the duration of that call; else {@link #NO_CALL}
 *     or {@link #FAILED_CALL}
 */
public record Contact(Node from, Child child, long offset, long callerWaited) {
  public static final long NO_CALL = -1;
  public static final long FAILED_CALL = -2;

  public Node to() {
    return child.node();
  }

  /** Whether a client span of {@code from} was answered by the child. */
  public boolean isCall() {
    return callerWaited != NO_CALL;
  }

  /**
   * About when the child started, in the backend's time. Its end would hide a partition, since
   * calls that time out end seconds later.
   */
  public long at() {
    return child.arrivedAt() - Math.min(child.duration(), child.arrivedAt());
  }

  /** About when the parent started. The nodes may have lost contact right afterwards. */
  public long earliest() {
    return at() - Math.min(Math.max(0, offset), at());
  }
}
