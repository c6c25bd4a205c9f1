package io.meshspan.instrumentation.spiffe;

import java.io.IOException;
import javax.net.ssl.SSLSocket;

/**
 * The first exchange of a client with a server. With TLS 1.3 a client's handshake completes before
 * the server has verified the client's certificate: the server's first response shows that it was
 * accepted, an alert that it was not.
 *
 * @param <T> the type of the result
 */
@FunctionalInterface
public interface FirstExchange<T> {
  /** Reads at least one byte from the server. */
  T over(SSLSocket socket) throws IOException;
}
