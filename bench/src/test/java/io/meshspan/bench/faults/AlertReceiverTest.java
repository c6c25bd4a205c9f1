package io.meshspan.bench.faults;

import static io.meshspan.bench.faults.TestFindings.at;
import static io.meshspan.bench.faults.TestFindings.finding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.alerting.Alerting;
import io.meshspan.backend.task.Scheduler;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.finding.FindingKinds;
import io.meshspan.diagnosis.incident.silence.Silences;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The backend's alerting posts to the receiver. */
final class AlertReceiverTest {
  private volatile List<Finding> current = List.of();

  private static ObjectNode open(String kind, String node, int second) {
    return finding(kind, node, second)
        .put("since", at(second).toString())
        .put("incident", second)
        .put("sentence", "")
        .without("about");
  }

  @Test
  void tellsWhichFindingsFiredAlthoughTheyChangedOrWereWithdrawn() throws IOException {
    Clock clock = Clock.systemUTC();
    ObjectNode hint = open("stall", "a", 10).put("confidence", "possible");
    ObjectNode endedBefore = open("pause", "b", 1).put("until", at(2).toString());
    ArrayNode atEnd =
        JsonNodeFactory.instance.arrayNode().add(endedBefore).add(hint).add(open("kill", "a", 11));
    atEnd.add(open("scarce-resource", "all", 13));

    try (AlertReceiver receiver = new AlertReceiver();
        Alerting alerting =
            new Alerting(
                () -> current,
                Silences.open(clock, Optional.empty()),
                FindingKinds.ofBuild(),
                new Scheduler(clock))) {
      current =
          Stream.of(
                  hint,
                  open("silent", "a", 11),
                  open("silent", "b", 12),
                  open("scarce-resource", "c", 13))
              .map(FindingJson::read)
              .toList();
      alerting.start(receiver.config(), URI.create("http://127.0.0.1"), Optional.empty());
      await().until(() -> alerting.deliveries().get(0).delivered() == 3);
      receiver.annotate(atEnd);
    }

    assertThat(ReportedFinding.listOf(atEnd))
        .filteredOn(each -> each.alertedAt().isPresent())
        .extracting(
            each -> each.kind() + " " + each.subjects() + (each.isWithdrawn() ? " withdrawn" : ""))
        .containsExactly("kill [a]", "scarce-resource [all]", "silent [b] withdrawn");
  }
}
