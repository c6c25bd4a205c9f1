package io.meshspan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.diagnosis.settings.RuleSettings;
import io.meshspan.diagnosis.summary.SummaryJson;
import io.meshspan.store.model.SpanKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One fault is one incident, also across a cluster and its traced clients. */
@Tag("slow")
final class ClientIncidentsTest {
  private final SimulatedGroup group = new SimulatedGroup();
  private final Scene scene = group.scene;

  ClientIncidentsTest() {
    scene.describe("k1", "deployment.environment.name", "live");
  }

  private Scene.Draft process(String groupName, int partition, double at) {
    return scene
        .span("invoices", "process orders", at)
        .as(SpanKind.CONSUMER)
        .with("messaging.system", "kafka")
        .with("messaging.consumer.group.name", groupName)
        .with("messaging.destination.name", "orders")
        .with("messaging.destination.partition.id", partition);
  }

  private static Scene.Draft send(Scene scene, String system, String topic, double at) {
    return scene
        .span("shop", "send " + topic, at)
        .as(SpanKind.PRODUCER)
        .with("messaging.system", system)
        .with("messaging.destination.name", topic);
  }

  private void failAfter120(String groupName, int partition) {
    for (int at = 0; at < 270; at++) {
      process(groupName, 0, at).add();
      Scene.Draft span = process(groupName, partition, at + 0.5);
      (at < 120 ? span : span.failing("invalid record")).add();
    }
  }

  private void stickAtPartition2() {
    group.healthy(120).run(150, any -> group.read(1_000, 0, 1, 3));
  }

  private static List<String> causes(List<Finding> findings) {
    return Scene.names(Shop.causes(findings));
  }

  @Test
  void theFailuresAtAStuckRecordAndTheGroupHaveOneAlert() {
    stickAtPartition2();
    failAfter120("billing", 2);
    Set<Long> incidents = new HashSet<>();

    Diagnosis diagnosis =
        scene.deliver(
            span -> Scene.seconds(span.endEpochNanos()), each -> incidents.add(each.incident()));

    List<Finding> findings = diagnosis.findings();
    assertThat(causes(findings)).containsExactly("stuck-consumer billing@live");
    assertThat(incidents).hasSize(1);
    SummaryJson summary =
        new SummaryJson(
            findings, diagnosis.coverage(Scene.nanos(270)), diagnosis.vitals(Scene.nanos(270)));
    for (String mesh : List.of("live", "default")) {
      assertThat(
              summary
                  .write(
                      findings,
                      Map.of(),
                      RuleSettings.of(FindingKinds.ofBuild()),
                      Optional.of(mesh))
                  .findValuesAsText("kind"))
          .containsExactly("failing-requests", "stuck-consumer");
    }
  }

  @ParameterizedTest
  @CsvSource({"270, true", "125, false"})
  void theErrorThatAStuckConsumerRepeatsIsTheRootCause(int failsUntil, boolean isCause) {
    stickAtPartition2();
    for (int at = 120; at < failsUntil; at += 10) {
      process("billing", 2, at).with("messaging.kafka.offset", 115).failing("invalid record").add();
    }

    assertThat(Incident.of(scene.findings()))
        .filteredOn(each -> each.root().report().kind().equals("stuck-consumer"))
        .extracting(
            each ->
                each.rootCause()
                    .equals("invoices fails at offset 115 of orders-2: `invalid record`."))
        .containsExactly(isCause);
  }

  @ParameterizedTest
  @CsvSource({"shipping, 2, live", "billing, 1, live", "billing, 2, staging"})
  void failuresOfAnotherGroupPartitionOrEnvironmentStayApart(
      String groupName, int partition, String environment) {
    scene.describe("invoices", "deployment.environment.name", environment);
    stickAtPartition2();
    failAfter120(groupName, partition);

    assertThat(Shop.causes(scene.findings()))
        .extracting(each -> each.report().kind())
        .containsExactly("failing-requests", "stuck-consumer");
  }

  @Test
  void aBrokersFaultAfterTheFirstFailuresIsASecondIncident() {
    stickAtPartition2();
    failAfter120("billing", 2);
    for (int at = 150; at < 270; at += 5) {
      scene
          .span("k1", "mesh.request_backlog", at)
          .lasting(4.9)
          .with("mesh.backlog.requests", 80)
          .with("mesh.backlog.wait", 2)
          .add();
    }

    assertThat(causes(scene.findings()))
        .containsExactlyInAnyOrder("stuck-consumer billing@live", "saturated-handlers k1@live");
  }

  @Test
  void aSlowConsumerJoinsItsLaggingGroup() {
    group.healthy(120).run(300, any -> group.read(3, 0, 1, 2, 3));
    for (int at = 0; at < 420; at++) {
      process("billing", at % 4, at).lasting(at < 120 ? 0.01 : 0.6).add();
    }

    List<Finding> findings = scene.findings();

    assertThat(Scene.names(findings)).contains("slow-service invoices");
    assertThat(causes(findings)).containsExactly("lagging-group billing@live");
    assertThat(Incident.of(findings).get(0).rootCause())
        .contains("invoices", "`process orders`", "600 ms");
  }

  @Test
  void theBacklogAfterAnOutageJoinsItsIncident() {
    stickAtPartition2();
    group.healthy(90);
    for (int at = 0; at < 200; at++) {
      process("billing", 2, at < 120 ? at + 0.05 : at + 155)
          .below(send(scene, "kafka", "orders", at).add())
          .add();
    }

    List<Finding> findings = scene.findings();

    assertThat(Scene.names(findings)).contains("queue-delay Kafka orders");
    assertThat(causes(findings)).containsExactly("stuck-consumer billing@live");
  }

  @Test
  void aDatabaseThatStopsAConsumerIsTheCauseOfItsStuckGroup() {
    stickAtPartition2();
    for (int at = 0; at < 270; at++) {
      Scene.Draft record = process("billing", 2, at);
      Scene.Draft insert =
          scene.span("invoices", "INSERT", at).as(SpanKind.CLIENT).with("db.system", "mysql");
      if (at >= 120) {
        List.of(record, insert).forEach(each -> each.failing("Connection refused"));
      }
      insert.below(record.add()).add();
    }

    List<Finding> findings = scene.findings();

    assertThat(Scene.names(findings)).contains("stuck-consumer billing@live");
    assertThat(causes(findings)).containsExactly("unanswered-calls MySQL");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, orders, 62, 1",
    "kafka, audit, 62, 2",
    "rabbitmq, orders, 62, 2",
    "kafka, orders, 25, 2"
  })
  void sendsThatTimeOutJoinTheFaultOfTheirTopicsBroker(
      String system, String topic, int from, int incidents) {
    Servers servers = new Servers("kraft");
    servers.scene.describe("shop", "service.namespace", "apps");
    servers.silent(60, 100, "k3");
    for (int at = 0; at < 100; at++) {
      if (at < 60) {
        servers
            .scene
            .span("k3", "consumer_group.log_status", at)
            .with("consumer_group.partitions", List.of("orders-0"))
            .add();
      }
      Scene.Draft send = send(servers.scene, system, topic, at);
      (at < from ? send : send.failing("timed out")).add();
    }

    List<Finding> findings = servers.run(100).findings();

    assertThat(findings).extracting(each -> each.report().kind()).contains("unanswered-calls");
    assertThat(causes(findings)).hasSize(incidents).contains("silent k3");
  }

  @ParameterizedTest
  @CsvSource({"cassandra, 10.0.0.1, 1", "cassandra, 10.9.0.1, 2", "postgresql, 10.0.0.1, 2"})
  void queriesThatTimeOutJoinTheFaultOfTheRingAtTheirAddress(
      String system, String host, int incidents) {
    SimulatedRing ring = new SimulatedRing(3);
    ring.scene.describe("shop", "service.namespace", "apps");
    ring.kill(60, "n2", "n1");
    for (int at = 0; at < 100; at++) {
      Scene.Draft query =
          ring.scene
              .span("shop", "SELECT", at)
              .as(SpanKind.CLIENT)
              .with("db.system", system)
              .with("db.name", "carts");
      (at < 60
              ? query.with("network.peer.address", host).with("network.peer.port", 9042)
              : query.failing("timed out"))
          .add();
    }

    List<Finding> findings = ring.run(100);

    assertThat(findings).extracting(each -> each.report().kind()).contains("unanswered-calls");
    assertThat(causes(findings)).hasSize(incidents).anyMatch(each -> each.endsWith(" n2"));
  }
}
