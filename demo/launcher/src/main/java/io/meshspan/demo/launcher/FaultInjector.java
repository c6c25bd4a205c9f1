package io.meshspan.demo.launcher;

import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.common.UserErrorException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Starts and stops faults, and keeps the log of them. Thread-safe. */
final class FaultInjector {
  private final FaultTargets targets;
  private final FaultEffects effects;
  private final FaultLog log;
  private final Map<Integer, ActiveFault> active = new TreeMap<>();
  private int lastNumber;

  record ActiveFault(int number, Fault fault, Instant end) {}

  FaultInjector(FaultTargets targets, FaultEffects effects, FaultLog log) {
    this.targets = targets;
    this.effects = effects;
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

  /**
   * Starts a fault. Throws {@link UserErrorException} if that is not possible. It waits for a
   * leader without the lock, since another fault may have to end first.
   */
  ActiveFault start(Fault requested, Duration electionTimeout) {
    requested.kind().checkAmong(effects.kinds());
    return startNow(
        requested.target().equals(Fault.LEADER) && !requested.kind().isOfClients()
            ? requested.withTarget(targets.awaitLeader(electionTimeout))
            : requested);
  }

  private synchronized ActiveFault startNow(Fault fault) {
    checkNoConflict(fault);
    targets.check(fault);
    effects.check(fault);
    ActiveFault started = new ActiveFault(++lastNumber, fault, Instant.now().plus(fault.time()));
    var unused = effects.takeEffect(fault); // a late hit of an earlier fault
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
    log.ended(number, fault.fault(), Instant.now(), effects.takeEffect(fault.fault()));
    return fault;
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
    if (fault.kind().mechanism() == FaultKind.Mechanism.SIGNAL) {
      signal(fault, isStart);
    } else {
      effects.apply(fault, active.values().stream().map(ActiveFault::fault).toList());
    }
  }

  private void signal(Fault fault, boolean isStart) {
    DemoProcess node = targets.node(fault.target());
    if (fault.kind() == FaultKind.LOCKED_DIRECTORY && node instanceof BrokerProcess broker) {
      if (isStart) {
        broker.lockDirectory();
      } else {
        broker.unlockDirectory();
      }
    } else if (fault.kind() == FaultKind.KILL) {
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
}
