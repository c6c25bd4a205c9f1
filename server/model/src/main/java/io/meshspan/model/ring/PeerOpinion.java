package io.meshspan.model.ring;

/** The state of a peer according to one node. */
public enum PeerOpinion {
  UP,
  /** Marked up, but it does not answer. The system's own tools do not show this. */
  SILENT,
  /** Marked down by the failure detector. */
  DOWN,
  /** It has announced a stop. */
  STOPPED
}
