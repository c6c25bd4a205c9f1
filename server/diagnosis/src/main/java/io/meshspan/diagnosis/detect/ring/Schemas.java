package io.meshspan.diagnosis.detect.ring;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Health;
import io.meshspan.diagnosis.report.Detection;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.report.Sentence;
import io.meshspan.diagnosis.report.SustainedFindings;
import io.meshspan.diagnosis.topology.node.ReceivedSpan;
import io.meshspan.model.names.KindNames;
import io.meshspan.model.ring.RingStatus;
import java.util.Comparator;
import java.util.List;

/** Finds {@code schema-disagreement}: a node that keeps a schema which most nodes do not have. */
final class Schemas {
  /** A node whose schema has changed this recently is following a migration. */
  private static final long CHANGING = 2 * SECOND;

  private final Ring ring;
  private final SustainedFindings findings;

  Schemas(Ring ring, Reporter reporter) {
    this.ring = ring;
    findings = new SustainedFindings(reporter);
  }

  void evaluate(long now) {
    String some = ring.anyStatus(each -> true, now).map(RingStatus::schemaVersion).orElse("");
    if (ring.anyStatus(each -> !each.schemaVersion().equals(some), now).isPresent()) {
      compare(now);
    }
    findings.forgetUnseen();
  }

  /** Only agreement with most of the ring counts: the nodes with the other schema may be away. */
  Health healthOf(RingNode node, long now) {
    String own = node.status().schemaVersion();
    List<RingNode> serving = ring.serving(now);
    long agreeing = serving.stream().filter(it -> it.status().schemaVersion().equals(own)).count();
    if (!own.isEmpty()
        && agreeing > 1
        && 2 * agreeing >= ring.size()
        && 2 * agreeing > serving.size()) {
      return Health.healthy(node.latest().at());
    }
    return agreeing < serving.size() ? Health.FAULTY : Health.UNKNOWN;
  }

  private void compare(long now) {
    // Of two equally common versions, the newer one counts.
    List<RingNode> nodes =
        ring.serving(now).stream()
            .filter(each -> !each.status().schemaVersion().isEmpty())
            .sorted(Comparator.comparingLong(RingNode::schemaSince).reversed())
            .toList();
    String common =
        RingStatus.commonSchemaVersion(nodes.stream().map(RingNode::status).toList()).orElse("");
    List<String> agreeing =
        nodes.stream()
            .filter(each -> each.status().schemaVersion().equals(common))
            .map(RingNode::name)
            .toList();
    Confidence confidence =
        2 * agreeing.size() > nodes.size() ? Confidence.VERY_LIKELY : Confidence.LIKELY;
    for (RingNode node : nodes) {
      String own = node.status().schemaVersion();
      if (!own.equals(common) && now - node.schemaSince() > CHANGING) {
        ReceivedSpan span = node.latest();
        findings.accept(
            new Detection(
                node.node().findingKey(KindNames.SCHEMA_DISAGREEMENT),
                confidence,
                span.end(),
                span.end(),
                Sentence.SCHEMA_DIFFERS.with(node.name(), own, common, agreeing),
                List.of(span.ref())),
            0,
            now);
      }
    }
  }
}
