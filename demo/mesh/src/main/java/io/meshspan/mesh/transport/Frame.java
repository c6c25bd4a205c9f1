package io.meshspan.mesh.transport;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.topology.NodeId;

/** A unit of data that neighbours send over their link. */
public sealed interface Frame {

  /** The first frame in each direction: the sender's name. */
  record Hello(NodeId node) implements Frame {}

  /** Measures the link; the neighbour replies at once. */
  record Probe(long number) implements Frame {}

  /** The reply to the probe with the same number. */
  record ProbeReply(long number) implements Frame {}

  /**
   * A request that the neighbour answers.
   *
   * @param number identifies the response
   * @param trace the span that sends the request
   */
  record Request(long number, TraceContext trace, Bytes content) implements Frame {}

  /** The response to the request with the same number. */
  record Response(long number, Bytes content) implements Frame {}

  /**
   * A message that nodes forward to its destination.
   *
   * @param id unique, and the same on every hop
   * @param source the first sender
   * @param type what the message is for
   * @param hop number of this hop, 1 to {@link #MAX_HOPS}
   * @param trace the PRODUCER span of this hop
   */
  record Message(
      String id,
      NodeId source,
      NodeId destination,
      String type,
      int hop,
      TraceContext trace,
      String body)
      implements Frame {
    /** A message is dropped after this many hops: it is in a loop. */
    public static final int MAX_HOPS = 16;

    public Message {
      if (hop < 1 || hop > MAX_HOPS) {
        throw new IllegalArgumentException("hop must be 1 to " + MAX_HOPS + ", got " + hop);
      }
    }

    /** The same message for another hop. */
    public Message forHop(int newHop, TraceContext newTrace) {
      return new Message(id, source, destination, type, newHop, newTrace, body);
    }
  }
}
