package io.meshspan.cli.demo;

import io.meshspan.cli.command.ProgramName;
import io.meshspan.cli.command.UserErrorException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Starts and stops faults, by signals and commands to the processes of a demo. Thread-safe. */
final class FaultInjector {
  /** Faults without effect unless the node forwards, submits or trains meanwhile. */
  private static final Set<FaultKind> NEED_AN_OPERATION =
      Set.of(
          FaultKind.ROUTING_LOOP,
          FaultKind.REVERT,
          FaultKind.OUT_OF_GAS,
          FaultKind.STRAGGLER,
          FaultKind.POISON);

  private final FaultTargets targets;
  private final MeshProcess identity;
  private final FaultLog log;
  private final Map<Integer, ActiveFault> active = new TreeMap<>();
  private int lastNumber;

  record ActiveFault(int number, Fault fault, Instant end) {}

  FaultInjector(FaultTargets targets, MeshProcess identity, FaultLog log) {
    this.targets = targets;
    this.identity = identity;
    this.log = log;
  }

  /** The active faults in order of their start. */
  synchronized List<ActiveFault> active() {
    return List.copyOf(active.values());
  }

  synchronized List<ActiveFault> expired(Instant now) {
    return active().stream().filter(each -> !each.end().isAfter(now)).toList();
  }

  synchronized List<String> candidates(FaultKind kind) {
    return targets.candidates(kind);
  }

  /** Starts a fault. Throws {@link UserErrorException} if that is not possible. */
  synchronized ActiveFault start(Fault requested) {
    Fault fault =
        requested.target().equals(Fault.LEADER)
            ? requested.withTarget(targets.leader())
            : requested;
    checkNoConflict(fault);
    targets.check(fault);
    ActiveFault started = new ActiveFault(++lastNumber, fault, Instant.now().plus(fault.time()));
    var unused = takeEffect(fault); // a late hit of an earlier fault
    active.put(started.number(), started);
    try {
      apply(fault, true);
      log.started(started.number(), fault, Instant.now());
    } catch (UserErrorException e) {
      undo(started); // every fault must be in the log
      throw e;
    }
    return started;
  }

  /** Ends a fault before its time. */
  synchronized ActiveFault stop(int number) {
    ActiveFault fault = active.get(number);
    if (fault == null) {
      throw new UserErrorException(
          "Fault "
              + number
              + " is not active; see \""
              + ProgramName.commandLine("fault list")
              + "\".");
    }
    undo(fault);
    log.ended(number, fault.fault(), Instant.now(), takeEffect(fault.fault()));
    return fault;
  }

  private boolean takeEffect(Fault fault) {
    return !NEED_AN_OPERATION.contains(fault.kind())
        || targets.node(fault.target()).takeHit(fault.kind());
  }

  /** Ends all faults, even if the log is not writable. */
  synchronized void stopAll() {
    for (ActiveFault each : active()) {
      try {
        stop(each.number());
      } catch (UserErrorException e) {
        // The fault has ended nevertheless.
      }
    }
  }

  private void undo(ActiveFault fault) {
    active.remove(fault.number());
    apply(fault.fault(), false);
  }

  /** Rejects a second fault of the same kind, or a second signal, for the same target. */
  private void checkNoConflict(Fault fault) {
    for (ActiveFault other : active.values()) {
      FaultKind kind = other.fault().kind();
      boolean areSignals =
          kind.mechanism() == FaultKind.Mechanism.SIGNAL
              && fault.kind().mechanism() == FaultKind.Mechanism.SIGNAL;
      if (other.fault().target().equals(fault.target()) && (kind == fault.kind() || areSignals)) {
        throw new UserErrorException(
            String.format(
                "Fault %d, %s, is active: stop it first with \"%s\".",
                other.number(),
                other.fault().text(),
                ProgramName.commandLine("fault stop " + other.number())));
      }
    }
  }

  private void apply(Fault fault, boolean isStart) {
    String target = fault.target();
    switch (fault.kind().mechanism()) {
      case SIGNAL -> signal(fault, isStart);
      case LINK -> updateLink(target);
      case PEERS -> updatePeers();
      case IDENTITY -> {
        String command = isStart ? "begin" : "end";
        identity.send("FAULT " + fault.kind().text() + " " + target, command);
        sendToNodes(fault, command); // the node reconnects to present its new certificate
      }
      case COMMAND -> {
        boolean hasDelay = fault.kind().parameter() == FaultKind.Parameter.DELAY;
        String start = hasDelay ? "begin by_ms=" + fault.delay().toMillis() : "begin";
        sendToNodes(fault, isStart ? start : "end");
      }
    }
  }

  private void signal(Fault fault, boolean isStart) {
    MeshProcess node = targets.node(fault.target());
    if (fault.kind() == FaultKind.KILL) {
      if (isStart) {
        node.kill();
      } else {
        node.restartNow();
      }
    } else if (isStart) {
      node.pause(fault.time());
    } else {
      node.resume();
    }
  }

  private void sendToNodes(Fault fault, String command) {
    for (MeshProcess node : targets.nodes()) {
      if (fault.target().equals(node.name()) || fault.target().equals(Fault.MESH)) {
        node.send("FAULT " + fault.kind().text(), command);
      }
    }
  }

  /** Sends each node the state of its peers and links under all active faults. */
  private void updatePeers() {
    for (MeshProcess node : targets.nodes()) {
      for (MeshProcess peer : targets.nodes()) {
        if (node != peer) {
          node.send(
              "PEER " + peer.name(),
              String.format(
                  "parted=%b revoked=%b",
                  arePartitioned(node.name(), peer.name()), isRevoked(peer.name())));
        }
      }
    }
    targets.links().forEach(this::updateLink);
  }

  private boolean arePartitioned(String one, String other) {
    return active.values().stream()
        .map(ActiveFault::fault)
        .filter(fault -> fault.kind() == FaultKind.PARTITION)
        .anyMatch(fault -> fault.group().contains(one) != fault.group().contains(other));
  }

  private boolean isRevoked(String node) {
    return active.values().stream()
        .map(ActiveFault::fault)
        .anyMatch(fault -> fault.kind() == FaultKind.REVOKED_PEER && fault.target().equals(node));
  }

  /** Sends both ends of a link its state under all active faults. */
  private void updateLink(String link) {
    List<String> ends = Fault.ends(link);
    long delayMillis = 0;
    double loss = 0;
    boolean isCut = arePartitioned(ends.get(0), ends.get(1));
    for (ActiveFault each : active.values()) {
      Fault fault = each.fault();
      if (fault.target().equals(link)) {
        delayMillis += fault.kind() == FaultKind.DELAY ? fault.delay().toMillis() : 0;
        loss = fault.kind() == FaultKind.DROP ? fault.share() : loss;
        isCut |= fault.kind() == FaultKind.CUT;
      }
    }
    String state =
        String.format(Locale.ROOT, "delay_ms=%d loss=%.6f cut=%b", delayMillis, loss, isCut);
    targets.node(ends.get(0)).send("LINK " + ends.get(1), state);
    targets.node(ends.get(1)).send("LINK " + ends.get(0), state);
  }
}
