package io.meshspan.diagnosis.rules;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.diagnosis.node.Node;
import io.meshspan.diagnosis.node.Nodes;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.stream.Stream;

/** Finds {@code lost-cluster}, and keeps findings open while nobody can see their cluster. */
final class WatcherRule implements Rule {
  private static final long RECENT = 20 * Times.SECOND;
  private static final long SILENCE = 2 * Times.MINUTE;

  private record Status(MeshId mesh, Span span, SpanFields fields, long at) {
    boolean is(String state) {
      return fields.text(AttributeNames.MESH_WATCHER_STATE).equals(state);
    }

    boolean isOlderThan(long least, long now) {
      return now - at > Math.max(least, 4 * fields.nanos(AttributeNames.MESH_WATCHER_PERIOD));
    }

    boolean hasExpired(long now) {
      return now - at > (is(EnumValues.MESH_WATCHER_STATE_STOPPED) ? SILENCE : Times.HOUR);
    }

    boolean isReading(long now) {
      return is(EnumValues.MESH_WATCHER_STATE_CONNECTED) && !isOlderThan(RECENT, now);
    }
  }

  private final Nodes nodes;
  private final Reporter reporter;
  private final SustainedFindings lost;

  /** For each mesh, the status of a watcher that reads it, else the latest one. */
  private final BoundedMap<MeshId, Status> statuses = new BoundedMap<>(1000, Status::at, () -> {});

  WatcherRule(Nodes nodes, Reporter reporter) {
    this.nodes = nodes;
    this.reporter = reporter;
    this.lost = new SustainedFindings(reporter);
  }

  void onStatus(Span span, long now) {
    Status next = new Status(MeshId.of(span.resource()), span, SpanFields.of(span), now);
    Status old = statuses.get(next.mesh);
    if (old == null || !old.isReading(now) || old.span.resource().equals(span.resource())) {
      statuses.put(next.mesh, next, now);
    }
  }

  @Override
  public void evaluate(long now) {
    statuses.values().removeIf(each -> each.hasExpired(now));
    statuses.values().stream().filter(it -> !it.isReading(now)).forEach(it -> onUnread(it, now));
    lost.endUnseen();
    nodes.forgetWatched(node -> isGone(node, statuses.get(node.mesh()), now));
  }

  private static boolean isGone(Node node, Status status, long now) {
    long dueAt = node.activity().lastSeenAt() + SILENCE;
    return status == null ? now > dueAt : status.isReading(now) && status.at > dueAt;
  }

  private void onUnread(Status status, long now) {
    boolean hasAgents =
        nodes.all().stream()
            .filter(node -> now - node.activity().lastSeenAt() < RECENT)
            .filter(node -> node.mesh().equals(status.mesh))
            .anyMatch(node -> node.service().name().equals(status.span.service()));
    FindingKey key = FindingKey.of(status.mesh, KindNames.LOST_CLUSTER, Subject.Whole.MESH);
    if (!hasAgents) {
      reporter.openIn(status.mesh).forEach(each -> reporter.keep(each.findingKey(), now));
    } else if (reporter.isOpen(key)) { // old readings must not outvote the agents
      nodes.forgetWatched(node -> node.mesh().equals(status.mesh));
    }
    boolean isSilent = status.isOlderThan(SILENCE, now);
    if (isSilent || status.is(EnumValues.MESH_WATCHER_STATE_DISCONNECTED)) {
      String error = CodeNames.line(status.fields.text(AttributeNames.MESH_WATCHER_ERROR), 300);
      var sentence = (isSilent ? Sentence.WATCHER_SILENT : Sentence.WATCHER_FAILS).with(error);
      Confidence confidence = hasAgents ? Confidence.POSSIBLE : Confidence.LIKELY;
      List<SpanRef> evidence = List.of(SpanRef.of(status.span, "watcher"));
      lost.accept(new Detection(key, confidence, status.at, now, sentence, evidence), 0, now);
    }
  }

  /** What the watchers cannot read, in their own sentences. */
  Stream<String> gaps() {
    return statuses.values().stream()
        .flatMap(each -> each.fields.texts(AttributeNames.MESH_WATCHER_GAPS).stream())
        .map(gap -> CodeNames.line(gap, SpanFields.MAX_TEXT))
        .distinct()
        .limit(30);
  }
}
