package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.store.Resource;
import io.meshspan.store.ServiceInstance;
import io.meshspan.store.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns spans to nodes: by {@code mesh.node.id} of the span, else of the resource, else by
 * service and instance.
 */
final class Nodes {
  static final int MAX_NODES = 1_000;

  private static final String NODE_ID = "mesh.node.id";
  private static final int MAX_NAME = 200;
  private static final int MAX_SERVICES = 16;

  /** Typed spans that do not make their sender a member of the mesh. */
  private static final Set<String> OF_ANY_SERVICE =
      Set.of("mesh.node_start", "mesh.node_stop", "raft.write");

  /** Older spans were imported or spooled, and say nothing about the present. */
  private static final long MAX_AGE = 60 * SECOND;

  private final List<Node> all = new ArrayList<>();
  private final Map<String, Node> byName = new HashMap<>();
  private final Map<ServiceInstance, Node> byInstance = new HashMap<>();

  /** Processes whose resource names no node, and the only node that their spans name, if any. */
  private final Map<ServiceInstance, Optional<Node>> hosted = new HashMap<>();

  private final Set<String> endedProcesses = new LinkedHashSet<>();
  private final Map<String, Node> aliases = new HashMap<>();
  private final Map<List<String>, Sender> senders = new HashMap<>();
  private int lastNumber;
  private long ignored;

  // Consecutive spans nearly always have the same resource.
  private Resource resource;
  private ServiceInstance instance;
  private String process;
  private Node ofResource;

  private record Sender(Resource resource, ServiceInstance instance, String process) {}

  static boolean isCurrent(Span span, long now) {
    return span.endEpochNanos() > now - MAX_AGE && span.endEpochNanos() < now + MAX_AGE;
  }

  /** Returns the node that has sent a span; null if the span is ignored. */
  @SuppressWarnings("ReferenceEquality") // a cache
  Node of(Span span, boolean isTyped, long now) {
    if (span.resource() != resource) {
      resource = span.resource();
      Sender sender = senderOf(resource);
      instance = sender.instance();
      process = sender.process();
      ofResource = null;
    }
    String id = isTyped ? Attributes.text(span, NODE_ID) : "";
    boolean isCurrent = isCurrent(span, now);
    Node node;
    if (!id.isEmpty() && !id.equals(instance.node()) && !id.equals(instance.service())) {
      node = inThisProcess(named(id, isCurrent, now), isCurrent, now);
      if (node != null && !node.equals(ofResource) && instance.node().isEmpty()) {
        host(node);
      }
    } else {
      if (ofResource == null || ofResource.isRetired) {
        Node found =
            instance.node().isEmpty()
                ? hosted
                    .getOrDefault(instance, Optional.empty())
                    .orElseGet(() -> replica(isCurrent, now))
                : named(instance.node(), isCurrent, now);
        ofResource = inThisProcess(found, isCurrent, now);
      }
      node = ofResource;
    }
    if (node != null && isTyped && !node.isMember) {
      node.isMember = !OF_ANY_SERVICE.contains(span.name());
    }
    return node;
  }

  /** Cached, since reading an instance takes as long as diagnosing dozens of spans. */
  private Sender senderOf(Resource sent) {
    if (senders.size() > MAX_NODES) {
      senders.clear();
    }
    String id = Attributes.text(sent.attributes(), "service.instance.id");
    Sender known = senders.get(List.of(sent.service(), id));
    if (known == null || !known.resource().equals(sent)) {
      known =
          new Sender(
              sent,
              ServiceInstance.of(sent),
              id + sent.text("process.pid").map(pid -> "/" + pid).orElse(""));
      senders.put(List.of(sent.service(), id), known);
    }
    return known;
  }

  /** The other spans of a process with one node are that node's, too. */
  private void host(Node node) {
    Optional<Node> known = hosted.get(instance);
    if (known == null) {
      hosted.values().remove(Optional.of(node));
      if (hosted.size() >= 2 * MAX_NODES) {
        hosted.values().removeIf(Optional::isEmpty); // the others have one node each
      }
      hosted.put(instance, Optional.of(node));
      Optional.ofNullable(byInstance.get(instance))
          .filter(replica -> !replica.equals(node))
          .ifPresent(this::retire);
      ofResource = null;
    } else if (known.isPresent() && !known.get().equals(node)) {
      hosted.put(instance, Optional.empty());
      ofResource = null;
    }
  }

  /** Notices a new process of a node. Returns null for late spans of an earlier one. */
  private Node inThisProcess(Node node, boolean isCurrent, long now) {
    if (node == null) {
      return null;
    }
    String current = node.processes.getOrDefault(instance.service(), "");
    if (current.equals(process) || (current.isEmpty() && node.processes.size() >= MAX_SERVICES)) {
      return node;
    }
    if (!isCurrent || endedProcesses.contains(node.number + process)) {
      return null;
    }
    if (!current.isEmpty()) {
      endedProcesses.add(node.number + current);
      if (endedProcesses.size() > MAX_NODES) {
        endedProcesses.remove(endedProcesses.iterator().next());
      }
      node.startedAt = now;
      node.restarts++;
    }
    node.processes.put(instance.service(), process);
    return node;
  }

  /** Returns null if the node is unknown and may not be added. */
  Node named(String name, boolean mayAdd, long now) {
    Node node = byName.get(name);
    return node == null && mayAdd ? add(name, "", now) : node;
  }

  private Node replica(boolean mayAdd, long now) {
    Node known = byInstance.get(instance);
    if (known != null || !mayAdd) {
      return known;
    }
    String service = instance.service();
    List<Node> siblings = all.stream().filter(each -> each.service.equals(service)).toList();
    String name = siblings.isEmpty() ? service : service + " " + instance.label();
    // A node of this name may be known from a stored finding. Otherwise the process succeeds one
    // that is gone.
    Node node = byName.getOrDefault(service + " " + instance.label(), byName.get(service));
    if (node == null || !node.service.isEmpty()) {
      node = siblings.stream().filter(each -> !each.isRunning()).findFirst().orElse(null);
    }
    if (node == null) {
      siblings.forEach(this::nameByInstance);
      node = add(name, service, now);
    }
    if (node != null) {
      byInstance.values().remove(node);
      byInstance.put(instance, node);
      node.hasReplicas = !siblings.isEmpty();
      siblings.forEach(each -> each.hasReplicas = true);
    }
    return node;
  }

  private void nameByInstance(Node node) {
    if (node.name.equals(node.service)) {
      byInstance.forEach(
          (each, its) -> {
            if (its.equals(node) && !each.label().isEmpty()) {
              byName.remove(node.name);
              node.name = node.service + " " + each.label();
              byName.put(node.name, node);
            }
          });
    }
  }

  private Node add(String name, String service, long now) {
    if (isFull() || name.length() > MAX_NAME) {
      ignored++;
      return null;
    }
    Node node = new Node(++lastNumber, name.strip(), service, now);
    all.add(node);
    byName.putIfAbsent(node.name, node);
    return node;
  }

  /** Remembers another name of a node, such as its SPIFFE ID. */
  void alias(String name, Node node) {
    if (aliases.size() < MAX_NODES && name.length() <= MAX_NAME) {
      aliases.put(name, node);
    }
  }

  /** Finds a node by its name, an alias, or a URI that ends with its name. */
  Optional<Node> find(String name) {
    Node node = byName.getOrDefault(name, aliases.get(name));
    return Optional.ofNullable(
        node != null ? node : byName.get(name.substring(name.lastIndexOf('/') + 1)));
  }

  /** Forgets a node that is gone. */
  void retire(Node node) {
    node.isRetired = true;
    node.witnesses.clear();
    all.remove(node);
    all.forEach(each -> each.witnesses.remove(node));
    byName.values().remove(node);
    byInstance.values().remove(node);
    hosted.values().remove(Optional.of(node));
    aliases.values().removeIf(node::equals);
  }

  boolean isFull() {
    return all.size() >= MAX_NODES;
  }

  List<Node> all() {
    return List.copyOf(all);
  }

  /** The nodes that should go on while this one does: the mesh, or the replicas of its service. */
  List<Node> peersOf(Node node) {
    return all.stream()
        .filter(each -> !each.equals(node))
        .filter(
            each ->
                node.isMember
                    ? each.isMember
                    : !node.service.isEmpty() && each.service.equals(node.service))
        .toList();
  }

  /**
   * The number of spans of nodes that were not added: there are too many, or the name is too long.
   */
  long ignored() {
    return ignored;
  }
}
