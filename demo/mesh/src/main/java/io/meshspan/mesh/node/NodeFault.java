package io.meshspan.mesh.node;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The faults that can be injected into a node, except those of links. */
enum NodeFault {
  /** Syncs of the Raft log are slow, and so are responses to the leader. */
  SLOW_FOLLOWER,
  /** The node ignores leaders, and candidates outside its bloc. */
  SPLIT_VOTE,
  /** The node does not apply the writes of one setting. */
  SKIPPED_WRITE,
  /** The node answers its client's reads from its own replica. */
  STALE_READ,
  /** The node sends messages back to where they came from. */
  ROUTING_LOOP,
  /** The node gets expired certificates. */
  SVID_EXPIRY,
  /** The node gets certificates of an unknown authority. */
  UNTRUSTED_PEER,
  /** The node's clock is slow, and so are the times of its spans. */
  CLOCK_SKEW,
  /** The node reports round-trip times that the contract rejects. */
  REVERT,
  /** The node's calls have too little gas. */
  OUT_OF_GAS,
  /** The node makes Merkle proofs from a damaged copy of the block. */
  FORGED_PROOF,
  /** The node votes only on its own proposals. */
  MISSED_QUORUM,
  /** Training takes longer than a round. */
  STRAGGLER,
  /** Training waits for a lock that a background thread holds. */
  LOCK_CONTENTION,
  /** The node sends poisoned model updates. */
  POISON,
  /** The node keeps training on an old model. */
  STALE_MODEL,
  /** The sensors of the autonomic loop hang. */
  STALL,
  /** The node makes more system calls than fit the ring buffer in the kernel. */
  FULL_BUFFER;

  /** The name in commands, for example {@code out-of-gas}. */
  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Optional<NodeFault> parse(String text) {
    return Arrays.stream(values()).filter(fault -> fault.text().equals(text)).findFirst();
  }
}
