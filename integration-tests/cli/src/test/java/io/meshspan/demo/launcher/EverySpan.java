package io.meshspan.demo.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.api.catalog.AttributeDescription;
import io.meshspan.api.catalog.SpanCatalog;
import io.meshspan.api.catalog.SpanDescription;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * After a minute or two, a demo has a span of every operation of the registry that the reference
 * mesh performs, with all required attributes and no unknown ones.
 */
final class EverySpan {
  /** Only the kernel can create these. */
  private static final Set<String> OF_THE_KERNEL = Set.of("ebpf.probe", "ebpf.buffer_read");

  /** The agent records these in Kubernetes operators. */
  private static final Set<String> OF_CONTROLLERS =
      Set.of("mape_k.trigger", "mape_k.reconcile", "mape_k.api_request", "mape_k.backlog");

  private static final Set<String> OF_THE_EVM = Set.of("contract", "dao");

  private static final Set<String> OF_LEDGER_CLIENTS =
      Set.of("ledger.transaction_submit", "ledger.receipt_poll");

  /**
   * The agent records these on Kafka and ZooKeeper, and the families of partitions and consumers.
   */
  private static final Set<String> OF_SERVERS =
      Set.of(
          "raft.log_flush",
          "raft.catch_up",
          "raft.session_expiry",
          "mesh.disk_status",
          "mesh.watcher_status",
          "mesh.certificate_status",
          "mesh.handshake_failure",
          "mesh.login_failure",
          "mesh.client_throttle",
          "mesh.request_backlog");

  private final DemoApi api;

  EverySpan(DemoApi api) {
    this.api = api;
  }

  void hasAllRequiredAttributes() throws IOException, InterruptedException {
    await()
        .atMost(Duration.ofSeconds(150))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(missing()).as("operations without a span").isEmpty());
    for (SpanDescription operation : expected()) {
      for (JsonNode span : spansOf(operation.name())) {
        assertThat(broken(operation, span)).as("%s", span).isEmpty();
      }
    }
  }

  private List<SpanDescription> expected() throws IOException, InterruptedException {
    Set<String> impossible = impossible();
    return SpanCatalog.spans().stream()
        .filter(span -> !impossible.contains(span.name()))
        .filter(span -> !span.name().equals("mesh.node_stop")) // the demo is still running
        .filter(span -> !span.name().equals("raft.write")) // its entries carry their trace
        .filter(span -> !span.name().equals("raft.vote_decision")) // Ratis's voters record none
        .filter(span -> !span.name().equals("mesh.node_pause")) // a node need not stand still
        .toList();
  }

  /** Operations of other systems, and those that need an EVM or eBPF if this machine lacks it. */
  Set<String> impossible() throws IOException, InterruptedException {
    boolean isInKernel = !isInUserSpace();
    boolean hasEvm =
        System.getProperty("os.name").equals("Linux")
            && System.getProperty("os.arch").equals("amd64");
    return SpanCatalog.spans().stream()
        .filter(
            span ->
                OF_SERVERS.contains(span.name())
                    || OF_CONTROLLERS.contains(span.name())
                    || span.family().equals("replication")
                    || span.family().equals("consumer_group")
                    || span.family().equals("runtime") // the mesh has no agent
                    || span.name().equals("ml.model_load") // the mesh stores no model
                    || OF_LEDGER_CLIENTS.contains(span.name())
                    || (!isInKernel && OF_THE_KERNEL.contains(span.name()))
                    || (!hasEvm && OF_THE_EVM.contains(span.family())))
        .map(SpanDescription::name)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Required only if the node reports what it loads. */
  private boolean isInUserSpace() throws IOException, InterruptedException {
    return api.traces("node-1", "ebpf.compile").toString().contains("\"user_space\"");
  }

  private Set<String> missing() throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>();
    expected().forEach(operation -> names.add(operation.name()));
    for (JsonNode service : api.get("/api/services").path("data")) {
      for (JsonNode operation :
          api.get("/api/operations?service=" + service.asText()).path("data")) {
        names.remove(operation.path("name").asText());
      }
    }
    return names;
  }

  private List<JsonNode> spansOf(String operation) throws IOException, InterruptedException {
    List<JsonNode> spans = api.spans(operation);
    assertThat(spans).as(operation).isNotEmpty();
    return spans;
  }

  /** The differences of a span from the registry. */
  private static List<String> broken(SpanDescription operation, JsonNode span) {
    List<String> broken = new ArrayList<>();
    for (AttributeDescription required : operation.required()) {
      if (DemoApi.tag(span, required.key()).isEmpty()) {
        broken.add("lacks " + required.key());
      }
    }
    boolean isOfAKind =
        operation.kinds().stream()
            .map(kind -> kind.name().toLowerCase(Locale.ROOT))
            .anyMatch(DemoApi.tag(span, "span.kind")::equals);
    if (!isOfAKind) {
      broken.add("has another kind");
    }
    for (AttributeDescription attribute : operation.required()) {
      broken.addAll(broken(attribute, DemoApi.tag(span, attribute.key())));
    }
    for (AttributeDescription attribute : operation.optional()) {
      broken.addAll(broken(attribute, DemoApi.tag(span, attribute.key())));
    }
    return broken;
  }

  private static List<String> broken(AttributeDescription attribute, String value) {
    if (value.isEmpty()) {
      return List.of();
    }
    boolean isAllowed =
        switch (attribute.type()) {
          case ENUM -> attribute.members().contains(value);
          case LONG, DOUBLE ->
              Double.parseDouble(value) >= attribute.min()
                  && Double.parseDouble(value) <= attribute.max();
          case BOOLEAN -> value.equals("true") || value.equals("false");
          case STRING, STRING_LIST, LONG_LIST -> true;
        };
    return isAllowed ? List.of() : List.of(attribute.key() + " is " + value);
  }
}
