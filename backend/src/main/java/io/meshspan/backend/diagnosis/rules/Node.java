package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.MILLI;
import static io.meshspan.backend.diagnosis.rules.Times.NEVER;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.store.TraceId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node, over the lifetimes of its processes. */
final class Node {
  /** A node needs this long to join after a start, and to catch up after a silence. */
  static final long SETTLING = 15 * SECOND;

  private static final long MIN_SILENCE = 3 * SECOND;
  private static final long MIN_WITNESSED_SILENCE = 1_500 * MILLI;
  private static final int MIN_GAPS = 6;

  /** Fewer gaps say little about the longest. */
  private static final int FEW_GAPS = 40;

  /** Ascending by first span. */
  final int number;

  /** "" if the node has a name of its own. */
  final String service;

  /** The calls to this node that got no answer, by caller. */
  final Map<Node, Witness> witnesses = new LinkedHashMap<>();

  final Sampling sampling = new Sampling();
  private final Samples gaps = new Samples(256);
  String name;

  /** Whether it has sent typed spans, so that it is part of a mesh. */
  boolean isMember;

  /** Whether its service has had other instances at the same time. */
  boolean hasReplicas;

  /** The ids of its current processes, by service: several services may run on one node. */
  final Map<String, String> processes = new HashMap<>();

  /** Counts the processes after the first. */
  int restarts;

  long startedAt;
  long heardAt;

  /** When its latest unusual gap ended. */
  long resumedAt = NEVER;

  /** When its sampler, or a peer's, last began to keep much less. */
  long thinnedAt = NEVER;

  boolean isSilent;
  boolean hasStopped;
  boolean isRetired;
  TraceId lastTrace; // null before the first span

  /** The end of the latest span, by the node's clock. */
  long lastEnd;

  private long countedAt;
  private long longestGap;

  /**
   * A failed attempt to reach a node.
   *
   * @param suggests {@code kill}, {@code pause}, or "" if it fits both
   */
  record Witness(long at, String suggests, TraceId trace) {}

  Node(int number, String name, String service, long now) {
    this.number = number;
    this.name = name;
    this.service = service;
    this.startedAt = now;
    this.heardAt = now;
    this.countedAt = now;
  }

  /** Whether a restart would show: a configured instance id, such as {@code n2}, stays the same. */
  boolean hasProcessId() {
    return processes.values().stream().anyMatch(id -> id.length() >= 24 || id.contains("/"));
  }

  /** Measures the gap between spans, once for each evaluation. */
  void countGap() {
    long gap = heardAt - countedAt;
    if (gap > 0) {
      if (hasBaseline() && gap > silenceLimit(true)) {
        resumedAt = heardAt;
      }
      if (!isSilent && countedAt > startedAt + SETTLING / 2) {
        gaps.add(gap);
        longestGap = gaps.max();
      }
      countedAt = heardAt;
    }
  }

  /** Forgets its usual gaps, since fewer spans are kept from now on. */
  void thinned(long now) {
    gaps.clear();
    countedAt = heardAt;
    thinnedAt = now;
  }

  boolean hasBaseline() {
    return gaps.size() >= MIN_GAPS;
  }

  /** The longest usual time without spans. */
  long longestGap() {
    return longestGap;
  }

  /** The time without spans that is a silence. */
  long silenceLimit(boolean isWitnessed) {
    return isWitnessed
        ? Math.max(MIN_WITNESSED_SILENCE, longestGap * 5 / 4)
        : Math.max(MIN_SILENCE, gaps.size() < FEW_GAPS ? longestGap * 4 : longestGap * 5 / 2);
  }

  boolean isRunning() {
    return !isSilent && !hasStopped && !isRetired;
  }

  /** Whether it has been running long enough that its behaviour counts. */
  boolean isSettled(long now) {
    return isRunning() && now - startedAt > SETTLING;
  }

  /** Since when it has run without a start or an unusual gap. */
  long steadySince() {
    return Math.max(resumedAt, startedAt + SETTLING);
  }

  /** Keeps the first attempt of each caller since this node was last heard. */
  void missedBy(Node caller, Witness witness) {
    witnesses.merge(
        caller,
        witness,
        (old, now) -> old.at() < heardAt - SECOND || old.suggests().isEmpty() ? now : old);
  }

  /** For example {@code node-1, node-2 and node-5}. */
  static String names(Collection<Node> nodes) {
    return listed(nodes.stream().map(node -> node.name).toList());
  }

  static String listed(Collection<String> unsorted) {
    List<String> names = unsorted.stream().sorted().toList();
    int shown = names.size() > 6 ? 5 : names.size() - 1;
    if (shown <= 0) {
      return String.join("", names);
    }
    String last = names.size() > 6 ? (names.size() - shown) + " more" : names.get(shown);
    return String.join(", ", names.subList(0, shown)) + " and " + last;
  }
}
