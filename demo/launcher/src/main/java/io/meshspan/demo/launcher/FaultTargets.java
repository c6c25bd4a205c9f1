package io.meshspan.demo.launcher;

import io.meshspan.cli.common.UserErrorException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The nodes, links and clients of a demo, as targets of faults. */
final class FaultTargets {
  private static final long POLL_NANOS = 100_000_000;

  private final DemoSystem system;

  FaultTargets(DemoSystem system) {
    this.system = system;
  }

  DemoProcess node(String name) {
    return system.nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new UserErrorException(
                    "Unknown node " + name + "; there are " + String.join(", ", names()) + "."));
  }

  private List<String> names() {
    return system.nodes().stream().map(DemoProcess::name).toList();
  }

  /** Waits until a node is up and leads. Throws {@link UserErrorException} after the timeout. */
  String awaitLeader(Duration timeout) {
    long start = System.nanoTime();
    while (true) {
      Optional<DemoProcess> leader = system.leader().map(DemoSystem.Leader::node);
      if (leader.filter(DemoProcess::isReady).isPresent()) {
        return leader.get().name();
      } else if (System.nanoTime() - start >= timeout.toNanos()) {
        throw new UserErrorException(
            "There is no leader; end the faults that prevent an election, or specify a node.");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** All valid targets for a kind of fault. Groups are minorities of adjacent node numbers. */
  List<String> candidates(FaultKind kind) {
    return switch (kind.target()) {
      case NODE -> names();
      case LINK -> List.copyOf(system.links());
      case GROUP -> {
        List<String> names = names();
        int size = (names.size() - 1) / 2;
        yield IntStream.rangeClosed(0, names.size() - size)
            .mapToObj(first -> String.join(",", names.subList(first, first + size)))
            .toList();
      }
      case MESH -> List.of(Fault.MESH);
      case CONSUMER_GROUP -> ClientsProcess.GROUPS;
      case TOPIC -> List.of(ClientsProcess.TOPIC);
    };
  }

  /** Throws {@link UserErrorException} if the target does not support the fault. */
  void check(Fault fault) {
    String target = fault.target();
    switch (fault.kind().target()) {
      case NODE -> checkNode(fault.kind(), node(target));
      case LINK -> {
        if (!system.links().contains(target)) {
          throw new UserErrorException(
              "Unknown link " + target + "; there are " + String.join(", ", system.links()) + ".");
        }
      }
      case GROUP -> {
        fault.group().forEach(this::node);
        if (fault.group().size() == system.nodes().size()) {
          throw new UserErrorException(
              "A partition must leave at least one node on the other side.");
        }
      }
      case MESH -> {
        if (!target.equals(Fault.MESH)) {
          throw new UserErrorException(
              fault.kind().text() + " needs the target mesh, not " + target + ".");
        }
      }
      case CONSUMER_GROUP -> checkName(fault, "the consumer group");
      case TOPIC -> checkName(fault, "the topic");
    }
  }

  private void checkName(Fault fault, String noun) {
    List<String> names = candidates(fault.kind());
    if (!names.contains(fault.target())) {
      throw new UserErrorException(
          "%s needs %s %s, not %s."
              .formatted(fault.kind().text(), noun, String.join(" or ", names), fault.target()));
    }
  }

  private static void checkNode(FaultKind kind, DemoProcess node) {
    if (!node.isReady()) {
      throw new UserErrorException(node.name() + " is not up; wait until it is.");
    }
    if (kind == FaultKind.PAUSE && !node.supportsSignals()) {
      throw new UserErrorException(
          "This system cannot pause processes (SIGSTOP); use kill, or partition "
              + node.name()
              + ".");
    }
  }
}
