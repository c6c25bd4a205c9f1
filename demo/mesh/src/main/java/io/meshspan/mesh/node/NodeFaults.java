package io.meshspan.mesh.node;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The faults that are injected into this node now. Thread-safe. */
final class NodeFaults {
  private static final Logger LOG = LoggerFactory.getLogger(NodeFaults.class);

  private final Map<NodeFault, Active> active = new ConcurrentHashMap<>();

  private volatile Consumer<NodeFault> hitListener = fault -> {};

  private record Active(Duration delay, Instant since, CountDownLatch end) {}

  synchronized void apply(NodeFaultCommand command) {
    Active previous = active.get(command.fault());
    CountDownLatch end = previous == null ? new CountDownLatch(1) : previous.end();
    if (command.isActive()) {
      active.put(command.fault(), new Active(command.delay(), Instant.now(), end));
    } else {
      active.remove(command.fault());
      end.countDown();
    }
    LOG.info("fault {}: {}", command.fault().text(), command.isActive() ? "begin" : "end");
  }

  boolean isOn(NodeFault fault) {
    return active.containsKey(fault);
  }

  /** Whether the fault is active, for an operation that it then affects. */
  boolean hits(NodeFault fault) {
    boolean isOn = isOn(fault);
    if (isOn) {
      hitListener.accept(fault);
    }
    return isOn;
  }

  void onHit(Consumer<NodeFault> listener) {
    hitListener = listener;
  }

  /** The delay that the fault causes; zero if it is not active. */
  Duration delayOf(NodeFault fault) {
    return Optional.ofNullable(active.get(fault)).map(Active::delay).orElse(Duration.ZERO);
  }

  /** When the fault started; empty if it is not active. */
  Optional<Instant> since(NodeFault fault) {
    return Optional.ofNullable(active.get(fault)).map(Active::since);
  }

  /**
   * Blocks the caller until the fault ends, or for a maximum time.
   *
   * @throws CancellationException if the thread is interrupted
   */
  void block(NodeFault fault, Duration atMost) {
    Active current = active.get(fault);
    if (current == null || !hits(fault)) {
      return;
    }
    try {
      var unused = current.end().await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while blocked by the fault " + fault.text());
    }
  }
}
