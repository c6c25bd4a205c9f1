package io.meshspan.mesh.ebpf;

import io.meshspan.api.propagation.TraceContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the requests that a sync of the Raft log made durable. The log's thread has no span and
 * syncs several entries at once. The request of an entry is known only when the entry is applied,
 * after the sync. So recent syncs and requests are kept until they are matched. Thread-safe.
 */
final class RaftLogSyncs {
  private static final int MAX_SYNCS = 1_024;
  private static final int MAX_ENTRIES = 4_096;
  private static final int MAX_REQUESTS_PER_SYNC = 32;

  private final Deque<LogSync> syncs = new ArrayDeque<>(); // newest first; guarded by this
  private final Map<Long, TraceContext> causes = new LinkedHashMap<>(); // guarded by this
  private long syncedUpTo = -1; // guarded by this

  private record LogSync(int thread, long nanoTime, long after, long upTo) {}

  /** Reports that a thread starts to sync the entries up to this one. */
  synchronized void started(int thread, long nanoTime, long upTo) {
    syncs.addFirst(new LogSync(thread, nanoTime, syncedUpTo, upTo));
    syncedUpTo = upTo; // lower than before if a new leader truncated the log
    if (syncs.size() > MAX_SYNCS) {
      syncs.removeLast();
    }
  }

  /** Reports the request that appended an entry. */
  synchronized void applied(long index, TraceContext cause) {
    if (!cause.isPresent()) {
      return;
    }
    causes.put(index, cause);
    if (causes.size() > MAX_ENTRIES) {
      Iterator<Long> oldest = causes.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
  }

  /**
   * Returns the requests whose entries a sync made durable, latest first. Empty if it did not sync
   * the log. Each sync is matched only once, as the thread also syncs other files.
   */
  synchronized List<TraceContext> madeDurableBy(int thread, long begunNanos) {
    for (Iterator<LogSync> newestFirst = syncs.iterator(); newestFirst.hasNext(); ) {
      LogSync sync = newestFirst.next();
      if (sync.thread() == thread && sync.nanoTime() - begunNanos <= 0) {
        newestFirst.remove();
        return causes(sync);
      }
    }
    return List.of();
  }

  private List<TraceContext> causes(LogSync sync) {
    List<TraceContext> found = new ArrayList<>();
    for (long index = sync.upTo();
        index > sync.after() && index > sync.upTo() - MAX_REQUESTS_PER_SYNC;
        index--) {
      TraceContext cause = causes.get(index);
      if (cause != null && !found.contains(cause)) {
        found.add(cause);
      }
    }
    return found;
  }
}
