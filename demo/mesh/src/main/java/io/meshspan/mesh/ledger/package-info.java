/**
 * The ledger: blocks of transactions in the order of the replicated log. Every node makes the same
 * blocks, as only the log decides where a block ends: by size, or by an entry that cuts it. A node
 * that was away imports the missing blocks from a neighbour, validates them, and then follows the
 * log again.
 *
 * <p>Independent of consensus library, network and virtual machine: see {@link
 * io.meshspan.mesh.ledger.NeighbourRequests} and {@link
 * io.meshspan.mesh.ledger.TransactionExecutor}.
 */
package io.meshspan.mesh.ledger;
