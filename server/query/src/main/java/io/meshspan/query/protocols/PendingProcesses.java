package io.meshspan.query.protocols;

import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.names.SpanNames;
import io.meshspan.model.runtime.Launch;
import io.meshspan.query.QueryService;
import io.meshspan.query.limits.Deadline;
import io.meshspan.query.names.FamilyClassifier;
import io.meshspan.store.SpanObserver;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Resource;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.node.ProcessIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Joins processes that did not know their node yet to the nodes that they were meant to be. */
public final class PendingProcesses {
  /** The spans of such processes. */
  public static final SpanPredicate SPANS =
      new SpanPredicate.OnName(FamilyClassifier::isRuntime)
          .and(new SpanPredicate.OnResource(each -> each.text(ProcessIdentity.NODE_ID).isEmpty()))
          .and(
              SpanPredicate.OnAttribute.ofText(
                  Set.of(SpanPredicate.Place.SPAN), AttributeNames.RUNTIME_NODE_PENDING, "true"));

  private static final SpanColumns COLUMNS =
      SpanColumns.declaredFor(Set.of(SpanNames.RUNTIME_STATUS));
  private static final long MARGIN = Duration.ofMinutes(30).toNanos();
  private static final int MAX_SENDERS = 10_000;

  private record Sender(Resource resource, Launch launch) {}

  private final Map<Sender, Resource> owners = new HashMap<>();
  private final Map<Resource, Long> lastHeard = new HashMap<>();

  /** Reads all meshes, since a process may learn its mesh together with its node. */
  public PendingProcesses(QueryService queries, TimeRange range) {
    Map<Sender, Long> pending = read(queries, range, SPANS);
    Function<Sender, Optional<Resource>> remembered =
        each -> queries.nodes().launchedAs(each.launch().id());
    List<Sender> known =
        pending.keySet().stream().map(remembered).allMatch(Optional::isPresent)
            ? List.of()
            : knownNewestFirst(queries, range.widenedBy(MARGIN));
    pending.forEach(
        (sender, at) -> {
          Optional<Resource> launched =
              remembered.apply(sender).or(() -> sameLaunch(sender, known));
          if (launched.isEmpty()
              && sender.launch().processKind().equals(EnumValues.RUNTIME_PROCESS_KIND_TOOL)) {
            return;
          }
          Resource owner = launched.orElseGet(() -> expected(sender, known));
          owners.put(sender, owner);
          if (queries.mesh().map(MeshId.of(owner)::equals).orElse(true)) {
            lastHeard.merge(owner, at, Math::max);
          }
        });
  }

  /** A resource that names the node of a span. It is the span's own unless that is pending. */
  public Resource ownerOf(Resource resource, Launch launch) {
    return owners.getOrDefault(new Sender(resource, launch), resource);
  }

  /** The owners in the query's mesh, each with the time of its newest pending span. */
  Map<Resource, Long> lastHeard() {
    return lastHeard;
  }

  private static Optional<Resource> sameLaunch(Sender sender, List<Sender> known) {
    String id = sender.launch().id();
    return known.stream()
        .filter(each -> !id.isEmpty() && each.launch().id().equals(id))
        .map(Sender::resource)
        .findFirst();
  }

  private static Resource expected(Sender sender, List<Sender> known) {
    // Of two attributes with one key, the first counts.
    List<Attribute> attributes = new ArrayList<>();
    attributes.add(Attribute.of(ProcessIdentity.NODE_ID, sender.launch().expectedNode()));
    clusterOf(sender.resource(), known)
        .ifPresent(name -> attributes.add(Attribute.of("service.namespace", name)));
    attributes.addAll(sender.resource().attributes());
    return new Resource(attributes);
  }

  /** If its service has one cluster, a server belongs to that, as in the diagnosis. */
  private static Optional<String> clusterOf(Resource pending, List<Sender> known) {
    MeshId own = MeshId.of(pending);

    List<String> clusters =
        known.stream()
            .map(Sender::resource)
            .filter(each -> each.service().equals(pending.service()))
            .filter(each -> Launch.mayJoin(own, pending.service(), MeshId.of(each)))
            .flatMap(each -> each.text("service.namespace").stream())
            .distinct()
            .toList();
    return clusters.size() == 1 ? Optional.of(clusters.get(0)) : Optional.empty();
  }

  private static List<Sender> knownNewestFirst(QueryService queries, TimeRange range) {
    Map<Sender, Long> all =
        read(queries, range, new SpanPredicate.OnName(SpanNames.RUNTIME_STATUS::equals));
    return all.keySet().stream()
        .filter(each -> !each.launch().isPending())
        .sorted(Comparator.comparing(all::get, Comparator.reverseOrder()))
        .toList();
  }

  private static Map<Sender, Long> read(
      QueryService queries, TimeRange range, SpanPredicate spans) {
    Map<Sender, Long> senders = new HashMap<>();
    Deadline deadline = queries.deadline(10);
    queries
        .inAllMeshes()
        .observe(
            COLUMNS.projection(range, spans),
            SpanObserver.asLongAs(
                () -> !deadline.isExpired(),
                span -> {
                  Launch launch = Launch.read(COLUMNS.fieldsOf(span));
                  senders.merge(
                      new Sender(span.series().resource(), launch),
                      span.startEpochNanos(),
                      Math::max);
                  return senders.size() < MAX_SENDERS ? Next.CONTINUE : Next.STOP;
                }));
    return senders;
  }
}
