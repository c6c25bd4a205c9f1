package io.meshspan.query.protocols;

import io.meshspan.query.QueryService;
import io.meshspan.query.names.ProcessName;
import io.meshspan.query.names.ServerAddresses;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.NodeLabels;
import io.meshspan.store.node.ProcessIdentity;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Names the nodes of one result, so that no two share a name. A name has its mesh, as in {@code
 * node-1@eu}, if the result has several and the query did not choose this one. Add all nodes before
 * you ask for a name. Not thread-safe.
 */
public final class NodeNames implements Function<Span, String> {
  private final NodeDirectory directory;
  private final Optional<MeshId> chosen;
  private final Map<ProcessIdentity, Map<String, Sender>> byProcess = new LinkedHashMap<>();
  private final IdentityHashMap<Resource, Map<String, Sender>> byResource = new IdentityHashMap<>();
  private final Set<MeshId> meshes = new HashSet<>();
  private final Map<Service, Set<NodeKey>> replicas = new HashMap<>();
  private final Map<NodeKey, String> names = new HashMap<>();
  private final Set<String> taken = new HashSet<>();
  private boolean isComplete;

  private record Service(MeshId mesh, String name) {}

  /** The spans of a process that have the same {@code mesh.node.id}. Compared by identity. */
  public static final class Sender {
    private final ProcessIdentity process;
    private final String nodeId;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;
    private NodeKey key;

    private Sender(ProcessIdentity process, String nodeId) {
      this.process = process;
      this.nodeId = nodeId;
    }

    String nodeId() {
      return nodeId;
    }

    ProcessIdentity process() {
      return process;
    }
  }

  private NodeNames(NodeDirectory directory, Optional<MeshId> chosen) {
    this.directory = directory;
    this.chosen = chosen;
  }

  /** The names of the nodes of these spans, as all results of this service have them. */
  public static NodeNames of(QueryService queries, Collection<Span> spans) {
    NodeNames names = new NodeNames(queries.nodes(), queries.mesh());
    for (Span span : spans) {
      names.add(span.resource(), NodeDirectory.nodeIdOf(span), span.startEpochNanos());
    }
    return names;
  }

  /** The names of the nodes of these processes. */
  public static NodeNames ofProcesses(QueryService queries, Collection<Resource> processes) {
    NodeNames names = of(queries, List.of());
    processes.forEach(process -> names.sender(process, ""));
    return names;
  }

  /**
   * Adds the node of a span.
   *
   * @param nodeId the span's own; "" for none
   */
  public Sender add(Resource resource, String nodeId, long start) {
    Sender sender = sender(resource, nodeId);
    sender.first = Math.min(sender.first, start);
    sender.last = Math.max(sender.last, start);
    return sender;
  }

  private Sender sender(Resource resource, String nodeId) {
    Map<String, Sender> senders =
        byResource.computeIfAbsent(
            resource,
            any ->
                byProcess.computeIfAbsent(directory.processOf(resource), all -> new HashMap<>()));
    return senders.computeIfAbsent(
        nodeId, any -> new Sender(directory.processOf(resource), nodeId));
  }

  /** The name of the node of a span. */
  @Override
  public String apply(Span span) {
    complete();
    return name(sender(span.resource(), NodeDirectory.nodeIdOf(span)));
  }

  /** The name of the node of a process, which need not have been added. */
  public String name(Resource process) {
    return name(process, "");
  }

  /** The name of the node of a process's spans that have this ID of their own; "" for none. */
  public String name(Resource process, String nodeId) {
    complete();
    return name(sender(process, nodeId));
  }

  public ProcessName processName(Resource process) {
    return ProcessName.of(process, name(process));
  }

  /** The process that a client span has called, if its address is known. */
  public Optional<ProcessName> calledBy(Span span, QueryService queries) {
    return span.kind() == SpanKind.CLIENT
        ? queries.calledBy(span).map(server -> nameOf(server, span))
        : Optional.empty();
  }

  private ProcessName nameOf(ServerAddresses.Server server, Span client) {
    String service = server.process().service();
    return server.hasReplicas()
        ? new ProcessName(service, "", "", service, MeshId.of(client.resource()))
        : processName(server.process());
  }

  /** The mesh of a process. */
  public MeshId mesh(Resource process) {
    complete();
    return sender(process, "").process.mesh();
  }

  public String name(Sender sender) {
    return names.computeIfAbsent(key(sender), key -> choose(key, sender.process));
  }

  NodeKey key(Sender sender) {
    complete();
    if (sender.key == null) {
      sender.key = directory.keyOf(sender.process, sender.nodeId);
    }
    return sender.key;
  }

  /** Names all nodes in the order of their first spans, as the diagnosis does. */
  private void complete() {
    if (isComplete) {
      return;
    }
    isComplete = true;
    List<Sender> senders =
        byProcess.values().stream()
            .flatMap(each -> each.values().stream())
            .sorted(Comparator.comparingLong(sender -> sender.first))
            .toList();
    for (Sender sender : senders) {
      if (sender.first <= sender.last) {
        directory.add(sender.process, sender.nodeId, sender.first, sender.last);
      }
    }
    for (Sender sender : senders) {
      NodeKey key = key(sender);
      meshes.add(key.mesh());
      if (!key.isNamed()) {
        replicas.computeIfAbsent(serviceOf(key), any -> new HashSet<>()).add(key);
      }
    }
    senders.forEach(this::name);
  }

  private static Service serviceOf(NodeKey key) {
    return new Service(key.mesh(), key.service());
  }

  private String choose(NodeKey key, ProcessIdentity process) {
    boolean isAlone =
        replicas.getOrDefault(serviceOf(key), Set.of()).stream().allMatch(key::equals)
            && directory.isAlone(key);
    String local =
        NodeLabels.name(
            key,
            process,
            isAlone,
            name -> taken.contains(qualify(name, key.mesh())) || directory.isTaken(name, key));
    String name = qualify(local, key.mesh());
    taken.add(name);
    return name;
  }

  private String qualify(String local, MeshId mesh) {
    if (chosen.isPresent()) {
      // The default mesh needs its name here, since the chosen one has the plain names.
      return chosen.get().equals(mesh) ? local : local + "@" + mesh.name();
    }
    return meshes.stream().allMatch(mesh::equals) ? local : mesh.qualify(local);
  }
}
