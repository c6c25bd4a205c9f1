/**
 * The identity service: a certificate authority for the mesh's trust domain with the SPIFFE
 * Workload API (X.509 profile). It has a Unix domain socket per node, in a directory that only its
 * owner can access. Access to the socket is what authenticates a node. Without Unix domain sockets
 * it listens on loopback ports, where any user of the machine can get any node's identity.
 *
 * <p>Each SVID has its own key and is replaced after half of its lifetime. Only the owner can read
 * the root's key. The log has the serial number and validity of each SVID, but no keys.
 *
 * <p>Unlike SPIRE, it has no other attestation and no federation. Start with {@link
 * IdentityService}.
 */
package io.meshspan.mesh.identity.service;
