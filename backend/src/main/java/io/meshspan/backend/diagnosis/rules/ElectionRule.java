package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Change;
import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.Span;
import io.meshspan.store.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a Raft group whose elections fail one after another, while nothing is committed. */
final class ElectionRule implements Rule {
  private static final String KIND = "split-vote";
  private static final int MIN_FAILURES = 3;
  private static final int MAX_GROUPS = 1_000;
  private static final int MAX_NAME = 200;

  /** A group that starts needs a while to find its first leader. */
  private static final long FORMING = 60 * SECOND;

  private final FindingLog log;

  /** By id; "" for spans without one. */
  private final Map<String, Group> groups = new HashMap<>();

  private static final class Group {
    final List<TraceId> traces = new ArrayList<>();
    String id;
    List<String> subjects = List.of(Report.MESH);
    boolean hasHadLeader;
    int failures;
    long since;
    double lowestTerm;
    double highestTerm;
    double ledTerm = -1;
  }

  ElectionRule(FindingLog log) {
    this.log = log;
  }

  @Override
  public void subscribe(Subscriptions spans) {
    spans.add(
        "raft.leader_election",
        (span, node, now) -> groupOf(span).ifPresent(group -> onElection(span, group, node, now)));
    spans.add(
        "raft.commit",
        (span, node, now) -> {
          groupOf(span).ifPresent(group -> onCommit(span, group, now));
          Group unnamed = groups.get(""); // its elections may lack the id that its commits have
          if (unnamed != null) {
            onCommit(span, unnamed, now);
          }
        });
  }

  private Optional<Group> groupOf(Span span) {
    String id = Attributes.text(span, "raft.group.id");
    Group group = groups.get(id);
    if (group == null && groups.size() < MAX_GROUPS && id.length() <= MAX_NAME) {
      group = new Group();
      group.id = id;
      groups.put(id, group);
    }
    return Optional.ofNullable(group);
  }

  private void onCommit(Span span, Group group, long now) {
    group.hasHadLeader = true;
    // Commits of the old term may still be on their way.
    if (group.failures > 0
        && now - span.durationNanos() > group.since + 2 * SECOND
        && !(Attributes.number(span, "raft.entries.replayed") > 0)) {
      led(group, now);
    }
  }

  private void onElection(Span span, Group group, Node node, long now) {
    double term = Attributes.number(span, "raft.term");
    String outcome = Attributes.text(span, "raft.election.outcome");
    if (outcome.equals("won")) {
      group.hasHadLeader = true;
      group.ledTerm = term;
      led(group, now);
      String sentence =
          node.name + " was elected leader" + (term >= 0 ? " for term " + (long) term : "") + ".";
      log.changed(new Change(span.endEpochNanos(), node.name, sentence, span.traceId()));
    } else if (!outcome.isEmpty() && !(term <= group.ledTerm && term > group.ledTerm - 3)) {
      failed(span, group, term, now);
    }
  }

  private void failed(Span span, Group group, double term, long now) {
    if (group.failures++ == 0) {
      group.since = now - Math.min(span.durationNanos(), FORMING);
      group.lowestTerm = term;
      group.highestTerm = term;
      boolean isOneOfSeveral =
          !group.id.isEmpty() && groups.size() > (groups.containsKey("") ? 2 : 1);
      group.subjects = isOneOfSeveral ? List.of(Report.MESH, group.id) : List.of(Report.MESH);
    }
    group.lowestTerm = Math.min(group.lowestTerm, term);
    group.highestTerm = Math.max(group.highestTerm, term);
    if (group.traces.size() < MIN_FAILURES) {
      group.traces.add(span.traceId());
    }
    if (group.failures >= MIN_FAILURES
        && group.highestTerm > group.lowestTerm
        && (group.hasHadLeader
            || now - group.since > FORMING
            || log.isOpen(KIND, group.subjects))) {
      String sentence =
          "%s has no leader: %d candidacies failed in the terms %.0f to %.0f."
              .formatted(
                  group.subjects.size() > 1 ? "The Raft group " + group.id : "Raft",
                  group.failures,
                  group.lowestTerm,
                  group.highestTerm);
      log.report(
          new Report(KIND, group.subjects, group.since, Confidence.CERTAIN, sentence, group.traces),
          now);
    }
  }

  private void led(Group group, long now) {
    if (group.failures > 0) {
      log.end(KIND, group.subjects, now);
    }
    group.failures = 0;
    group.traces.clear();
  }

  /** Whether a group is holding its first elections. */
  boolean isForming(long now) {
    return groups.values().stream()
        .anyMatch(
            group -> group.failures > 0 && !group.hasHadLeader && now - group.since <= FORMING);
  }
}
