package io.meshspan.mesh.node;

import io.meshspan.mesh.consensus.RaftFault;
import io.meshspan.mesh.topology.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Injects the faults that the parent process requests into the components of the node. Called by
 * one thread.
 */
final class FaultCommands {
  private final NodeContext context;
  private final Set<NodeId> partitionedFrom = new TreeSet<>();
  private final Set<NodeId> revoked = new TreeSet<>();

  FaultCommands(NodeContext context) {
    this.context = context;
  }

  /** Handles a line of standard input; ignores unknown commands. */
  void handle(String line) {
    NodeFaultCommand.parse(line).ifPresent(context.faults()::apply);
    LinkFaultCommand.parse(line, context.neighbours())
        .ifPresent(
            command -> context.transport().injectFault(command.neighbour(), command.fault()));
    PeerFaultCommand.parse(line, context.others()).ifPresent(this::handle);
    context.settings().injectFault(raftFault());
  }

  /** The links to a partitioned peer are cut by separate commands. */
  private void handle(PeerFaultCommand command) {
    if (command.isPartitioned()
        ? partitionedFrom.add(command.peer())
        : partitionedFrom.remove(command.peer())) {
      context.gossip().partitionFrom(partitionedFrom);
    }
    if (command.isRevoked() ? revoked.add(command.peer()) : revoked.remove(command.peer())) {
      context.identity().revoke(revoked);
      context.transport().reconnect(command.peer());
    }
  }

  private RaftFault raftFault() {
    NodeFaults faults = context.faults();
    return new RaftFault(
        partitionedFrom,
        faults.isOn(NodeFault.SPLIT_VOTE) ? otherBlocs(context.self(), context.others()) : Set.of(),
        faults.delayOf(NodeFault.SLOW_FOLLOWER),
        faults.isOn(NodeFault.SKIPPED_WRITE) ? NodeRegistration.keyOf(context.self()) : "");
  }

  /** The nodes of other blocs. Blocs are as large as possible without a majority. */
  static Set<NodeId> otherBlocs(NodeId self, Collection<NodeId> others) {
    int bloc = (others.size() + 1) / 2;
    return others.stream()
        .filter(other -> (other.number() - 1) / bloc != (self.number() - 1) / bloc)
        .collect(Collectors.toSet());
  }

  /**
   * Reopens all links while this node has a faulty certificate, since only new connections check
   * it.
   */
  void renewLinksIfCertificateIsFaulty() {
    if (context.faults().isOn(NodeFault.SVID_EXPIRY)
        || context.faults().isOn(NodeFault.UNTRUSTED_PEER)) {
      context.neighbours().forEach(context.transport()::reconnect);
    }
  }
}
