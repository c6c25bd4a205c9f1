/**
 * Traces a server of a ZooKeeper ensemble. ZooKeeper is not on the class path: advice passes its
 * objects as {@code Object}, and {@code ZkAccessors} lists what is read from them. Nothing here
 * takes a lock of ZooKeeper. Hot paths, called for every write or packet: {@code ZabProposals} and
 * {@code QuorumLinks.onLeaderPacket}. Internal.
 */
package io.meshspan.instrumentation.zookeeper;
