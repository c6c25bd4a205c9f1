package io.meshspan.query.protocols;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.query.QueryService;
import io.meshspan.query.names.ConventionRegistry;
import io.meshspan.store.SpanCursor;
import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanProjection;
import io.meshspan.store.TimeRange;
import io.meshspan.store.TraceVisitor.Next;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.node.ProcessIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The attributes that a scan reads, for access by name. */
public final class SpanColumns {
  private static final Map<String, List<String>> DECLARED =
      ConventionRegistry.BUILT_IN
          .read()
          .path("spans")
          .propertyStream()
          .collect(
              Collectors.toMap(
                  Map.Entry::getKey,
                  span -> span.getValue().path("attributes").findValuesAsText("name")));

  private final List<String> keys;
  private final Map<String, Integer> indexes = new HashMap<>();

  /** Selects these attributes, and the span's own node ID. */
  public SpanColumns(Stream<String> keys) {
    this.keys = Stream.concat(Stream.of(ProcessIdentity.NODE_ID), keys).distinct().toList();
    this.keys.forEach(key -> indexes.put(key, indexes.size()));
  }

  /** Selects all attributes that the registry declares for spans with these names. */
  public static SpanColumns declaredFor(Set<String> names) {
    return new SpanColumns(names.stream().sorted().flatMap(name -> DECLARED.get(name).stream()));
  }

  /** Copies the declared attributes of a span with this name, so that they outlive its visit. */
  public static SpanFields copyOf(String name, SpanFields fields) {
    Map<String, AttributeValue> copy = new HashMap<>();
    DECLARED.get(name).forEach(key -> copy.put(key, fields.get(key)));
    return copy::get;
  }

  /** Copies the selected attributes as bounded texts. Any other is absent from the copy. */
  public SpanFields copy(SpanFields fields) {
    List<String> texts = keys.stream().map(fields::text).toList();
    return key -> {
      String text = indexes.containsKey(key) ? texts.get(indexes.get(key)) : "";
      return text.isEmpty() ? null : new AttributeValue.StringValue(text);
    };
  }

  /** Visits spans in any order. The visitor's arguments are valid only until it returns. */
  public void read(
      QueryService queries,
      TimeRange range,
      SpanPredicate wanted,
      BiConsumer<SpanCursor, SpanFields> visitor) {
    queries.observe(
        projection(range, wanted),
        span -> {
          visitor.accept(span, fieldsOf(span));
          return Next.CONTINUE;
        });
  }

  public List<String> keys() {
    return keys;
  }

  public SpanProjection projection(TimeRange range, SpanPredicate wanted) {
    return new SpanProjection(range, wanted, keys);
  }

  public SpanFields fieldsOf(SpanCursor span) {
    return key -> {
      Integer index = indexes.get(key);
      if (index == null) {
        throw new IllegalStateException("the scan reads " + keys + ", but not " + key);
      }
      return span.attribute(index).orElse(null);
    };
  }
}
