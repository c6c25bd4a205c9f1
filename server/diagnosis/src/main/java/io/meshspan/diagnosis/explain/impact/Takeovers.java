package io.meshspan.diagnosis.explain.impact;

import static io.meshspan.diagnosis.support.Times.MINUTE;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.detect.raft.ElectionTracker;
import io.meshspan.diagnosis.detect.raft.GroupElections;
import io.meshspan.diagnosis.finding.Effect;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Note;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.topology.Takeover;
import io.meshspan.diagnosis.topology.node.Node;
import io.meshspan.store.model.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Notes on the finding about a lost node that it was the leader, and who took over. */
public final class Takeovers implements Rule, ElectionTracker.Listener {
  /** An election takes seconds, but the node's absence may be found much later. */
  private static final long KEEP = 2 * MINUTE;

  private final ElectionTracker groups;
  private final FindingLog log;
  private final Supplier<FindingKinds> kinds;
  private final Map<Node, Takeover> byDeposed = new HashMap<>();

  public Takeovers(ElectionTracker groups, FindingLog log, Supplier<FindingKinds> kinds) {
    this.groups = groups;
    this.log = log;
    this.kinds = kinds;
    groups.addListener(this);
  }

  @Override
  public void onElected(GroupElections group, Node deposed, Node leader, Span span, long now) {
    if (!deposed.equals(leader)) {
      String sentence = Sentence.TAKEOVER.with(groups.nameOf(group), deposed, leader).text();
      add(new Takeover(deposed, leader, sentence, span.endEpochNanos(), now));
    }
  }

  public void add(Takeover takeover) {
    byDeposed.put(takeover.deposed(), takeover);
  }

  @Override
  public void evaluate(long now) {
    byDeposed.values().removeIf(each -> now - each.arrivedAt() > KEEP);
    byDeposed.forEach(
        (deposed, takeover) ->
            log.openIn(deposed.mesh()).stream()
                .map(Finding::report)
                .filter(open -> isLossOf(deposed, open))
                .filter(open -> open.since() < takeover.end())
                .forEach(open -> annotate(open, takeover)));
  }

  private boolean isLossOf(Node node, FindingReport finding) {
    Set<Effect> effects = kinds.get().get(finding.kind()).causality().causes();
    return finding.subjects().equals(List.of(node.subject()))
        && (finding.findingKey().isAbsence() || effects.equals(Set.of(Effect.ISOLATION)));
  }

  private void annotate(FindingReport open, Takeover takeover) {
    if (open.notes().stream().anyMatch(Note::isEvent)) {
      return;
    }
    Note note =
        new Note(
            Note.Type.IMPACT,
            takeover.sentence(),
            Optional.of(new Note.Source(takeover.successor().name(), takeover.end())));
    log.replaceNotes(
        open.findingKey(),
        Note.Type.IMPACT::equals,
        Stream.concat(open.notes().stream(), Stream.of(note)).toList());
  }
}
