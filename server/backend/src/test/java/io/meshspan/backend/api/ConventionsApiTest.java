package io.meshspan.backend.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import io.meshspan.backend.Client;
import io.meshspan.backend.SentSpans;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page's API for spans that follow OpenTelemetry's conventions. */
final class ConventionsApiTest {
  private final Backend backend = Backend.start(BackendConfig.onFreePorts());
  private final Client client = new Client(backend);

  @AfterEach
  void end() {
    backend.close();
  }

  @ParameterizedTest
  @CsvSource({
    "GET /orders, http.request.method=GET, http",
    "GET /orders, http.method=GET, http",
    "SELECT orders, db.system.name=postgresql, db",
    "SELECT orders, db.system=postgresql, db",
    "send orders, messaging.system=kafka, messaging",
    "KV/Range, rpc.system=grpc, rpc",
    "KV/Range, rpc.system.name=grpc http.request.method=POST, rpc",
    "SQS.SendMessage, rpc.system=aws-api messaging.system=aws_sqs, messaging",
    "search, http.method=POST db.system=elasticsearch, db",
    "raft.commit, rpc.system=grpc, raft",
    "cacher.Get, key=/pods, other",
    "http.request, code=7, other"
  })
  void aSpanHasTheFamilyOfItsNameOrItsAttributes(String name, String attributes, String family) {
    send("shop", "", span(1, name, attributes));
    JsonNode trace = client.json("/api/meshspan/traces/" + SentSpans.TRACE);
    assertThat(trace.path("spans").get(0).path("family").asText()).isEqualTo(family);
    JsonNode summary = client.json("/api/meshspan/search").path("traces").get(0);
    assertThat(summary.path("families").toString()).isEqualTo("{\"" + family + "\":1}");
    assertThat(families()).isEqualTo(family + " 1");
  }

  @Test
  void allHttpRoutesAreOneFamily() {
    for (int i = 1; i <= 20; i++) {
      send("shop", "", span(i, "GET /route/" + i, "http.route=/route/" + i));
    }
    send("shop", "", span(21, "authorization", "user=a"), span(22, "raft.vote", "raft.term=1"));
    assertThat(families()).isEqualTo("http 20, other 1, raft 1");
  }

  private String families() {
    List<String> all = new ArrayList<>();
    for (JsonNode family : client.json("/api/meshspan/families").path("families")) {
      all.add(family.path("name").asText() + " " + family.path("spanCount").asInt());
    }
    return String.join(", ", all);
  }

  @Test
  void replicasAreCountedSeparatelyAndFoundByServiceOrInstance() {
    send("etcd", "n1", span(1, "range", "").setTraceId(SentSpans.bytes(0, 1)));
    send("etcd", "n2", span(2, "range", "").setTraceId(SentSpans.bytes(0, 2)));
    assertThat(found("etcd")).containsExactlyInAnyOrder("n1", "n2");
    assertThat(found("etcd%20n2")).containsExactly("n2");
    assertThat(found("n1")).containsExactly("n1");
    assertThat(found("etcd%20n3")).isEmpty();
  }

  private List<String> found(String service) {
    List<String> instances = new ArrayList<>();
    for (JsonNode trace : client.json("/api/meshspan/search?service=" + service).path("traces")) {
      instances.add(trace.path("nodes").get(0).path("instance").asText());
    }
    return instances;
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP PUT, http.method=PUT, request",
    "GET /, http.request.method=GET url.query=watches=true, request",
    "GET /pods, http.target=/api/v1/pods?resourceVersion=1&watch=true, stream",
    "GET /chat, http.response.status_code=101, stream",
    "Watch/Watch, rpc.method=Watch, stream",
    "Watch/Watch, rpc.method=etcdserverpb.Watch/Watch, stream",
    "KV/Range, rpc.method=Range, request",
    "raft.log_replicate, raft.term=1, single"
  })
  void tracesAreGroupedIntoRequestsStreamsAndSingleSpans(
      String name, String attributes, String group) {
    send("shop", "", span(1, name, attributes));
    assertThat(summary().path("group").asText()).isEqualTo(group);
  }

  @Test
  void anRpcWithSeveralMessagesInOneDirectionIsAStream() {
    Span.Builder unary = span(1, "KV/Range", "rpc.method=Range");
    unary.addEvents(message("SENT")).addEvents(message("RECEIVED"));
    send("shop", "", unary);
    assertThat(summary().path("group").asText()).isEqualTo("request");
    Span.Builder streaming = span(2, "Log/Tail", "rpc.method=Tail");
    streaming.setTraceId(SentSpans.bytes(0, 2)).setStartTimeUnixNano(later());
    streaming.addEvents(message("RECEIVED")).addEvents(message("RECEIVED"));
    send("shop", "", streaming);
    assertThat(summary().path("group").asText()).isEqualTo("stream");
  }

  private static Span.Event message(String way) {
    return Span.Event.newBuilder()
        .setName("message")
        .addAttributes(SentSpans.entry("message.type", SentSpans.text(way)))
        .build();
  }

  @Test
  void aGroupedSearchFindsRequestsBehindManyHeartbeats() {
    send("shop", "", span(1, "GET /", "http.request.method=GET"));
    Span.Builder[] beats = new Span.Builder[50];
    for (int i = 0; i < beats.length; i++) {
      beats[i] = span(i + 2, "raft.log_replicate", "").setTraceId(SentSpans.bytes(0, i + 2));
      beats[i].setStartTimeUnixNano(later());
    }
    send("node-1", "", beats);
    assertThat(client.json("/api/meshspan/search?limit=10").toString()).doesNotContain("GET /");
    JsonNode grouped = client.json("/api/meshspan/search?limit=10&grouped=true");
    assertThat(grouped.path("traces")).hasSize(11);
    assertThat(grouped.path("traces").get(10).path("firstName").asText()).isEqualTo("GET /");
    assertThat(grouped.path("partial").asBoolean()).isTrue();
  }

  @Test
  void aTraceIsDescribedByTheRequestBelowItsRoot() {
    send(
        "apiserver",
        "",
        span(1, "authentication", ""),
        span(2, "GET /api/v1/pods", "http.method=GET")
            .setKind(SpanKind.SPAN_KIND_SERVER)
            .setParentSpanId(SentSpans.bytes(1)));
    assertThat(summary().path("rootName").asText()).isEqualTo("authentication");
    assertThat(summary().path("firstName").asText()).isEqualTo("GET /api/v1/pods");
  }

  @Test
  void aTraceWithoutRootIsDescribedByItsEarliestSpan() {
    send("etcd", "", span(2, "KV/Range", "rpc.method=Range").setParentSpanId(SentSpans.bytes(1)));
    assertThat(summary().has("rootName")).isFalse();
    assertThat(summary().path("firstName").asText()).isEqualTo("KV/Range");
    assertThat(summary().path("firstService").asText()).isEqualTo("etcd");
  }

  private JsonNode summary() {
    return client.json("/api/meshspan/search").path("traces").get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "server.address=10.0.0.2 server.port=2379, network.peer.address=10.0.0.2"
        + " network.peer.port=2379",
    "net.host.name=10.0.0.2 net.host.port=2379, net.sock.peer.addr=10.0.0.2 net.sock.peer.port=2379"
  })
  void aCallWithoutServerSpanNamesTheProcessAtItsAddress(String server, String caller) {
    Span.Builder served = span(1, "KV/Range", server).setKind(SpanKind.SPAN_KIND_SERVER);
    send("etcd", "n2", served.setTraceId(SentSpans.bytes(0, 1)));
    send("apiserver", "", span(2, "KV/Txn", caller).setKind(SpanKind.SPAN_KIND_CLIENT));
    assertThat(called())
        .isEqualTo(
            "{\"service\":\"etcd\",\"instance\":\"n2\",\"node\":\"etcd\",\"mesh\":\"default\"}");
    send("etcd", "n3", served.setTraceId(SentSpans.bytes(0, 2)));
    assertThat(called())
        .as("several replicas behind it")
        .isEqualTo("{\"service\":\"etcd\",\"node\":\"etcd\",\"mesh\":\"default\"}");
    send("proxy", "", served.setTraceId(SentSpans.bytes(0, 3)));
    assertThat(called()).as("different services behind it").isEmpty();
  }

  private String called() {
    JsonNode span = client.json("/api/meshspan/traces/" + SentSpans.TRACE).path("spans").get(0);
    JsonNode summary = client.json("/api/meshspan/search?service=apiserver").path("traces").get(0);
    assertThat(summary.path("called")).as("the same in the list").isEqualTo(span.path("called"));
    return span.path("called").toString();
  }

  private static long later() {
    return System.currentTimeMillis() * 1_000_000 + 1_000_000;
  }

  private static Span.Builder span(long id, String name, String attributes) {
    Span.Builder span = SentSpans.span(id, name);
    for (String pair : attributes.isEmpty() ? new String[0] : attributes.split(" ", -1)) {
      String[] both = pair.split("=", 2);
      span.addAttributes(SentSpans.entry(both[0], SentSpans.text(both[1])));
    }
    return span;
  }

  private void send(String service, String instance, Span.Builder... spans) {
    ExportTraceServiceRequest.Builder request = SentSpans.of(service, spans).toBuilder();
    if (!instance.isEmpty()) {
      request
          .getResourceSpansBuilder(0)
          .getResourceBuilder()
          .addAttributes(SentSpans.entry("service.instance.id", SentSpans.text(instance)));
    }
    client.post(request.build().toByteArray(), "Content-Type", "application/x-protobuf");
  }
}
