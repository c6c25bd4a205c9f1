package io.meshspan.query.analysis;

import static io.meshspan.model.names.AttributeNames.RAFT_FOLLOWER_ID;
import static io.meshspan.model.names.AttributeNames.RAFT_REPLICATION_OUTCOME;
import static io.meshspan.model.names.EnumValues.RAFT_REPLICATION_OUTCOME_MATCHED;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Trace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The work that determined how long a trace took. From the end of a span backwards, it follows the
 * child that ended last.
 *
 * <ul>
 *   <li>A span does not wait for children that outlast it, unless it is a message: those are
 *       followed to their last receiver.
 *   <li>A request ends with its response. Other work lasts until its last message is handled.
 *   <li>A Raft leader waits for the acknowledgement that completes its majority, not for slower
 *       followers. The size of the group is taken from the followers in the trace.
 *   <li>A partition's leader waits for the slowest follower of the in-sync set, and for no other.
 *   <li>Clocks are rounded or slightly wrong. A child that ends just after its parent, or just
 *       after the next step has started, was waited for. It is clipped.
 * </ul>
 *
 * @param sections in order of time, without gaps
 * @param beyondQuorum Raft's replications that were not waited for
 * @param outOfSync fetches that were not waited for
 */
public record CriticalPath(List<Section> sections, List<Span> beyondQuorum, List<Span> outOfSync) {
  private static final long MILLISECOND = Duration.ofMillis(1).toNanos();

  /** The clock error that is tolerated: this time, or this share of a span if that is more. */
  private static final long SKEW_NANOS = 2 * MILLISECOND;

  private static final double SKEW_SHARE = 0.05;

  /** A time in which the trace waited for this span itself, or for its message to arrive. */
  public record Section(Span span, long start, long end) {}

  /** Spans must have distinct ids. */
  public static CriticalPath of(Trace trace) {
    return new Walk(new TraceTree(trace)).run();
  }

  /**
   * Whether a span with this start and end was done by a deadline, as far as clocks can tell. Half
   * of it must be before the deadline, or short spans that run in parallel would count. A start
   * that is rounded to milliseconds, as in JavaScript's SDK, can move even a short span by one.
   */
  public static boolean endsBy(long start, long end, long deadline) {
    long skew = Math.max(SKEW_NANOS, (long) (SKEW_SHARE * (double) (end - start)));
    long rounding = start % MILLISECOND == 0 ? MILLISECOND : 0;
    return end - deadline <= Math.max(rounding, Math.min(skew, (end - start) / 2));
  }

  /** Without recursion: a trace may be 50,000 spans deep. */
  private static final class Walk {
    private final TraceTree tree;
    private final Map<Integer, List<Integer>> children = new HashMap<>();

    /** The end of each span, or for a message that of its last receiver. */
    private final long[] reach;

    private final List<Section> sections = new ArrayList<>();
    private final List<Span> beyondQuorum = new ArrayList<>();
    private final List<Span> outOfSync = new ArrayList<>();
    private final Deque<Wait> waits = new ArrayDeque<>();

    /**
     * A span on the path.
     *
     * @param end when it was done by its own clock, which decides the children that it waited for
     * @param from start of its part of the path, to which its sections are clipped
     * @param to end of that part
     */
    private record Wait(int span, long end, long from, long to) {}

    Walk(TraceTree tree) {
      this.tree = tree;
      int[] order = tree.preOrder();
      reach = new long[tree.size()];
      for (int at = order.length - 1; at >= 0; at--) {
        int i = order[at];
        int parent = tree.parent(i);
        reach[i] = Math.max(reach[i], end(i));
        children.computeIfAbsent(parent, any -> new ArrayList<>()).add(i);
        if (parent != TraceTree.NONE && isMessage(tree.span(parent))) {
          reach[parent] = Math.max(reach[parent], reach[i]);
        }
      }
    }

    private long end(int i) {
      return Math.max(tree.span(i).startEpochNanos(), tree.span(i).endEpochNanos());
    }

    private static boolean isMessage(Span span) {
      return span.kind() == SpanKind.PRODUCER || span.kind() == SpanKind.CONSUMER;
    }

    CriticalPath run() {
      int root =
          Collections.max(
              children.get(TraceTree.NONE),
              Comparator.<Integer, Boolean>comparing(i -> tree.span(i).parent().isEmpty())
                  .thenComparingLong(i -> reach[i] - tree.span(i).startEpochNanos()));
      followLastMessage(root);
      waits.push(new Wait(root, reach[root], tree.span(root).startEpochNanos(), reach[root]));
      while (!waits.isEmpty()) {
        explain(waits.pop());
      }
      sections.sort(Comparator.comparingLong(Section::start));
      return new CriticalPath(sections, beyondQuorum, outOfSync);
    }

    /** Extends work that is not a request to the end of the last message that it sent. */
    private void followLastMessage(int root) {
      int last = root;
      Deque<Integer> open = new ArrayDeque<>(List.of(root));
      while (!open.isEmpty()) {
        int i = open.pop();
        Span span = tree.span(i);
        if (span.kind() != SpanKind.SERVER && span.kind() != SpanKind.CLIENT) {
          last = isMessage(span) && reach[i] > reach[last] ? i : last;
          open.addAll(children.getOrDefault(i, List.of()));
        }
      }
      for (int i = last; i != TraceTree.NONE; i = tree.parent(i)) {
        reach[i] = Math.max(reach[i], reach[last]);
      }
    }

    private void explain(Wait wait) {
      Span span = tree.span(wait.span());
      Map<Integer, Long> ends = new LinkedHashMap<>();
      for (int child : withinQuorum(wait.span(), inSyncChildren(wait.span()))) {
        ends.put(child, endsBy(child, reach[child], wait.end()) ? reach[child] : end(child));
      }
      long cursor = wait.end();
      for (int child :
          ends.keySet().stream()
              .sorted(Comparator.comparingLong(each -> -ends.get(each)))
              .toList()) {
        SpanKind kind = tree.span(child).kind();
        // A server may seem to end long after its client, since their clocks differ.
        boolean isAnswer = span.kind() == SpanKind.CLIENT && kind == SpanKind.SERVER;
        long end = isAnswer ? Math.min(ends.get(child), wait.end()) : ends.get(child);
        // Receivers do not wait for each other.
        boolean isBlocking = cursor == wait.end() || kind != SpanKind.CONSUMER;
        long from = tree.span(child).startEpochNanos();
        long to = Math.min(end, cursor);
        if (from < to && isBlocking && endsBy(child, end, cursor)) {
          add(wait, to, cursor);
          Wait next =
              new Wait(
                  child, ends.get(child), Math.max(from, wait.from()), Math.min(to, wait.to()));
          if (next.from() < next.to()) {
            waits.push(next);
          }
          cursor = from;
        }
      }
      add(wait, wait.from(), cursor);
    }

    private boolean endsBy(int i, long end, long deadline) {
      return CriticalPath.endsBy(tree.span(i).startEpochNanos(), end, deadline);
    }

    /** Adds a time in which a span waited for no child. */
    private void add(Wait wait, long start, long end) {
      long from = Math.max(start, wait.from());
      long to = Math.min(end, wait.to());
      if (from < to) {
        sections.add(new Section(tree.span(wait.span()), from, to));
      }
    }

    /** The children, without the fetches of followers that are out of sync. */
    private List<Integer> inSyncChildren(int parent) {
      List<Integer> awaited = new ArrayList<>();
      for (int child : children.getOrDefault(parent, List.of())) {
        if (Followers.isOutOfSync(tree.span(child))) {
          outOfSync.add(tree.span(child));
        } else {
          awaited.add(child);
        }
      }
      return awaited;
    }

    /** These children, without replications that end after the majority has acknowledged. */
    private List<Integer> withinQuorum(int parent, List<Integer> all) {
      Map<String, List<Integer>> rounds =
          all.stream()
              .filter(i -> Followers.isRaftReplication(tree.span(i)))
              .collect(Collectors.groupingBy(i -> text(i, RAFT_FOLLOWER_ID)));
      // A span that writes several times waits for each write: it needs the followers' last
      // answers.
      long[] acknowledged =
          rounds.values().stream()
              .flatMapToLong(
                  ofFollower ->
                      ofFollower.stream()
                          .filter(i -> isAcknowledged(i) && endsBy(i, end(i), reach[parent]))
                          .mapToLong(this::end)
                          .max()
                          .stream())
              .sorted()
              .toArray();
      int needed = (rounds.size() + 1) / 2;
      if (needed == 0 || acknowledged.length < needed) {
        return all;
      }
      Set<Integer> late =
          rounds.values().stream()
              .flatMap(List::stream)
              .filter(i -> end(i) > acknowledged[needed - 1])
              .collect(Collectors.toCollection(TreeSet::new));
      late.forEach(i -> beyondQuorum.add(tree.span(i)));
      return all.stream().filter(i -> !late.contains(i)).toList();
    }

    private boolean isAcknowledged(int i) {
      String outcome = text(i, RAFT_REPLICATION_OUTCOME);
      return outcome.equals(RAFT_REPLICATION_OUTCOME_MATCHED)
          || (outcome.isEmpty() && !tree.span(i).failed());
    }

    private String text(int i, String key) {
      return SpanFields.of(tree.span(i)).text(key);
    }
  }
}
