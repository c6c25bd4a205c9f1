package io.meshspan.query.changes;

import io.meshspan.query.changes.Change.Chart;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A change on one node. Facts with equal types and keys are the same change on several nodes. */
final class Fact {
  /** The onset of a difference that is no change. */
  static final long STANDING = Long.MAX_VALUE;

  /** The source of facts about elections. */
  static final String LEADER = "leader";

  final ChangeType type;
  final Object key;
  final Node node;
  final long at;
  final String text;

  Rank rank;

  /** Empty if it lasts. */
  Optional<Long> until = Optional.empty();

  /** The times in which a planned change took place, although its result may last. */
  List<TimeRange> steps;

  /** Whether many requests failed for long, which no restart excuses. */
  boolean isOutage;

  /** The name of its span, if it has one. */
  String source = "";

  /** The consumer group, client or table that it is about; "" if that is its node. */
  String subject = "";

  /** The nodes that it calls, and those whose spans pass it on. */
  List<Node> callees = List.of();

  Set<Node> callers = Set.of();

  /** By default, the rate of the node's spans. */
  Optional<Supplier<Chart>> chart = Optional.empty();

  Optional<TraceId> trace = Optional.empty();
  String stack = "";
  String logText = "";

  /** Its importance within its rank, from 0. */
  double weight;

  Fact(ChangeType type, Object key, Node node, long at, String text) {
    this.type = type;
    this.key = key;
    this.node = node;
    this.at = at;
    this.text = text;
    rank = type.rank;
    steps = List.of(new TimeRange(at, at));
  }

  /** Whether a report keeps it at any limit. */
  boolean isEvent() {
    return rank.compareTo(Rank.ORIGIN) >= 0
        || source.equals(LEADER)
        || (rank == Rank.CAUSE && (type == ChangeType.STOPPED || type == ChangeType.SILENT));
  }

  /** Whether a time is from {@code before} a step to {@code after} it. */
  boolean isNear(long time, long before, long after) {
    return steps.stream()
        .anyMatch(
            it -> time >= it.startEpochNanos() - before && time - after <= it.endEpochNanos());
  }

  Fact source(String name) {
    source = name;
    return this;
  }

  Fact rank(Rank value) {
    rank = value;
    return this;
  }

  Fact until(Optional<Long> end) {
    until = end;
    return this;
  }

  Fact chart(Supplier<Chart> values) {
    chart = Optional.of(values);
    return this;
  }

  Fact example(TraceId id, String frames) {
    trace = Optional.of(id);
    stack = frames;
    return this;
  }

  Fact weight(double value) {
    weight = value;
    return this;
  }
}
