package io.meshspan.mesh.forwarding;

import io.meshspan.mesh.transport.Frame;

/** Decides which messages a node may send or forward. Thread-safe; must not block. */
@FunctionalInterface
public interface MessagePolicy {
  /**
   * Whether a message may be sent.
   *
   * @param bytes the length of its frame
   */
  boolean allows(Frame.Message message, int bytes);
}
