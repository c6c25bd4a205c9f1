package io.meshspan.backend.diagram;

import io.meshspan.query.traceql.TraceQl;
import io.meshspan.store.TimeRange;
import io.meshspan.store.node.MeshId;
import java.util.Optional;

/**
 * Which spans of a time range a diagram shows. Without a filter, they are those of protocols.
 *
 * @param group such as a Raft group's ID, or a CRDT's key
 */
public record DiagramQuery(
    TimeRange range,
    Optional<MeshId> mesh,
    Optional<String> family,
    Optional<String> group,
    Optional<TraceQl> filter) {}
