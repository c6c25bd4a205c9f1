package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.MILLI;
import static io.meshspan.backend.diagnosis.rules.Times.NEVER;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.TraceId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds two groups of a mesh that go on without any contact between them, for longer than ever in
 * the last two minutes.
 */
final class PartitionRule implements Rule {
  private static final String KIND = "partition";
  private static final long STEP = 500 * MILLI;
  private static final int STEPS = 256;

  /** Groups that rarely had contact are not missed. */
  private static final int MIN_STEPS = 16;

  private static final long MIN_WITNESSED = 3 * SECOND;
  private static final long MIN_UNWITNESSED = 6 * SECOND;

  private final Nodes nodes;
  private final FindingLog log;
  private final Map<Pair, History> contacts = new HashMap<>();
  private final List<Split> splits = new ArrayList<>();
  private final List<Report> restored = new ArrayList<>();

  /** The contacts of two nodes. */
  private static final class History {
    /** The steps with a contact, modulo their number. */
    final BitSet steps = new BitSet(STEPS);

    long last = NEVER;
    TraceId trace;

    void add(Contact contact) {
      long step = contact.earliest() / STEP;
      long lastStep = last / STEP;
      for (long each = Math.max(lastStep + 1, step - STEPS); each < step; each++) {
        steps.clear((int) (each % STEPS));
      }
      if (step > lastStep - STEPS) {
        steps.set((int) (step % STEPS));
      }
      if (contact.earliest() > last) {
        last = contact.earliest();
        trace = contact.trace();
      }
    }

    boolean has(long step) {
      return step <= last / STEP && step > last / STEP - STEPS && steps.get((int) (step % STEPS));
    }
  }

  /** The smaller group, the other one, and their last contact. */
  private record Split(Set<Node> group, Set<Node> others, long since, TraceId trace) {
    boolean separates(Pair pair) {
      return (group.contains(pair.low()) && others.contains(pair.high()))
          || (group.contains(pair.high()) && others.contains(pair.low()));
    }

    List<String> subjects() {
      return group.stream().map(node -> node.name).sorted().toList();
    }
  }

  PartitionRule(Nodes nodes, FindingLog log) {
    this.nodes = nodes;
    this.log = log;
  }

  @Override
  public void onContact(Contact contact) {
    if (contact.from().isMember && contact.to().isMember) {
      Pair pair = Pair.of(contact.from(), contact.to());
      if (contacts.size() < Pair.MAX_PAIRS || contacts.containsKey(pair)) {
        contacts.computeIfAbsent(pair, any -> new History()).add(contact);
      }
    }
  }

  @Override
  public void restore(Report open, long now) {
    if (open.kind().equals(KIND) && !open.traces().isEmpty()) {
      restored.add(open);
    }
  }

  /** Whether a known partition is between these nodes. */
  boolean separates(Pair pair) {
    return splits.stream().anyMatch(split -> split.separates(pair));
  }

  @Override
  public void evaluate(long now) {
    contacts.keySet().removeIf(Pair::isRetired);
    restored.removeIf(open -> resume(open, now) || !log.isOpen(KIND, open.subjects()));
    weakestSplit(now).filter(split -> isUnusual(split, now)).ifPresent(splits::add);
    for (Split split : List.copyOf(splits)) {
      long last = across(split).stream().mapToLong(each -> each.last).max().orElse(NEVER);
      if (last > split.since() + MIN_WITNESSED
          || split.group().stream().allMatch(node -> node.isRetired || node.hasStopped)) {
        log.end(KIND, split.subjects(), now);
        splits.remove(split);
      } else {
        report(split, now);
      }
    }
  }

  /** Returns false until both sides have been heard for a while. */
  private boolean resume(Report open, long now) {
    Map<Boolean, Set<Node>> sides =
        nodes.all().stream()
            .filter(node -> node.isMember && node.isRunning())
            .collect(
                Collectors.partitioningBy(
                    node -> open.subjects().contains(node.name), Collectors.toSet()));
    Set<Node> group = sides.get(true);
    return group.size() == open.subjects().size()
        && group.stream().allMatch(node -> node.isSettled(now))
        && !sides.get(false).isEmpty()
        && splits.add(new Split(group, sides.get(false), open.since(), open.traces().get(0)));
  }

  private void report(Split split, long now) {
    List<Node.Witness> witnesses = witnesses(split);
    String sentence =
        "%s %s cut off from %s: both sides go on, but do not hear each other."
            .formatted(
                Node.names(split.group()),
                split.group().size() == 1 ? "is" : "are",
                Node.names(split.others()));
    log.report(
        new Report(
            KIND,
            split.subjects(),
            split.since(),
            witnesses.isEmpty() ? Confidence.LIKELY : Confidence.VERY_LIKELY,
            sentence,
            Stream.concat(Stream.of(split.trace()), witnesses.stream().map(Node.Witness::trace))
                .toList()),
        now);
  }

  /**
   * Finds the groups whose last contact is oldest. Joining nodes by their contacts, newest first,
   * joins those last (Kruskal's algorithm).
   */
  private Optional<Split> weakestSplit(long now) {
    Map<Node, Set<Node>> groups = new HashMap<>();
    for (Node node : nodes.all()) {
      if (node.isMember
          && hasJoined(node, now)
          && now - node.heardAt <= node.silenceLimit(true)
          && splits.stream().noneMatch(split -> split.group().contains(node))) {
        groups.put(node, new HashSet<>(Set.of(node)));
      }
    }
    List<Map.Entry<Pair, History>> newestFirst = new ArrayList<>(contacts.entrySet());
    newestFirst.sort(Comparator.comparingLong(each -> -each.getValue().last));
    Split weakest = null;
    for (Map.Entry<Pair, History> each : newestFirst) {
      Set<Node> one = groups.get(each.getKey().low());
      Set<Node> other = groups.get(each.getKey().high());
      if (one != null && other != null && !one.contains(each.getKey().high())) {
        Set<Node> smaller = one.size() <= other.size() ? one : other;
        Set<Node> larger = one.size() <= other.size() ? other : one;
        History history = each.getValue();
        if (now - history.last > MIN_WITNESSED) {
          weakest = new Split(Set.copyOf(smaller), Set.copyOf(larger), history.last, history.trace);
        }
        larger.addAll(smaller);
        smaller.forEach(node -> groups.put(node, larger));
      }
    }
    return Optional.ofNullable(weakest);
  }

  /** A node that has restarted has joined once it has been in contact for a moment. */
  private boolean hasJoined(Node node, long now) {
    return node.isSettled(now)
        || (node.isRunning()
            && contacts.entrySet().stream()
                .anyMatch(
                    each ->
                        each.getKey().has(node)
                            && each.getValue().last > node.startedAt + MIN_UNWITNESSED));
  }

  private boolean isUnusual(Split split, long now) {
    List<History> across = across(split);
    long thinnedAt = split.group().stream().mapToLong(node -> node.thinnedAt).max().orElseThrow();
    int steps = 0;
    long gap = 0;
    long longestGap = 0;
    for (long step = Math.max(split.since() / STEP - STEPS + 1, thinnedAt / STEP);
        step <= split.since() / STEP;
        step++) {
      long each = step;
      gap += STEP;
      if (across.stream().anyMatch(history -> history.has(each))) {
        longestGap = steps++ == 0 ? 0 : Math.max(longestGap, gap);
        gap = 0;
      }
    }
    // A node that was silent has to reconnect first.
    long from =
        Math.max(
            split.since(),
            split.group().stream()
                .mapToLong(node -> node.resumedAt + 2 * SECOND)
                .max()
                .orElseThrow());
    long limit =
        witnesses(split).isEmpty()
            ? Math.max(MIN_UNWITNESSED, 2 * longestGap)
            : Math.max(MIN_WITNESSED, Math.min(longestGap, MIN_UNWITNESSED));
    return steps >= MIN_STEPS
        && now - from > limit
        && Stream.concat(split.group().stream(), split.others().stream())
            .allMatch(node -> node.heardAt > from + limit / 2);
  }

  private List<History> across(Split split) {
    return contacts.entrySet().stream()
        .filter(each -> split.separates(each.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static List<Node.Witness> witnesses(Split split) {
    List<Node.Witness> found = new ArrayList<>();
    for (Set<Node> side : List.of(split.group(), split.others())) {
      for (Node node : side) {
        node.witnesses.forEach(
            (caller, witness) -> {
              if (witness.at() > split.since() - SECOND && split.separates(Pair.of(node, caller))) {
                found.add(witness);
              }
            });
      }
    }
    return found;
  }
}
