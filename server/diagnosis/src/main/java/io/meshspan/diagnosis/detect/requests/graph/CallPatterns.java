package io.meshspan.diagnosis.detect.requests.graph;

import static io.meshspan.diagnosis.support.Times.NEVER;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.support.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The sets of calls that the requests of one operation make, and how often. */
public final class CallPatterns {
  private static final int MAX_PATTERNS = 32;

  /** A pattern is usual once it has this many requests. */
  private static final int USUAL = 10;

  /** A cold cache misses at first. Its first hits are no change of what requests usually call. */
  private static final long LEARNING = 45 * SECOND;

  private static final int FADES_AT = 20_000;

  private final OperationStats operation;
  private final List<Call> calls = new ArrayList<>(2);
  private final List<Entry> entries = new ArrayList<>(1);
  private final long learntAt;
  private int requests;

  /** The operation is "" for any call of a dependency. */
  private record Call(String callee, String operation) {}

  /** One set of calls. */
  public static final class Entry {
    private final long bits;
    private int count;

    /** Null unless the pattern was recently seen as a strict subset of a usual one. */
    private Signal signal;

    private Entry(long bits) {
      this.bits = bits;
    }

    public Signal signal() {
      return signal;
    }
  }

  public CallPatterns(OperationStats operation, long now) {
    this.learntAt = now + LEARNING;
    this.operation = operation;
  }

  /** The bit of a call in a pattern; 0 for calls beyond the 64th. */
  public long bitOf(CallStats stats) {
    // The statements of a request vary, and its pool may add a check of the connection.
    GraphComponent callee = stats.edge.callee;
    Call call = new Call(callee.name(), callee instanceof UntracedDependency ? "" : stats.name);
    int index = calls.indexOf(call);
    if (index < 0 && calls.size() < Long.SIZE) {
      index = calls.size();
      calls.add(call);
    }
    return index < 0 ? 0 : 1L << index;
  }

  /** Counts a request, and returns its pattern; null if there are too many. */
  public Entry add(long bits, long now) {
    Entry own = null;
    for (Entry each : entries) {
      own = each.bits == bits ? each : own;
      each.signal =
          each.signal != null && (each.signal.isActive() || each.signal.newNormalAt != NEVER)
              ? each.signal
              : null;
    }
    if (own == null && entries.size() < MAX_PATTERNS) {
      own = new Entry(bits);
      entries.add(own);
    }
    if (own != null) {
      if (own.signal == null && now >= learntAt && fullerThan(bits).isPresent()) {
        own.signal = new Signal(Measure.SKIPPED_CALLS, operation.service, null, operation.name);
        own.signal.detector.resetHistory((float) requests, (double) own.count / requests);
      }
      own.count++;
    }
    if (++requests >= FADES_AT) {
      requests /= 2;
      entries.removeIf(each -> (each.count /= 2) == 0);
    }
    return own;
  }

  public List<Entry> entries() {
    return entries;
  }

  /** The most frequent usual pattern that has these calls and more. */
  private Optional<Entry> fullerThan(long bits) {
    Entry fuller = null;
    for (Entry each : entries) {
      boolean isFuller = each.bits != bits && (each.bits & bits) == bits && each.count >= USUAL;
      fuller = isFuller && (fuller == null || each.count > fuller.count) ? each : fuller;
    }
    return Optional.ofNullable(fuller);
  }

  /** The calls that a pattern lacks, as text. */
  public String missingFrom(Entry entry) {
    long missing = fullerThan(entry.bits).map(each -> each.bits & ~entry.bits).orElse(0L);
    return Texts.listed(
        IntStream.range(0, calls.size())
            .filter(index -> (missing >> index & 1) != 0)
            .mapToObj(index -> calls.get(index).callee())
            .distinct()
            .toList());
  }
}
