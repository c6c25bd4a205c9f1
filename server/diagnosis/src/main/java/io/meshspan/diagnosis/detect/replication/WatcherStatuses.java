package io.meshspan.diagnosis.detect.replication;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Presence;
import io.meshspan.diagnosis.topology.node.SenderSummary;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.EnumValues;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** For each mesh, the status of a watcher that reads it, else the latest one. */
public final class WatcherStatuses {
  static final long RECENT = 20 * Times.SECOND;

  private static final int MAX_MESHES = 1_000;
  private static final int MAX_GAPS = 30;

  /**
   * A watcher's status.
   *
   * @param span empty if only an earlier run of the backend has heard the watcher
   * @param readAt when a watcher last read the cluster
   */
  record Status(
      MeshId mesh, String service, long period, Optional<Span> span, long at, long readAt) {
    String text(String key) {
      return span.map(each -> SpanFields.of(each).text(key)).orElse("");
    }

    boolean is(String state) {
      return text(AttributeNames.MESH_WATCHER_STATE).equals(state);
    }

    boolean hasStopped() {
      return is(EnumValues.MESH_WATCHER_STATE_STOPPED);
    }

    boolean isOlderThan(long least, long now) {
      return now - at > Math.max(least, 4 * period);
    }

    boolean isReading(long now) {
      return is(EnumValues.MESH_WATCHER_STATE_CONNECTED) && !isOlderThan(RECENT, now);
    }

    /** A watcher that has stopped leaves its cluster running, and unseen. */
    Presence presence(long now) {
      return isReading(now) ? Presence.SENDING : Presence.SILENT;
    }

    List<SpanRef> evidence() {
      return span.stream().map(each -> SpanRef.of(each, "watcher")).toList();
    }
  }

  private final BoundedMap<MeshId, Status> byMesh;
  private long changes;

  WatcherStatuses(Runnable onDropped) {
    byMesh = new BoundedMap<>(MAX_MESHES, Status::at, onDropped);
  }

  public void onStatus(Span span, long now) {
    MeshId mesh = MeshId.of(span.resource());
    Status old = byMesh.get(mesh);
    if (old != null
        && old.isReading(now)
        && !old.span().orElseThrow().resource().equals(span.resource())) {
      return;
    }
    SpanFields fields = SpanFields.of(span);
    boolean hasRead =
        fields
            .text(AttributeNames.MESH_WATCHER_STATE)
            .equals(EnumValues.MESH_WATCHER_STATE_CONNECTED);
    Status next =
        new Status(
            mesh,
            span.service(),
            fields.nanos(AttributeNames.MESH_WATCHER_PERIOD),
            Optional.of(span),
            now,
            hasRead || old == null ? now : old.readAt());
    changes += old == null || old.hasStopped() != next.hasStopped() ? 1 : 0;
    byMesh.put(mesh, next, now);
  }

  Optional<Status> of(MeshId mesh) {
    return Optional.ofNullable(byMesh.get(mesh));
  }

  Stream<Status> all() {
    return byMesh.values().stream();
  }

  void removeIf(Predicate<Status> isOver) {
    changes += byMesh.values().removeIf(isOver) ? 1 : 0;
  }

  /** The meshes whose watcher {@link WatcherRule#forget} would forget. */
  public Stream<MeshId> meshes() {
    return all().map(Status::mesh);
  }

  /** Grows whenever a watcher starts or stops. */
  public long changes() {
    return changes;
  }

  /** Each watcher as a sender of its cluster. */
  public Stream<SenderSummary> summaries(long now) {
    return all()
        .map(
            each ->
                new SenderSummary(
                    each.mesh(),
                    each.service(),
                    true,
                    each.presence(now),
                    each.readAt(),
                    List.of(),
                    0,
                    0,
                    false));
  }

  /** What the watchers cannot read, in their own sentences. */
  public Stream<String> gaps() {
    return all()
        .flatMap(each -> each.span().stream())
        .flatMap(each -> SpanFields.of(each).texts(AttributeNames.MESH_WATCHER_GAPS).stream())
        .map(gap -> CodeNames.line(gap, SpanFields.MAX_TEXT))
        .distinct()
        .limit(MAX_GAPS);
  }

  /** The number of facts that a mesh's watcher cannot read now, if there are any. */
  public Optional<Figure> gapsOf(MeshId mesh, long now) {
    return of(mesh)
        .filter(each -> each.isReading(now))
        .flatMap(Status::span)
        .flatMap(
            span -> {
              int count = SpanFields.of(span).texts(AttributeNames.MESH_WATCHER_GAPS).size();
              boolean isIncomplete =
                  Boolean.parseBoolean(
                      Attributes.text(span, AttributeNames.MESH_WATCHER_INCOMPLETE));
              return count == 0
                  ? Optional.empty()
                  : Optional.of(
                      Figure.of(Figure.Name.GAPS, count, Figure.count(count, "fact"))
                          .when(isIncomplete, Figure.Level.INCOMPLETE, "Only partly watched"));
            });
  }

  /** The watchers that have not announced a stop. */
  public ArrayNode toJson(long now) {
    ArrayNode json = JsonNodeFactory.instance.arrayNode();
    all()
        .filter(each -> !each.hasStopped())
        .forEach(
            each ->
                json.addObject()
                    .put("mesh", each.mesh().name())
                    .put("service", each.service())
                    .put("period", each.period())
                    .put("unreadFor", Math.max(0, now - each.readAt())));
    return json;
  }

  /** Waits for the watchers of an earlier run of the backend, as if each had just been heard. */
  public void restore(JsonNode json, long now) {
    for (JsonNode each : json) {
      Status status =
          new Status(
              new MeshId(each.required("mesh").asText()),
              each.required("service").asText(),
              each.required("period").asLong(),
              Optional.empty(),
              now,
              now - each.required("unreadFor").asLong());
      var unused = byMesh.getOrAdd(status.mesh(), any -> status, now);
    }
  }
}
