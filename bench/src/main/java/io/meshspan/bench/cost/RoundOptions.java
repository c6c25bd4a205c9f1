package io.meshspan.bench.cost;

import io.meshspan.cli.common.DurationConverter;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** How often and how long a benchmark measures a cluster. */
public final class RoundOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--quick")
  private boolean isQuick;

  @Option(names = "--warm-up", paramLabel = "TIME", converter = DurationConverter.class)
  private Optional<Duration> warmUp = Optional.empty();

  private Optional<Integer> rounds = Optional.empty();

  private final int defaultRounds;
  private final Duration defaultWarmUp;

  public RoundOptions(int defaultRounds, Duration defaultWarmUp) {
    this.defaultRounds = defaultRounds;
    this.defaultWarmUp = defaultWarmUp;
  }

  @Option(names = "--rounds", paramLabel = "N")
  void setRounds(int count) {
    if (count < 1) {
      throw new ParameterException(spec.commandLine(), "--rounds: must be 1 or more, not " + count);
    }
    rounds = Optional.of(count);
  }

  public boolean isQuick() {
    return isQuick;
  }

  public int rounds() {
    return rounds.orElse(isQuick ? 1 : defaultRounds);
  }

  /** The time under load before a measurement. On two cores, the JIT compilers need minutes. */
  public Duration warmUp() {
    return warmUp.orElse(isQuick ? Duration.ofSeconds(30) : defaultWarmUp);
  }

  public Duration length() {
    return Duration.ofSeconds(isQuick ? 20 : 60);
  }

  /** The node that has the agent in a round. Both count from 1. */
  public static int tracedNode(int round) {
    return (round - 1) % 3 + 1;
  }
}
