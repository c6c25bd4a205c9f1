package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.nodes.NodeDirectory;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.protocols.SpanColumns;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.NodeKey;
import io.meshspan.store.node.ProcessIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the sources of one report share: its scope, its nodes and its facts. Not thread-safe. */
final class ChangeScan {
  private static final int MAX_NODES = 2_000;
  private static final int MAX_RESOURCES = 50_000;
  private static final int MAX_FACTS = 20_000;

  final QueryService queries;
  final Window window;
  final Declarations declarations;
  final List<Fact> facts = new ArrayList<>();

  /** For each source that has data, how many of its subjects are unchanged. */
  final Map<Source, Integer> unchanged = new EnumMap<>(Source.class);

  /** The names of typed spans that are new. Their events, such as votes, add little to that. */
  final Set<String> newSpans = new HashSet<>();

  /** What limits the report, as sentences. */
  final Set<String> notes = new LinkedHashSet<>();

  /** What was too numerous to compare in full. */
  final Set<String> truncated = new TreeSet<>();

  private final Optional<String> service;
  private final Deadline deadline;
  private final Map<NodeKey, Node> nodes = new LinkedHashMap<>();
  private final Map<Object, List<Node>> replicas = new HashMap<>();
  private final IdentityHashMap<Resource, Map<String, Node>> byResource = new IdentityHashMap<>();

  /** What a report can observe. */
  enum Source {
    OPERATIONS("operations"),
    STATES("protocol states"),
    MESSAGES("log messages"),
    THREADS("threads", ChangeType.BLOCKED, ChangeType.BUSY),
    RESOURCES("resources", ChangeType.RESOURCE),
    COUNTERS("counters", ChangeType.COUNTER),
    SETTINGS("settings", ChangeType.SETTING);

    final String label;

    /** The types of its lines; none if it counts its unchanged subjects instead. */
    @SuppressWarnings("ImmutableEnumChecker")
    final List<ChangeType> types;

    Source(String label, ChangeType... types) {
      this.label = label;
      this.types = List.of(types);
    }
  }

  ChangeScan(QueryService queries, Optional<String> service, Window window) {
    this.queries = queries;
    this.service = service;
    this.window = window;
    declarations = queries.shared(Declarations.class, () -> new Declarations(queries.classifier()));
    deadline = queries.deadline(1);
    if (window.start == window.end) {
      notes.add("The time range is empty, or has not begun.");
    } else if (window.start - window.from < Window.MIN_DATA) {
      notes.add("Few earlier spans are stored, so what is listed as new may be normal.");
    }
  }

  /** The spans in the report's scope that have such a name. */
  SpanPredicate named(Predicate<String> names) {
    SpanPredicate all = new SpanPredicate.OnName(names);
    return service.map(it -> all.and(new SpanPredicate.OnService(it::equals))).orElse(all);
  }

  boolean covers(ProcessIdentity process) {
    return queries.mesh().map(process.mesh()::equals).orElse(true)
        && service.map(process.service()::equals).orElse(true);
  }

  /** Returns an observer that stops the scan when the time is up. */
  SpanObserver inTime(Consumer<SpanCursor> consumer) {
    return SpanObserver.asLongAs(
        this::hasTime,
        span -> {
          consumer.accept(span);
          return Next.CONTINUE;
        });
  }

  /** Reads these traces whole, while there is time. */
  void read(Collection<TraceId> ids, Consumer<Trace> consumer) {
    queries.traces(
        List.copyOf(ids),
        TraceVisitor.asLongAs(
            this::hasTime,
            trace -> {
              consumer.accept(trace);
              return hasTime() ? Next.CONTINUE : Next.STOP;
            }));
  }

  boolean hasTime() {
    if (deadline.isExpired()) {
      notes.add("The time limit was reached, so changes may be missing. Choose a shorter range.");
    }
    return !deadline.isExpired();
  }

  /** Whether a table of a source has room for another entry. Notes it if not. */
  boolean hasRoom(int size, int limit, String what) {
    if (size >= limit) {
      truncated.add(what);
    }
    return size < limit;
  }

  /** Returns the node of a span that has this resource, or null if there are too many nodes. */
  Node node(Resource resource, SpanCursor span, SpanFields fields) {
    String nodeId = fields.text(ProcessIdentity.NODE_ID);
    if (byResource.size() >= MAX_RESOURCES) {
      byResource.clear();
    }
    return byResource
        .computeIfAbsent(resource, any -> new HashMap<>())
        .computeIfAbsent(
            nodeId,
            any -> {
              ProcessIdentity process = queries.nodes().processOf(resource);
              queries.nodes().add(process, nodeId, span.startEpochNanos(), span.startEpochNanos());
              return nodes.computeIfAbsent(
                  queries.nodes().keyOf(process, nodeId),
                  key ->
                      hasRoom(nodes.size(), MAX_NODES, "nodes")
                          ? new Node(resource, nodeId, key.isNamed(), window.steps)
                          : null);
            });
  }

  /** Returns null for a node outside of the report's scope. */
  Node knownNodeOf(Span span) {
    return knownNode(span.resource(), NodeDirectory.nodeIdOf(span));
  }

  private Node knownNode(Resource resource, String nodeId) {
    return nodes.get(queries.nodes().keyOf(queries.nodes().processOf(resource), nodeId));
  }

  /** The start of a node's last span before a step; 0 if there is none. Sums show only its step. */
  long lastSpanBefore(Node node, int step) {
    long[] last = {node.lastBefore(step)};
    long end = window.timeOf(window.indexOf(last[0]) + 1) - 1;
    SpanColumns columns = new SpanColumns(Stream.of());
    if (last[0] > 0 && last[0] < end) {
      queries.observe(
          columns.projection(
              new TimeRange(last[0], end), new SpanPredicate.OnService(node.service()::equals)),
          inTime(
              span -> {
                String nodeId = columns.fieldsOf(span).text(ProcessIdentity.NODE_ID);
                if (node.equals(knownNode(span.series().resource(), nodeId))) {
                  last[0] = Math.max(last[0], span.startEpochNanos());
                }
              }));
    }
    return last[0];
  }

  Collection<Node> nodes() {
    return nodes.values();
  }

  /** The nodes of a node's service, including itself. Call it once all are known. */
  List<Node> replicasOf(Node node) {
    if (replicas.isEmpty()) {
      replicas.putAll(grouped(nodes().stream(), it -> List.of(it.mesh, it.service())));
    }
    return replicas.getOrDefault(List.of(node.mesh, node.service()), List.of(node));
  }

  /** Adds a fact, and returns it for its details. */
  Fact add(ChangeType type, Object key, Node node, long at, String text) {
    Fact fact = new Fact(type, key, node, at, text);
    if (hasRoom(facts.size(), MAX_FACTS, "changes")) {
      facts.add(fact);
    }
    return fact;
  }

  /** Notes that a source has data, and counts its subjects that are unchanged. */
  void observed(Source source, int unchangedSubjects) {
    unchanged.merge(source, unchangedSubjects, Integer::sum);
  }

  /** Keeps the order of the groups' first items. */
  static <T, K> Map<K, List<T>> grouped(Stream<T> all, Function<T, K> key) {
    return all.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /** Returns null if there are none. */
  static <T> T mostCommon(List<T> all, Function<T, Object> key) {
    Map<Object, Long> counts =
        all.stream().collect(Collectors.groupingBy(key, Collectors.counting()));
    return all.stream().max(Comparator.comparing(it -> counts.get(key.apply(it)))).orElse(null);
  }

  /** Names the nodes. Call it once all are known. */
  Function<Node, String> names() {
    NodeNames names =
        NodeNames.ofProcesses(queries, nodes().stream().map(each -> each.resource).toList());
    return node -> names.name(node.resource, node.nodeId);
  }
}
