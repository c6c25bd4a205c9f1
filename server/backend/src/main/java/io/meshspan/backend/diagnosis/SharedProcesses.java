package io.meshspan.backend.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.SharedDocuments;
import io.meshspan.store.SharedDocuments.Document;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The traced processes, with their nodes and addresses. The leader reads all spans and publishes
 * the processes, so that all backends give nodes and callees the same names.
 *
 * <p>A full snapshot is written rarely. A second document has the changes since that snapshot.
 * Thread-safe.
 */
final class SharedProcesses {
  private static final int MAX_PROCESSES = 10_000;
  private static final int MAX_CHANGED = 500;
  private static final int MAX_NODE_IDS = 100;

  /** Bounded, since a server's address may come from a request header that clients control. */
  private static final int MAX_ADDRESSES = 32;

  /** Longer values, such as command lines, never identify a node and are dropped. */
  private static final int MAX_TEXT = 1_000;

  /** The node directory needs the time of a process's last span to within 15 minutes. */
  private static final long REWRITE_EVERY = Duration.ofMinutes(5).toNanos();

  private final JsonDocuments documents;
  private final NodeDirectory nodes;
  private final ServerAddresses addresses;
  private final LongSupplier nanoTime;

  /** Least recently seen first. */
  private final Map<ProcessIdentity, ProcessRecord> all = new LinkedHashMap<>(16, 0.75f, true);

  /** The processes that are new since the last snapshot, or have new nodes or addresses. */
  private final Set<ProcessRecord> changed = new LinkedHashSet<>();

  private final Map<String, Long> readVersions = new HashMap<>(); // for one thread
  private long rewrittenAt;
  private boolean hasChanges;
  private boolean hasSpans;

  private static final class ProcessRecord {
    final Resource resource;
    final Set<String> nodeIds = new LinkedHashSet<>();
    final Set<String> addresses = new LinkedHashSet<>();
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;

    ProcessRecord(Resource resource) {
      this.resource = resource;
    }

    /** Returns whether the node or an address is new. */
    boolean add(String nodeId, List<String> spanAddresses, long start) {
      first = Math.min(first, start);
      last = Math.max(last, start);
      boolean isNew = add(nodeIds, nodeId, MAX_NODE_IDS);
      for (String each : spanAddresses) {
        isNew |= add(addresses, each, MAX_ADDRESSES);
      }
      return isNew;
    }

    private static boolean add(Set<String> texts, String text, int limit) {
      return texts.size() < limit && text.length() <= MAX_TEXT && texts.add(text);
    }

    ObjectNode toJson() {
      ObjectNode json = JsonNodeFactory.instance.objectNode().put("first", first).put("last", last);
      ObjectNode attributes = json.putObject("resource");
      resource.attributes().stream()
          .filter(each -> each.value().text().length() <= MAX_TEXT)
          .forEach(each -> attributes.putIfAbsent(each.key(), json.textNode(each.value().text())));
      nodeIds.forEach(json.putArray("nodes")::add);
      addresses.forEach(json.putArray("addresses")::add);
      return json;
    }
  }

  SharedProcesses(
      JsonDocuments documents,
      NodeDirectory nodes,
      ServerAddresses addresses,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.documents = documents;
    this.nodes = nodes;
    this.addresses = addresses;
  }

  /** Records the processes of a batch from the feed. */
  @SuppressWarnings("ReferenceEquality") // spans of a batch share their resource
  synchronized void observe(List<Span> batch) {
    Resource resource = null;
    ProcessRecord process = null;
    for (Span span : batch) {
      if (span.resource() != resource) {
        resource = span.resource();
        process = recordOf(resource);
      }
      String nodeId = NodeDirectory.nodeIdOf(span);
      if (process.add(nodeId, ServerAddresses.of(span), span.startEpochNanos())) {
        changed.add(process);
        hasChanges = true;
      }
      hasSpans = true;
    }
  }

  private ProcessRecord recordOf(Resource resource) {
    ProcessRecord process =
        all.computeIfAbsent(nodes.processOf(resource), any -> new ProcessRecord(resource));
    if (all.size() > MAX_PROCESSES) {
      changed.remove(all.remove(all.keySet().iterator().next()));
    }
    return process;
  }

  /** Writes the snapshot or the changes if either is due. Called by the leader. */
  void publish(LeaderTerm to) {
    boolean isRewrite;
    ObjectNode json;
    synchronized (this) {
      isRewrite =
          changed.size() > MAX_CHANGED
              || (hasSpans && nanoTime.getAsLong() - rewrittenAt >= REWRITE_EVERY);
      if (!isRewrite && !hasChanges) {
        return;
      }
      json = toJson(isRewrite ? all.values() : changed);
      hasChanges = false;
      if (isRewrite) {
        changed.clear();
        hasSpans = false;
        rewrittenAt = nanoTime.getAsLong();
      }
    }
    try {
      to.write(isRewrite ? LeaderTerm.PROCESSES : LeaderTerm.NEW_PROCESSES, json);
    } catch (RuntimeException e) {
      rewriteSoon();
      throw e;
    }
  }

  /** Makes the next {@link #publish} write all processes, as a new leader must. */
  synchronized void rewriteSoon() {
    hasSpans = !all.isEmpty();
    rewrittenAt = nanoTime.getAsLong() - REWRITE_EVERY;
  }

  /** Oldest first, since the first process to have a name keeps it. */
  private static ObjectNode toJson(Collection<ProcessRecord> processes) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode list = json.putArray("processes");
    processes.stream()
        .sorted(Comparator.comparingLong(each -> each.first))
        .forEach(each -> list.add(each.toJson()));
    return json;
  }

  /** Merges what the leader has published since the last call. Called by one thread. */
  void update(SharedDocuments.Listing listing) {
    List<Document> listed =
        Stream.of(LeaderTerm.PROCESSES, LeaderTerm.NEW_PROCESSES)
            .map(listing.byKey()::get)
            .filter(Objects::nonNull)
            .sorted(Comparator.comparingLong(Document::version))
            .toList();
    for (Document each : listed) {
      if (readVersions.getOrDefault(each.key(), 0L) < each.version()) {
        documents
            .read(each, json -> json.required("processes"))
            .ifPresent(processes -> processes.forEach(this::merge));
        readVersions.put(each.key(), each.version());
      }
    }
  }

  private synchronized void merge(JsonNode json) {
    List<Attribute> attributes = new ArrayList<>();
    json.path("resource")
        .forEachEntry((key, value) -> attributes.add(Attribute.of(key, value.asText())));
    ProcessRecord process = recordOf(new Resource(attributes));
    List<String> spanAddresses =
        json.path("addresses").valueStream().map(JsonNode::asText).toList();
    process.first = Math.min(process.first, json.path("first").asLong());
    for (JsonNode nodeId : json.path("nodes")) {
      process.add(nodeId.asText(), spanAddresses, json.path("last").asLong());
      nodes.add(nodes.processOf(process.resource), nodeId.asText(), process.first, process.last);
    }
    spanAddresses.forEach(each -> addresses.register(each, process.resource));
  }
}
