package io.meshspan.demo.launcher;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Random faults of 8 to 15 s, with breaks of 10 to 30 s. That is too short for faults of clients,
 * and for failed starts.
 */
final class RandomFaultSchedule implements FaultSchedule {
  /** Left out so that published seeds keep their faults. */
  private static final Set<FaultKind> ONLY_ON_REQUEST =
      Set.of(
          FaultKind.LOCK_CONTENTION,
          FaultKind.SKIPPED_WRITE,
          FaultKind.STALE_READ,
          FaultKind.FORGED_PROOF,
          FaultKind.STALE_MODEL);

  private final Random random;
  private final List<FaultKind> kinds;
  private Duration nextStart = Duration.ofSeconds(15);

  RandomFaultSchedule(Random random, List<FaultKind> kinds) {
    this.kinds =
        kinds.stream()
            .filter(kind -> !kind.isOfClients() && kind != FaultKind.LOCKED_DIRECTORY)
            .filter(kind -> !ONLY_ON_REQUEST.contains(kind))
            .toList();
    this.random = random;
  }

  @Override
  public Optional<Fault> next(Duration sinceReady, Function<FaultKind, List<String>> candidates) {
    if (sinceReady.compareTo(nextStart) < 0) {
      return Optional.empty();
    }
    FaultKind kind = kinds.get(random.nextInt(kinds.size()));
    List<String> targets = candidates.apply(kind);
    String target = targets.get(random.nextInt(targets.size()));
    Duration time = Duration.ofSeconds(8 + random.nextInt(8));
    nextStart = sinceReady.plus(time).plusSeconds(10 + random.nextInt(21));
    return Optional.of(Fault.withDefaults(kind, target, time));
  }
}
