package io.meshspan.instrumentation.ratis;

import io.meshspan.api.Meshspan;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * The traced divisions of one or more servers. While there are any, a daemon thread ends overdue
 * spans and reads the statuses five times per second. During an election or a measured flush it
 * also polls every few milliseconds, because Ratis reports neither a lost election nor the end of a
 * flush. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the tasks handle their exceptions
final class DivisionRegistry {
  private static final long SWEEP_MILLIS = 200;
  private static final long POLL_MILLIS = 3;
  private static final int SWEEPS_PER_SECOND = (int) (1000 / SWEEP_MILLIS);

  /** With more divisions than this, each repeats an unchanged status less often. */
  private static final int MAX_STATUSES_PER_SECOND = 100;

  private final Meshspan meshspan;
  private final RatisErrorGuard guard;
  private final String threadName;
  private final Map<RaftGroupMemberId, DivisionTracing> byId = new ConcurrentHashMap<>();
  private final Set<DivisionTracing> polled = ConcurrentHashMap.newKeySet();
  private ScheduledThreadPoolExecutor executor; // null without divisions; guarded by this

  DivisionRegistry(Meshspan meshspan, RatisErrorGuard guard, String threadName) {
    this.meshspan = meshspan;
    this.guard = guard;
    this.threadName = threadName;
  }

  /** Starts to trace a division, unless it is traced already. */
  synchronized DivisionTracing open(RaftServer.Division division, String nodeId) {
    RaftGroupMemberId id = division.getMemberId();
    DivisionTracing existing = byId.get(id);
    if (existing != null && existing.division().equals(division)) {
      return existing;
    }
    GroupMember member = new GroupMember(meshspan, nodeId, GroupMember.groupIdOf(id.getGroupId()));
    DivisionTracing tracing = new DivisionTracing(member, division, guard, this::startPolling);
    byId.put(id, tracing);
    if (existing != null) { // the server was replaced
      existing.closed();
    }
    if (executor == null) {
      executor = new ScheduledThreadPoolExecutor(1, this::newThread);
      executor.scheduleWithFixedDelay(
          () -> guard.run(this::sweep), SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
    }
    return tracing;
  }

  /** Returns null if the division is not traced. */
  DivisionTracing find(RaftGroupMemberId id) {
    return byId.get(id);
  }

  /** Ends a division's spans. Idempotent. */
  void close(RaftServer.Division division) {
    DivisionTracing tracing = byId.get(division.getMemberId());
    if (tracing != null && tracing.division().equals(division) && remove(tracing)) {
      tracing.closed();
    }
  }

  private synchronized boolean remove(DivisionTracing tracing) {
    boolean isRemoved = byId.remove(tracing.division().getMemberId(), tracing);
    polled.remove(tracing);
    if (byId.isEmpty() && executor != null) {
      executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
      executor.shutdown();
      executor = null;
    }
    return isRemoved;
  }

  private void sweep() {
    int sweepsPerStatus = SWEEPS_PER_SECOND * (1 + (byId.size() - 1) / MAX_STATUSES_PER_SECOND);
    for (DivisionTracing tracing : byId.values()) {
      if (tracing.division().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED) {
        close(tracing.division());
      } else {
        tracing.sweep(sweepsPerStatus);
      }
    }
  }

  private synchronized void startPolling(DivisionTracing tracing) {
    if (executor != null && polled.add(tracing)) {
      executor.schedule(() -> poll(tracing), POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void poll(DivisionTracing tracing) {
    if (polled.remove(tracing) && guard.get(tracing::poll, false)) {
      startPolling(tracing);
    }
  }

  private Thread newThread(Runnable task) {
    Thread thread = new Thread(task, threadName);
    thread.setDaemon(true);
    return thread;
  }
}
