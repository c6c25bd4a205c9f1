package io.meshspan.demo.launcher;

import io.meshspan.cli.common.UserErrorException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The faults of the reference mesh, which are commands to its processes. */
final class MeshFaults implements FaultEffects {
  /** Faults without effect unless the node forwards, submits, proves or trains meanwhile. */
  private static final Set<FaultKind> NEED_AN_OPERATION =
      Set.of(
          FaultKind.ROUTING_LOOP,
          FaultKind.REVERT,
          FaultKind.OUT_OF_GAS,
          FaultKind.STRAGGLER,
          FaultKind.LOCK_CONTENTION,
          FaultKind.POISON,
          FaultKind.FORGED_PROOF,
          FaultKind.STALE_MODEL);

  private final ReferenceMesh mesh;

  MeshFaults(ReferenceMesh mesh) {
    this.mesh = mesh;
  }

  @Override
  public List<FaultKind> kinds() {
    return FaultKind.OF_MESH;
  }

  @Override
  public String description(FaultKind kind) {
    return kind.description();
  }

  @Override
  public String symptoms(FaultKind kind) {
    return kind.symptoms();
  }

  @Override
  public void check(Fault fault) {
    if (fault.kind() != FaultKind.FULL_BUFFER) {
      return;
    }
    String ebpf = mesh.node(fault.target()).status().ebpf();
    if (!ebpf.equals("kernel")) {
      throw new UserErrorException(
          fault.target()
              + " has no eBPF in the kernel"
              + (ebpf.isEmpty() ? " yet" : " (ebpf=" + ebpf + ")")
              + "; see demo/mesh/README.md for the requirements.");
    }
  }

  @Override
  public boolean takeEffect(Fault fault) {
    return !NEED_AN_OPERATION.contains(fault.kind())
        || mesh.node(fault.target()).takeHit(fault.kind());
  }

  @Override
  public void apply(Fault fault, List<Fault> active) {
    boolean isStart = active.contains(fault);
    switch (fault.kind().mechanism()) {
      case SIGNAL, CLIENT ->
          throw new IllegalArgumentException(fault.text() + " is not a command to the mesh");
      case LINK -> updateLink(fault.target(), active);
      case PEERS -> {
        updatePeers(active);
        if (fault.kind() == FaultKind.STALE_READ) {
          sendToNodes(fault, isStart ? "begin" : "end");
        }
      }
      case IDENTITY -> {
        String command = isStart ? "begin" : "end";
        mesh.identity().send("FAULT " + fault.kind().text() + " " + fault.target(), command);
        sendToNodes(fault, command); // the node reconnects to present its new certificate
      }
      case COMMAND -> {
        boolean hasDelay = fault.kind().parameter() == FaultKind.Parameter.DELAY;
        String start = hasDelay ? "begin by_ms=" + fault.delay().toMillis() : "begin";
        sendToNodes(fault, isStart ? start : "end");
      }
    }
  }

  private void sendToNodes(Fault fault, String command) {
    for (MeshProcess node : mesh.nodes()) {
      if (fault.target().equals(node.name()) || fault.target().equals(Fault.MESH)) {
        node.send("FAULT " + fault.kind().text(), command);
      }
    }
  }

  /** Sends each node the state of its peers and links. */
  private void updatePeers(List<Fault> active) {
    for (MeshProcess node : mesh.nodes()) {
      for (MeshProcess peer : mesh.nodes()) {
        if (node != peer) {
          node.send(
              "PEER " + peer.name(),
              String.format(
                  "parted=%b revoked=%b",
                  LinkState.arePartitioned(node.name(), peer.name(), active),
                  isRevoked(peer.name(), active)));
        }
      }
    }
    mesh.links().forEach(link -> updateLink(link, active));
  }

  private static boolean isRevoked(String node, List<Fault> active) {
    return active.stream()
        .anyMatch(fault -> fault.kind() == FaultKind.REVOKED_PEER && fault.target().equals(node));
  }

  /** Sends both ends of a link its state. */
  private void updateLink(String link, List<Fault> active) {
    List<String> ends = Fault.ends(link);
    LinkState state = LinkState.of(link, active);
    String command =
        String.format(
            Locale.ROOT,
            "delay_ms=%d loss=%.6f cut=%b",
            state.delay().toMillis(),
            state.loss(),
            state.isCut());
    mesh.node(ends.get(0)).send("LINK " + ends.get(1), command);
    mesh.node(ends.get(1)).send("LINK " + ends.get(0), command);
  }
}
