/**
 * The identity of a node: its X.509-SVID from the SPIFFE Workload API, and links with mutual TLS
 * 1.3. SVIDs are valid for about a minute. Connections outlive their SVID, and a node keeps its
 * SVID while the identity service is unavailable.
 *
 * <p>The package {@link io.meshspan.mesh.identity.service} issues the SVIDs. Private keys are never
 * logged or recorded.
 *
 * <p>Start with {@link NodeIdentity}.
 */
package io.meshspan.mesh.identity;
