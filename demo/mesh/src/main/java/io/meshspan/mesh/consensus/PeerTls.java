package io.meshspan.mesh.consensus;

import io.meshspan.mesh.topology.NodeId;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Mutual TLS between the members of the Raft group. Both managers are asked for every connection,
 * so certificates can be replaced at run time.
 *
 * @param keyManager has this node's certificate
 * @param trustManager checks the certificates of peers
 * @param nodeOf the node that a certificate belongs to; empty if it is not a node's
 */
public record PeerTls(
    X509ExtendedKeyManager keyManager,
    X509ExtendedTrustManager trustManager,
    Function<X509Certificate, Optional<NodeId>> nodeOf) {}
