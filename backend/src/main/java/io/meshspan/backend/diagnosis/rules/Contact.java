package io.meshspan.backend.diagnosis.rules;

import io.meshspan.store.TraceId;

/**
 * Proof that one node has heard another: a span whose parent is on that node.
 *
 * @param at about when the child started. Its end would hide a partition, since calls that time out
 *     end seconds later.
 * @param offset the child's start minus the parent's, each by the clock of its node
 * @param isHop whether the child is a message that crossed one link
 * @param isLinked whether the parent is in another trace
 */
record Contact(
    Node from, Node to, long at, long offset, boolean isHop, boolean isLinked, TraceId trace) {
  /** About when the parent started. The nodes may have lost contact right afterwards. */
  long earliest() {
    return at - Math.min(Math.max(0, offset), at);
  }
}
