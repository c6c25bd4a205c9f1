package io.meshspan.query.changes;

import io.meshspan.query.changes.Change.Chart;
import io.meshspan.store.model.TraceId;
import java.util.Optional;
import java.util.function.Supplier;

/** A change on one node. Facts with equal types and keys are the same change on several nodes. */
final class Fact {
  /** The onset of a difference that is no change. */
  static final long STANDING = Long.MAX_VALUE;

  final ChangeType type;
  final Object key;
  final Node node;
  final long at;
  final String text;

  Optional<Long> until = Optional.empty();

  /** By default, the rate of the node's spans. */
  Optional<Supplier<Chart>> chart = Optional.empty();

  Optional<TraceId> trace = Optional.empty();
  String stack = "";
  String logText = "";

  /** Which facts a line keeps if it has too many: the highest. */
  double weight;

  Fact(ChangeType type, Object key, Node node, long at, String text) {
    this.type = type;
    this.key = key;
    this.node = node;
    this.at = at;
    this.text = text;
  }

  Fact until(Optional<Long> end) {
    until = end.filter(it -> it - at >= Window.SECOND);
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
