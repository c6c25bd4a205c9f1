package io.meshspan.diagnosis.topology;

/** How a fault gets from one finding to another, from the closest route to the farthest. */
public enum Route {
  /** Traces show that the bad requests of one pass through the other, or a shortage preceded it. */
  TRACED,
  /** Both are about the same subject, or share a node. */
  SAME_PLACE,
  /** One is about a cluster or a Raft group, and the other about its member. */
  MEMBERSHIP,
  /** One calls, consumes from, follows or is a replica of the other. */
  DEPENDENCY
}
