package io.meshspan.backend.api.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Confidence;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.FindingState;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.query.services.Component;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class OpenFindingsTest {
  private static final MeshId EU = new MeshId("eu");

  private final List<Finding> findings =
      List.of(
          finding(10, new Subject.OfDependency("Redis cache:6379")),
          finding(20, new Subject.OfService("stock"), new Subject.OfService("web")),
          finding(30, new Subject.OfNode("stock 2af", false)));

  /** It lasts for 100 ns. */
  private static Finding finding(long since, Subject... subjects) {
    FindingKey topic = new FindingKey(EU, "slow-calls", List.of(subjects));
    FindingReport report =
        new FindingReport(topic, false, "Slow", since, Confidence.LIKELY, "Slow.", List.of());
    return new Finding(
        since,
        report,
        since,
        FindingState.of(OptionalLong.of(since + 100), OptionalLong.empty(), "", false),
        since,
        OptionalLong.empty(),
        List.of());
  }

  private List<Long> about(long at, Component.Type type, MeshId mesh, String name) {
    return OpenFindings.at(at, findings).about(new Component(type, mesh, name)).stream()
        .map(Finding::id)
        .toList();
  }

  @Test
  void aFindingIsAboutItsFirstSubjectInItsMesh() {
    assertThat(about(50, Component.Type.DATABASE, EU, "Redis cache:6379")).containsExactly(10L);
    assertThat(about(50, Component.Type.SERVICE, EU, "stock")).containsExactly(20L, 30L);
    assertThat(about(50, Component.Type.SERVICE, EU, "web")).isEmpty();
    assertThat(about(50, Component.Type.SERVICE, MeshId.DEFAULT, "stock")).isEmpty();
  }

  @Test
  void aFindingIsOpenFromItsStartToItsEnd() {
    assertThat(about(25, Component.Type.SERVICE, EU, "stock")).containsExactly(20L);
    assertThat(about(125, Component.Type.SERVICE, EU, "stock")).containsExactly(30L);
  }
}
