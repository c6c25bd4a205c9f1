/**
 * Traces a server of a ZooKeeper ensemble. ZooKeeper is not on the class path: advice passes its
 * objects as {@code Object}, and {@code Fields} lists what is read from them. Nothing here takes a
 * lock of ZooKeeper. Hot, once for each write or packet: {@code Proposals} and {@code
 * QuorumLinks.onLeaderPacket}. Internal.
 */
package io.meshspan.instrumentation.zookeeper;
