/**
 * Settings that all nodes agree on, replicated by Raft (Apache Ratis). Every node is a server and a
 * client of one group. Other entries of the log, like those of the ledger, go to an {@link
 * EntryReader} in log order.
 *
 * <p>Peers authenticate each other by TLS ({@link PeerTls}). This package does not know what the
 * settings mean, or where certificates come from.
 */
package io.meshspan.mesh.consensus;
