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

  /** Older spans were imported or spooled, and say nothing about the present. */
  private static final long MAX_AGE = 60 * SECOND;

  private final List<Node> all = new ArrayList<>();
  private final Map<String, Node> byName = new HashMap<>();
  private final Map<ServiceInstance, Node> byInstance = new HashMap<>();
  private final Set<String> endedProcesses = new LinkedHashSet<>();
  private final Map<String, Node> aliases = new HashMap<>();
  private int lastNumber;
  private long ignored;

  // Consecutive spans nearly always have the same resource.
  private Resource resource;
  private ServiceInstance instance;
  private String process;
  private Node ofResource;

  static boolean isCurrent(Span span, long now) {
    return span.endEpochNanos() > now - MAX_AGE && span.endEpochNanos() < now + MAX_AGE;
  }

  /** Returns the node that has sent a span; null if the span is ignored. */
  @SuppressWarnings("ReferenceEquality") // a cache
  Node of(Span span, boolean isTyped, long now) {
    if (span.resource() != resource) {
      resource = span.resource();
      instance = ServiceInstance.of(resource);
      process = instance.id() + resource.text("process.pid").map(pid -> "/" + pid).orElse("");
      ofResource = null;
    }
    String id = isTyped ? Attributes.text(span, NODE_ID) : "";
    boolean isCurrent = isCurrent(span, now);
    Node node;
    if (!id.isEmpty() && !id.equals(instance.node()) && !id.equals(instance.service())) {
      node = inThisProcess(named(id, isCurrent, now), isCurrent, now);
    } else {
      if (ofResource == null || ofResource.isRetired) {
        Node found =
            instance.node().isEmpty()
                ? replica(isCurrent, now)
                : named(instance.node(), isCurrent, now);
        ofResource = inThisProcess(found, isCurrent, now);
      }
      node = ofResource;
    }
    if (node != null) {
      node.isMember |= isTyped;
    }
    return node;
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
