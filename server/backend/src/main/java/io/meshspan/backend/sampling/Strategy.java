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
 * @param defaultProbability of all other operations
 */
record Strategy(Sampling sampling, List<Operation> operations, double defaultProbability) {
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
            ? probabilistic.probability()
            : DEFAULT_PROBABILITY);
  }

  sealed interface Sampling {
    /** Samples traces with a probability from 0 to 1. */
    record Probabilistic(double probability) implements Sampling {}

    /** Samples a maximum number of traces per second. */
    record RateLimiting(int tracesPerSecond) implements Sampling {}
  }

  /** The sampling probability of an operation, from 0 to 1. */
  record Operation(String name, double probability) {}

  /** The probability for operations that are not listed; empty if the list is empty. */
  OptionalDouble otherOperations() {
    return operations.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(defaultProbability);
  }

  /** Adds the default strategy's operations that this one does not name, by Jaeger's rules. */
  Strategy inheriting(Strategy defaults) {
    Set<String> own = operations.stream().map(Operation::name).collect(Collectors.toSet());
    List<Operation> all = new ArrayList<>(operations);
    defaults.operations.stream().filter(each -> !own.contains(each.name())).forEach(all::add);
    boolean inheritsProbability = operations.isEmpty() && sampling instanceof Sampling.RateLimiting;
    return new Strategy(
        sampling, all, inheritsProbability ? defaults.defaultProbability : defaultProbability);
  }
}
