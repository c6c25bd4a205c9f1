package io.meshspan.backend.page;

import static io.meshspan.backend.KafkaTraces.broker;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.KafkaTraces;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A minute of the cluster "eu", with 9 brokers, 201 topics and 200 groups, and stored findings
 * about each type of its parts. The faults begin at second 30. Then kafka-8 freezes, so that sends
 * of the service "shop" take 8 s.
 */
final class LargeCluster implements AutoCloseable {
  static final int PAUSE = 1;
  static final int STUCK = 3;
  static final int OVERSIZED = 4;
  static final int HINT = 8;
  static final String CLIENT = "<b>uploader</b>";

  private static final int FAULT = 30;
  private static final int TOPICS = 200;

  private final Instant start = Instant.now().minusSeconds(300);
  private final ObjectNode file = JsonNodeFactory.instance.objectNode();
  private final ArrayNode findings = file.putArray("findings");
  private final PageUnderTest page;
  private final KafkaTraces spans;

  LargeCluster(Path data) throws IOException {
    addFinding("pause", "Process paused", "node", "kafka-8");
    addFinding("cut", "Link down", "link", "kafka-3", "kafka-9");
    addFinding("stuck-consumer", "Consumer stuck", "consumer-group", "group-7");
    addFinding("oversized-batch", "Record batches too large", "client", CLIENT);
    addFinding(
        "open-transaction", "Open transaction blocking consumers", "transaction", "export-1");
    addFinding("open-transaction", "Open transaction blocking consumers", "topic", "topic-3");
    addFinding("dead-cleaner", "Log cleaner failed", "node", "kafka-5");
    addFinding("expiring-certificate", "Certificate expiring", "node", "kafka-4")
        .put("confidence", "possible");
    file.put("version", 1).put("savedAt", Instant.now().toString());
    Files.writeString(data.resolve("findings.json"), file.toString());
    page = PageUnderTest.on(BackendConfig.onFreePorts().withData(data));
    spans = new KafkaTraces(page.backend(), start);
    for (int second = 0; second < 60; second++) {
      addReplication(second);
      if (second % 10 == 0) {
        addConsumers(second);
        addFaults(second);
      }
    }
    String read =
        "messaging.system=kafka,messaging.destination.name=orders,messaging.consumer.group.name=";
    spans
        .span(null, "service.name=billing", "process orders", 10, 15, read + "group-7")
        .as(SpanKind.SPAN_KIND_CONSUMER);
    spans.flush();
  }

  String url(String path) {
    return page.url(path);
  }

  /** The parameters of the time range that ends at a second. */
  String until(int second) {
    long from = start.toEpochMilli() * 1_000_000;
    return "from=" + from + "&to=" + (from + second * 1_000_000_000L);
  }

  private ObjectNode addFinding(String kind, String title, String type, String... names) {
    int id = findings.size() + 1;
    String since = start.plusSeconds(FAULT).toString();
    ObjectNode json = findings.addObject().put("id", id).put("incident", id).putNull("cause");
    json.put("kind", kind).put("title", title).put("confidence", "likely").put("mesh", "eu");
    json.put("sentence", "Something is wrong with " + String.join(" and ", names) + ".");
    json.put("since", since).put("foundAt", since).putNull("until");
    json.putArray("subjects").add(String.join("--", names));
    ObjectNode about = json.putArray("about").addObject().put("type", type).put("member", true);
    List.of(names).forEach(about.putArray("names")::add);
    List.of("changes", "traces", "evidence").forEach(json::putArray);
    return json;
  }

  private void report(int second, int broker, String name, String... attributes) {
    long at = second * 1_000L;
    spans.span(null, broker("eu", broker), name, at, at, String.join(",", attributes));
  }

  private void addReplication(int second) {
    for (int id = 1; id <= 9; id++) {
      if (id != 8 || second < FAULT) {
        report(second, id, "replication.status", "replication.partitions.leading=" + id);
      }
    }
    long at = second * 1_000L;
    spans.commit("eu", 0, second * 10L, at, at + 3);
    spans.send(at, at + (second == FAULT ? 8_000 : 5), "");
  }

  /** Topic N gets N records a second, and group N reads it. */
  private void addConsumers(int second) {
    report(
        second,
        9,
        "consumer_group.log_status",
        "consumer_group.partitions=" + list(n -> "topic-" + n + "-0"),
        "consumer_group.offsets.end=" + list(n -> Integer.toString(n * second)));
    for (int n = 1; n <= TOPICS; n++) {
      report(
          second,
          1,
          "consumer_group.status",
          "messaging.consumer.group.name=group-" + n,
          "consumer_group.state=stable,consumer_group.member_count=2",
          "consumer_group.partition_count=1,consumer_group.partitions=[topic-" + n + "-0]",
          "consumer_group.offsets.committed=["
              + n * (n == 7 ? Math.min(second, 20) : second)
              + "]");
    }
  }

  private static String list(IntFunction<String> ofTopic) {
    return IntStream.rangeClosed(1, TOPICS).mapToObj(ofTopic).collect(joining(";", "[", "]"));
  }

  private void addFaults(int second) {
    if (second <= FAULT) {
      return;
    }
    report(
        second,
        1,
        "replication.broker_change",
        "replication.broker.id=kafka-8,replication.broker.state=fenced");
    for (String client : List.of(CLIENT, "another")) {
      report(
          second,
          1,
          "replication.oversized_batch",
          "mesh.client.id=" + client,
          "mesh.client.user=" + CLIENT,
          "messaging.destination.name=topic-1,replication.batches.rejected=4");
    }
    report(
        second,
        1,
        "consumer_group.open_transaction",
        "consumer_group.transaction.id=export-1,consumer_group.partitions=[topic-2-0]",
        "consumer_group.transaction.age=" + second + ".0");
  }

  @Override
  public void close() {
    page.close();
  }
}
