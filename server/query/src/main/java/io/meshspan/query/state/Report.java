package io.meshspan.query.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.meshspan.model.Json;
import io.meshspan.model.consumers.SpanFields;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import io.meshspan.store.node.MeshId;
import java.util.Optional;

/**
 * A span that reports a state, with the attributes that the registry declares.
 *
 * @param node its name without the mesh, so that it matches the IDs in attributes
 */
public record Report(
    String node,
    MeshId mesh,
    @Json.UnixNano long start,
    long durationNanos,
    TraceId trace,
    @JsonIgnore SeriesKey series,
    @JsonIgnore SpanFields fields)
    implements SpanFields {
  @Override
  public AttributeValue get(String key) {
    return fields.get(key);
  }

  boolean is(String name) {
    return series.name().equals(name);
  }

  boolean hasError() {
    return series.status() == Status.Code.ERROR;
  }

  Optional<Double> finite(String key) {
    return Optional.of(decimal(key)).filter(Double::isFinite);
  }
}
