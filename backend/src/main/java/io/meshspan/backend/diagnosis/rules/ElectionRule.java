package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Change;
import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.TraceId;
import java.util.ArrayList;
import java.util.List;

/** Finds elections that fail one after another, while nothing is committed. */
final class ElectionRule implements Rule {
  private static final String KIND = "split-vote";
  private static final List<String> SUBJECTS = List.of(Report.MESH);
  private static final int MIN_FAILURES = 3;

  /** A group that starts needs a while to find its first leader. */
  private static final long FORMING = 60 * SECOND;

  private final FindingLog log;
  private final List<TraceId> traces = new ArrayList<>();
  private boolean hasHadLeader;
  private int failures;
  private long since;
  private double lowestTerm;
  private double highestTerm;
  private double ledTerm = -1;

  ElectionRule(FindingLog log) {
    this.log = log;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add("raft.leader_election", this::onElection);
    spans.add(
        "raft.commit",
        (span, node, now) -> {
          hasHadLeader = true;
          // Commits of the old term may still be on their way.
          if (failures > 0
              && now - span.durationNanos() > since + 2 * SECOND
              && !(Attributes.number(span, "raft.entries.replayed") > 0)) {
            led(now);
          }
        });
  }

  private void onElection(Span span, Node node, long now) {
    double term = Attributes.number(span, "raft.term");
    String outcome = Attributes.text(span, "raft.election.outcome");
    if (outcome.equals("won")) {
      hasHadLeader = true;
      ledTerm = term;
      led(now);
      String sentence = "%s was elected leader for term %.0f.".formatted(node.name, term);
      log.changed(new Change(span.endEpochNanos(), node.name, sentence, span.traceId()));
    } else if (!outcome.isEmpty() && !(term <= ledTerm && term > ledTerm - 3)) {
      if (failures++ == 0) {
        since = now - Math.min(span.durationNanos(), FORMING);
        lowestTerm = term;
        highestTerm = term;
      }
      lowestTerm = Math.min(lowestTerm, term);
      highestTerm = Math.max(highestTerm, term);
      if (traces.size() < MIN_FAILURES) {
        traces.add(span.traceId());
      }
      if (failures >= MIN_FAILURES
          && highestTerm > lowestTerm
          && (hasHadLeader || now - since > FORMING)) {
        String sentence =
            "Raft has no leader: %d candidacies failed in the terms %.0f to %.0f."
                .formatted(failures, lowestTerm, highestTerm);
        log.report(new Report(KIND, SUBJECTS, since, Confidence.CERTAIN, sentence, traces), now);
      }
    }
  }

  private void led(long now) {
    failures = 0;
    traces.clear();
    log.end(KIND, SUBJECTS, now);
  }
}
