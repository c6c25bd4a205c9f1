package io.meshspan.instrumentation.spiffe;

import io.spiffe.spiffeid.SpiffeId;
import javax.net.ssl.SSLSocket;

/**
 * A connection with an authenticated peer.
 *
 * @param peer the peer's SPIFFE ID
 * @param socket the TLS socket
 */
public record AuthenticatedSocket(SpiffeId peer, SSLSocket socket) {}
