package io.meshspan.mesh.transport;

/** The result of sending a frame. */
public enum SendOutcome {
  /** The frame is queued; it is lost if the link goes down. */
  ACCEPTED,
  /** There is no connection to the neighbour. */
  LINK_DOWN,
  /** The link's queue is full. */
  QUEUE_FULL
}
