package io.meshspan.diagnosis.finding;

import static io.meshspan.diagnosis.finding.FindingHistory.keyOf;
import static io.meshspan.diagnosis.support.Times.MINUTE;
import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.model.names.KindNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Decides whether a new finding reopens the incident of the previous one with its key. */
final class ReopenedIncidents {
  /** Crashes that follow each other within this time belong to one incident. */
  private static final long CRASH_LOOP = 5 * MINUTE;

  private final FindingHistory history;
  private final ToLongFunction<Finding> endOf;

  /** The earlier occurrence of each finding that has reopened an incident in this evaluation. */
  private final Map<Long, Finding> recurred = new HashMap<>();

  ReopenedIncidents(FindingHistory history, ToLongFunction<Finding> endOf) {
    this.history = history;
    this.endOf = endOf;
  }

  /** Returns the incident of a finding that is about to be added with this id. */
  long incidentOf(long id, FindingReport report) {
    Optional<Finding> earlier =
        history.latest(report.findingKey()).filter(it -> isSameFault(it, report));
    earlier.ifPresent(each -> recurred.put(id, each));
    return earlier.map(Finding::incident).orElse(id);
  }

  private boolean isSameFault(Finding earlier, FindingReport report) {
    boolean isCrashLoop = earlier.report().kind().equals(KindNames.KILL);
    return earlier.cause().isEmpty()
        && !isPauseAfterCrash(report, earlier)
        && earlier.until().orElse(0) > report.since() - (isCrashLoop ? CRASH_LOOP : MINUTE);
  }

  /** Both have one key, since either may explain a silence. But they are different faults. */
  boolean isPauseAfterCrash(FindingReport report, Finding earlier) {
    return report.kind().equals(KindNames.PAUSE)
        && earlier.report().kind().equals(KindNames.KILL)
        && report.since() > Math.max(endOf.applyAsLong(earlier), earlier.report().since() + SECOND);
  }

  /** The same symptom may have another culprit, which is known only after the explainer has run. */
  void separateUnrelated() {
    recurred.forEach(this::separateIfUnrelated);
    recurred.clear();
  }

  private void separateIfUnrelated(long id, Finding earlier) {
    Finding later = history.get(id);
    if (later == null || later.incident() != earlier.incident() || keyOf(later).isAbsence()) {
      return;
    }
    Finding root = history.links().rootOf(later);
    if (root.equals(later)
        ? !later.culprits().containsAll(earlier.culprits())
        : root.report().since() > endOf.applyAsLong(earlier)) {
      history.links().unlink(root);
    }
  }
}
