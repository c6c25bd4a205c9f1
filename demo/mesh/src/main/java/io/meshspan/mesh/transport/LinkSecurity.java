package io.meshspan.mesh.transport;

import io.meshspan.mesh.topology.NodeId;
import java.io.IOException;
import java.net.Socket;

/**
 * Secures a TCP connection between two nodes that authenticate each other. The caller closes the
 * TCP socket.
 */
public interface LinkSecurity {
  /**
   * Secures a connection that this node opened.
   *
   * @param neighbour the node that has to be at the other end
   * @return the result of the greeting. It is exchanged within this call, since only the other
   *     side's answer shows that it accepts this node.
   * @throws javax.net.ssl.SSLException if one side rejects the other
   * @throws IOException if the connection ends, or this node has no certificate
   */
  <T> T dialled(Socket tcp, NodeId neighbour, Greeting<T> greeting) throws IOException;

  /**
   * Secures a connection that a neighbour opened.
   *
   * @return the result of the greeting
   * @throws javax.net.ssl.SSLException if one side rejects the other
   * @throws IOException if the connection ends, or this node has no certificate
   */
  <T> T accepted(Socket tcp, Greeting<T> greeting) throws IOException;

  /** The first exchange on a secured connection. */
  @FunctionalInterface
  interface Greeting<T> {
    /**
     * Exchanges the greetings.
     *
     * @param secured to read from and write to
     * @param proven the other node, as its certificate names it
     */
    T exchange(Socket secured, NodeId proven) throws IOException;
  }
}
