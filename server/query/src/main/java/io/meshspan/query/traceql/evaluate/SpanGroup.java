package io.meshspan.query.traceql.evaluate;

import io.meshspan.store.model.Attribute;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * A spanset within a pipeline.
 *
 * @param attributes of the set: the values it is grouped by, and aggregates
 */
public record SpanGroup(BitSet spans, List<Attribute> attributes) {
  public SpanGroup {
    attributes = List.copyOf(attributes);
  }

  SpanGroup with(Attribute more) {
    List<Attribute> all = new ArrayList<>(attributes);
    all.removeIf(each -> each.key().equals(more.key()));
    all.add(more);
    return new SpanGroup(spans, all);
  }
}
