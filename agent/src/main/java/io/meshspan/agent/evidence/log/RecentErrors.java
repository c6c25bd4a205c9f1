package io.meshspan.agent.evidence.log;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.meshspan.agent.evidence.LoggedError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The last warnings and errors of the last two minutes, each with their own limit. Lock-free. */
final class RecentErrors {
  private static final int PER_LEVEL = 8;
  private static final int PER_SITE = 3;
  private static final long MAX_AGE = SECONDS.toNanos(120);

  private final AtomicReference<List<LoggedError>> errors = new AtomicReference<>(List.of());

  void add(LoggedError error) {
    errors.updateAndGet(old -> with(old, error));
  }

  /** Releases what is too old, and returns the rest, oldest first. */
  List<LoggedError> expire(long now) {
    List<LoggedError> all = errors.get();
    if (all.isEmpty()) {
      return all;
    }
    return errors.updateAndGet(old -> old.stream().filter(e -> now - e.at() <= MAX_AGE).toList());
  }

  private static List<LoggedError> with(List<LoggedError> old, LoggedError error) {
    var sameLevel = old.stream().filter(each -> each.isWarning() == error.isWarning()).toList();
    var sameSite =
        sameLevel.stream().filter(each -> each.callers().equals(error.callers())).toList();
    List<LoggedError> all = new ArrayList<>(old);
    if (sameSite.size() >= PER_SITE) {
      all.remove(sameSite.get(1)); // The first one shows for how long the error has been survived.
    } else if (sameLevel.size() >= PER_LEVEL) {
      all.remove(sameLevel.get(0));
    }
    all.add(error);
    return List.copyOf(all);
  }
}
