package io.meshspan.backend.sampling;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The sampling strategy of a service.
 *
 * @param operations with their own probability, in the order of the response
 * @param defaultShare of all other operations
 */
record Strategy(Sampling sampling, List<Operation> operations, double defaultShare) {
  static final Strategy ALL = new Strategy(new Sampling.Probabilistic(1), List.of());

  /** The default of Jaeger's tracers. */
  private static final double DEFAULT_PROBABILITY = 0.001;

  Strategy {
    operations = List.copyOf(operations);
  }

  Strategy(Sampling sampling, List<Operation> operations) {
    this(
        sampling,
        operations,
        sampling instanceof Sampling.Probabilistic probabilistic
            ? probabilistic.share()
            : DEFAULT_PROBABILITY);
  }

  sealed interface Sampling {
    /** Samples a share of traces, from 0 to 1. */
    record Probabilistic(double share) implements Sampling {}

    /** Samples a maximum number of traces per second. */
    record RateLimiting(int tracesPerSecond) implements Sampling {}
  }

  /** The share of an operation's traces, from 0 to 1. */
  record Operation(String name, double share) {}

  /** The share of operations that are not listed; empty when none is. */
  OptionalDouble otherOperations() {
    return operations.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(defaultShare);
  }

  /** Adds the default strategy's operations that this one does not name, by Jaeger's rules. */
  Strategy inheriting(Strategy defaults) {
    Set<String> own = operations.stream().map(Operation::name).collect(Collectors.toSet());
    List<Operation> all = new ArrayList<>(operations);
    defaults.operations.stream().filter(each -> !own.contains(each.name())).forEach(all::add);
    boolean inheritsShare = operations.isEmpty() && sampling instanceof Sampling.RateLimiting;
    return new Strategy(sampling, all, inheritsShare ? defaults.defaultShare : defaultShare);
  }
}
