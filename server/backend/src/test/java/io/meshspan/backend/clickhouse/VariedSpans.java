package io.meshspan.backend.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.KafkaTraces;
import io.meshspan.backend.Ports;
import io.meshspan.backend.page.AllRecordings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Spans of meshes, services, Kafka and Zipkin, as requests that any backend can be sent. The nodes
 * of a trace are in different requests, so that they reach different shards.
 *
 * @param traceIds one of each sort
 * @param from before all spans
 * @param to after all spans
 */
record VariedSpans(List<ApiCall> requests, List<String> traceIds, Instant from, Instant to) {
  private static final int OTLP_REQUESTS = 6;
  private static final String ZIPKIN_TRACE = "000000000000000000000000000021f1";

  /** Recorded once for all tests of this JVM. */
  static final VariedSpans RECORDED = record();

  private static VariedSpans record() {
    Instant to = Instant.ofEpochSecond(Instant.now().getEpochSecond());
    List<String> ids = new ArrayList<>(AllRecordings.TRACE_IDS);
    List<ApiCall> requests = new ArrayList<>();
    try (Backend recorder = Backend.start(BackendConfig.onFreePorts())) {
      AllRecordings.sendTo(recorder);
      ids.addAll(sendKafkaTraces(recorder));
      requests.addAll(split(new Client(recorder).get("/api/meshspan/export?start=0").body()));
    }
    requests.addAll(zipkin(to.minusSeconds(200)));
    ids.add(ZIPKIN_TRACE);
    // In the middle of a minute, which sums by minute cannot answer.
    return new VariedSpans(requests, ids, to.minusSeconds(3_700), to);
  }

  private static List<String> sendKafkaTraces(Backend backend) {
    KafkaTraces kafka = new KafkaTraces(backend);
    KafkaTraces.Sent send = kafka.send(0, 90, KafkaTraces.RECORD.formatted(1, 104));
    KafkaTraces.Sent commit = kafka.commit("orders", 1, 100, 5, 80);
    kafka.fetch(commit, 2, 12);
    kafka.link(
        kafka.fetch(commit, 3, 79),
        kafka.span(null, KafkaTraces.broker("orders", 3), "replication.append", 70, 78, ""));
    kafka.pause(KafkaTraces.broker("orders", 3), 8, 69, "");
    kafka.flush();
    return List.of(send.traceId(), commit.traceId());
  }

  private static List<ApiCall> split(String export) {
    List<List<String>> batches =
        Stream.<List<String>>generate(ArrayList::new).limit(OTLP_REQUESTS).toList();
    int count = 0;
    long extraNanos = 0;
    for (String line : export.lines().toList()) {
      for (JsonNode node : Client.parse(line).path("resourceSpans")) {
        // Which of two equally long spans is shown as the example depends on the order of reading.
        for (JsonNode span : node.findParents("endTimeUnixNano")) {
          long end = span.path("endTimeUnixNano").asLong() + extraNanos++;
          ((ObjectNode) span).put("endTimeUnixNano", Long.toString(end));
        }
        batches.get(count++ % OTLP_REQUESTS).add(node.toString());
      }
    }
    return batches.stream()
        .map(batch -> "{\"resourceSpans\":[" + String.join(",", batch) + "]}")
        .map(json -> ApiCall.spans(Ports::otlpHttp, "/v1/traces", json))
        .toList();
  }

  /** A span whose client and server share an id, and one that arrives in two fragments. */
  private static List<ApiCall> zipkin(Instant at) {
    long micros = at.toEpochMilli() * 1_000;
    return Stream.of(
            "'id':'01','name':'get','kind':'CLIENT','timestamp':%d,'duration':9000,'localEndpoint':{'serviceName':'brave-a'}"
                .formatted(micros),
            "'id':'01','name':'get /a','kind':'SERVER','shared':true,'timestamp':%d,'duration':7000,'localEndpoint':{'serviceName':'brave-b'}"
                .formatted(micros + 1_000),
            "'id':'02','parentId':'01','name':'load','timestamp':%d,'localEndpoint':{'serviceName':'brave-b'},'tags':{'early':'1'}"
                .formatted(micros + 2_000),
            "'id':'02','parentId':'01','name':'load','timestamp':%d,'duration':3000,'localEndpoint':{'serviceName':'brave-b'},'tags':{'late':'2'}"
                .formatted(micros + 2_000))
        .map(span -> "[{'traceId':'%s',%s}]".formatted(ZIPKIN_TRACE, span).replace('\'', '"'))
        .map(json -> ApiCall.spans(Ports::zipkin, "/api/v2/spans", json))
        .toList();
  }

  void sendTo(Backend backend) {
    for (ApiCall request : requests) {
      ApiCall.Response response = request.sendTo(backend);
      assertThat(response.status()).as(response.body()).isIn(200, 202);
    }
  }
}
