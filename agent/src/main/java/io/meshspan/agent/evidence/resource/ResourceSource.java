package io.meshspan.agent.evidence.resource;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.EvidenceSource;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.api.runtime.ShortageScope;
import io.meshspan.api.runtime.ShortageSign;
import io.meshspan.sdk.threads.DaemonThreads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/** Reads the probes that are due, and reports shortages and the use of resources. */
public final class ResourceSource implements EvidenceSource {
  private static final int ROUND_SECONDS = 5;
  private static final long MIN_PAUSE = 3_000_000_000L;

  private final CopyOnWriteArrayList<ProbeHistory> histories = new CopyOnWriteArrayList<>();
  private final Thread thread = DaemonThreads.create("meshspan-volumes", this::readSlowProbes);
  private final TextFilter filter;
  private final LinuxProbes linux;
  private final BooleanSupplier isThorough;
  private final BooleanSupplier isTcpSuspended;
  private final DoubleSupplier seconds;
  private Long polledAt;
  private double clock;
  private double roundAt;
  private long rounds;
  private boolean isLinux;
  private volatile boolean isClosed;

  /**
   * While {@code isThorough} holds, all probes are read every ten seconds. Each reading takes its
   * time from {@code nanoTime}, since the JVM may pause during a poll.
   */
  public ResourceSource(
      TextFilter filter,
      Path proc,
      BooleanSupplier isThorough,
      BooleanSupplier isTcpSuspended,
      LongSupplier nanoTime) {
    long origin = nanoTime.getAsLong();
    this.seconds = () -> (nanoTime.getAsLong() - origin) / 1e9;
    this.isThorough = isThorough;
    this.isTcpSuspended = isTcpSuspended;
    this.filter = filter;
    this.linux = new LinuxProbes(proc);
  }

  @Override
  public void poll(long now, Consumer<EvidenceReport> reports) {
    long gap = polledAt == null ? 0 : now - polledAt;
    polledAt = now;
    clock += gap / 1e9;
    if (isClosed || (clock - roundAt < ROUND_SECONDS - 0.5 && gap < MIN_PAUSE)) {
      return;
    }
    roundAt = clock;
    if (rounds++ == 0) {
      start(); // A short-lived process never loads the management classes.
    }
    boolean readsAll = rounds % 2 == 1 && isThorough.getAsBoolean();
    boolean hasMoved = isLinux && rounds % 2 == 1 && linux.hasMoved();
    for (ProbeHistory each : histories) {
      if (hasMoved && each.probe.scope() == ShortageScope.CONTAINER) {
        each.total = Double.NaN;
      }
      boolean isDue = readsAll || (rounds - 1) * ROUND_SECONDS % each.period == 0;
      try { // after a pause, all probes tell at once what the process lacked
        if ((isDue || gap >= MIN_PAUSE) && each.read(seconds)) {
          reports.accept(each.toReport(filter));
        }
      } catch (SecurityException | UnsupportedOperationException e) {
        histories.remove(each); // a sandbox may log each refusal
      }
    }
    if (rounds % 6 == 1) {
      reports.accept(use());
    }
  }

  private void start() {
    try {
      new JvmProbes().addTo(this::add);
    } catch (LinkageError | RuntimeException e) {
      // The runtime lacks a module, or a sandbox refuses. The other probes work.
    }
    isLinux = !linux.read("self/stat").isEmpty();
    if (isLinux) {
      linux.all().forEach(this::add);
    }
    thread.start();
  }

  private void add(Probe probe) {
    histories.add(new ProbeHistory(probe));
  }

  private EvidenceReport use() {
    var known = new ArrayList<>(histories);
    known.removeIf(it -> it.probe.sign() != ShortageSign.USE || !(it.value >= 0));
    List<String> names = known.stream().map(it -> it.probe.resource()).toList();
    long[] used = known.stream().mapToLong(it -> (long) it.value).toArray();
    long[] limits = known.stream().mapToLong(it -> Math.max(0, (long) it.limit)).toArray();
    List<String> unwatched =
        new ArrayList<>(isLinux ? List.of() : List.of("processors", "descriptors", "host"));
    if (histories.stream()
        .noneMatch(
            it -> it.probe.resource().equals("heap") && it.probe.sign() == ShortageSign.USE)) {
      unwatched.add("heap"); // the collector's pools are unknown, as are OpenJ9's
    }
    if (isTcpSuspended.getAsBoolean()) {
      unwatched.add("network");
    }
    return spans -> spans.resources().names(names).used(used).limits(limits).unwatched(unwatched);
  }

  private void readSlowProbes() {
    SlowProbes probes = new SlowProbes();
    for (long seconds = 15; !isClosed; seconds += 10) {
      try {
        probes.read(linux.proc, seconds, this::add);
      } catch (SecurityException e) {
        return;
      } catch (Exception | Error e) {
        // Most likely the heap is full. The application's handler might end the process.
      }
      DaemonThreads.park(10_000_000_000L);
    }
  }

  @Override
  public boolean isAlarmed(long now) {
    return histories.stream().anyMatch(ProbeHistory::isAlarmed);
  }

  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
  }
}
