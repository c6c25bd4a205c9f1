package io.meshspan.mesh.ledger;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;

/** Sends requests to neighbours. */
@FunctionalInterface
public interface NeighbourRequests {
  /**
   * Sends a request and waits for the response.
   *
   * @param trace context of the requesting span
   * @throws IOException if there is no response
   */
  Bytes send(NodeId neighbour, Bytes question, TraceContext trace) throws IOException;
}
