package io.meshspan.store.clickhouse;

import io.meshspan.store.SpanPredicate;
import io.meshspan.store.SpanPredicate.OnAttribute;
import io.meshspan.store.SpanPredicate.Place;
import io.meshspan.store.SpanRollup;
import io.meshspan.store.TimeRange;
import io.meshspan.store.ValueBound;
import io.meshspan.store.model.Span;
import io.meshspan.store.node.MeshId;
import io.meshspan.store.segment.EnumCodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@link SpanPredicate} split into a WHERE clause on the table of spans and a residual that runs
 * in Java.
 *
 * @param where selects all matching spans, and possibly others
 * @param residual the conditions that a selected span must also meet
 * @param keys the keys of the {@link FieldColumns} that the residual reads
 * @param isResidualPerSpan whether the residual reads the duration, start or parent
 */
record SqlCondition(
    String where, List<SpanPredicate> residual, Set<String> keys, boolean isResidualPerSpan) {
  private static final String TRUE = "1";
  private static final String FALSE = "0";

  /** Only these patterns are pushed down; others may differ between ClickHouse's RE2 and RE2/J. */
  private static final Predicate<String> IS_PLAIN_REGEX =
      Pattern.compile("(?:[ -\\[\\]-~]|\\\\[dDsSwW\\p{Punct}])*+")
          .asMatchPredicate()
          .and(pattern -> !pattern.contains("(?"));

  static SqlCondition of(SpanPredicate predicate, QuerySession session, Sql sql) {
    Translator translator = new Translator(session, sql);
    List<String> parts = new ArrayList<>();
    List<SpanPredicate> residual = new ArrayList<>();
    Set<String> keys = new TreeSet<>();
    boolean isResidualPerSpan = false;
    for (SpanPredicate each : conjuncts(predicate).toList()) {
      translator.reset();
      parts.add(translator.translate(each));
      if (!translator.isExact) {
        residual.add(each);
        keys.addAll(translator.keys);
        isResidualPerSpan |= translator.isPerSpan;
      }
    }
    return new SqlCondition(all(parts), residual, keys, isResidualPerSpan);
  }

  /** Returns a condition that selects the spans that start in a range. */
  static String during(TimeRange range) {
    return "minute BETWEEN "
        + SpanRollup.minuteOf(Math.max(1, range.startEpochNanos()))
        + " AND "
        + SpanRollup.minuteOf(Math.max(1, range.endEpochNanos()))
        + " AND start BETWEEN "
        + range.startEpochNanos()
        + " AND "
        + range.endEpochNanos();
  }

  boolean matchesNothing() {
    return where.equals(FALSE);
  }

  boolean test(Span partial) {
    for (SpanPredicate each : residual) {
      if (!each.test(partial)) {
        return false;
      }
    }
    return true;
  }

  private static Stream<SpanPredicate> conjuncts(SpanPredicate predicate) {
    if (predicate instanceof SpanPredicate.WithRelative related) {
      return conjuncts(related.self());
    }
    return predicate instanceof SpanPredicate.All all
        ? all.of().stream().flatMap(SqlCondition::conjuncts)
        : Stream.of(predicate);
  }

  private static String all(List<String> parts) {
    return join(parts, " AND ", TRUE, FALSE);
  }

  private static String any(List<String> parts) {
    return join(parts, " OR ", FALSE, TRUE);
  }

  private static String join(List<String> parts, String operator, String neutral, String decisive) {
    List<String> needed = parts.stream().filter(each -> !each.equals(neutral)).toList();
    if (needed.contains(decisive) || needed.isEmpty()) {
      return needed.isEmpty() ? neutral : decisive;
    }
    return needed.size() == 1 ? needed.get(0) : "(" + String.join(operator, needed) + ")";
  }

  private static final class Translator {
    private final QuerySession session;
    private final Sql sql;
    private final Set<String> keys = new HashSet<>();
    private Catalog.Content catalog;
    private boolean isExact;
    private boolean isPerSpan;

    Translator(QuerySession session, Sql sql) {
      this.session = session;
      this.sql = sql;
    }

    void reset() {
      keys.clear();
      isExact = true;
      isPerSpan = false;
    }

    String translate(SpanPredicate predicate) {
      if (predicate instanceof SpanPredicate.All all) {
        boolean wasExact = isExact;
        String where = all(all.of().stream().map(this::translate).toList());
        isExact |= wasExact && where.equals(FALSE);
        return where;
      } else if (predicate instanceof SpanPredicate.Not not) {
        var unused = translate(not.of()); // collects the keys that the residual reads
        isExact = false;
        return TRUE;
      } else if (predicate instanceof SpanPredicate.Any any) {
        return any(any.of().stream().map(this::translate).toList());
      } else if (predicate instanceof SpanPredicate.WithRelative related) {
        return translate(related.self());
      } else if (predicate instanceof SpanPredicate.OnName name) {
        return names(name.accepts());
      } else if (predicate instanceof SpanPredicate.OnService service) {
        return sources(source -> service.accepts().test(source.resource().service()));
      } else if (predicate instanceof SpanPredicate.OnResource resource) {
        return sources(source -> resource.accepts().test(source.resource()));
      } else if (predicate instanceof SpanPredicate.OnScope scope) {
        return sources(source -> scope.accepts().test(source.scope()));
      } else if (predicate instanceof SpanPredicate.OnKind kind) {
        return codes("kind", EnumCodes.KINDS, kind.accepted());
      } else if (predicate instanceof SpanPredicate.OnStatus status) {
        return codes("status", EnumCodes.STATUSES, status.accepted());
      } else if (predicate instanceof SpanPredicate.OnText text) {
        keys.add(FieldColumns.keyOf(text.field()));
        return text.text().isEmpty()
            ? FALSE
            : fields(List.of(FieldColumns.keyOf(text.field())), Set.of(text.text()));
      } else if (predicate instanceof OnAttribute attribute) {
        return attribute(attribute);
      }
      isPerSpan = true;
      if (predicate instanceof SpanPredicate.OnDuration duration) {
        isExact &= duration.residual().isEmpty();
        return "(nanos BETWEEN " + duration.minNanos() + " AND " + duration.maxNanos() + ")";
      }
      return predicate instanceof SpanPredicate.OnStart start
          ? "(" + during(start.range()) + ")"
          : "parent_id = 0";
    }

    private <T> String codes(String column, List<T> all, Set<T> accepted) {
      return accepted.isEmpty()
          ? FALSE
          : column
              + " IN "
              + sql.numbers(accepted.stream().map(each -> (long) all.indexOf(each)).toList());
    }

    /** Returns false if the catalog is too large to be used. */
    private boolean readCatalog() {
      catalog = catalog == null ? session.catalog() : catalog;
      isExact &= catalog.isComplete();
      return catalog.isComplete();
    }

    private String names(Predicate<String> accepts) {
      if (!readCatalog()) {
        return TRUE;
      }
      List<String> accepted = catalog.names().stream().filter(accepts).toList();
      return accepted.isEmpty() ? FALSE : "name IN " + sql.set(accepted);
    }

    private String sources(Predicate<SpanSource> accepts) {
      if (!readCatalog()) {
        return TRUE;
      }
      List<Long> ids = new ArrayList<>();
      Set<String> meshes = new HashSet<>();
      catalog
          .sources()
          .forEach(
              (id, source) -> {
                if (accepts.test(source)) {
                  ids.add(id);
                  meshes.add(MeshId.of(source.resource()).name());
                }
              });
      // The mesh is in the primary key.
      return ids.isEmpty()
          ? FALSE
          : "(mesh IN " + sql.set(meshes) + " AND source IN " + sql.numbers(ids) + ")";
    }

    private String attribute(OnAttribute attribute) {
      List<String> parts = new ArrayList<>();
      List<String> fields = new ArrayList<>();
      for (Place place : Place.values()) {
        if (!attribute.places().contains(place)) {
          continue;
        }
        switch (place) {
          case RESOURCE ->
              parts.add(sources(source -> attribute.test(source.resource().attributes())));
          case SCOPE -> parts.add(sources(source -> attribute.test(source.scope().attributes())));
          default -> fields.add(FieldColumns.keyOf(place, attribute.key()));
        }
      }
      if (!fields.isEmpty()) {
        isExact = false;
        keys.addAll(fields);
        parts.add(within(fields, attribute.bound()));
      }
      return any(parts);
    }

    private String within(List<String> fields, ValueBound bound) {
      // The stored text of an array or map is not its JSON.
      if (bound instanceof ValueBound.TextIn in
          && in.texts().stream().noneMatch(text -> text.startsWith("[") || text.startsWith("{"))) {
        return fields(fields, in.texts());
      }
      String keyArray = sql.array(fields);
      String hasKey = "hasAny(keys, " + keyArray + ")";
      String value;
      if (bound instanceof ValueBound.NumberRange range) {
        value =
            "ifNull(toFloat64OrNull(v) BETWEEN "
                + number(range.min())
                + " AND "
                + number(range.max())
                + ", 0)";
      } else if (bound instanceof ValueBound.Regex regex && IS_PLAIN_REGEX.test(regex.pattern())) {
        value =
            "(t = "
                + FieldColumns.NESTED
                + " OR match(v, "
                + sql.text("(?s)^(?:" + regex.pattern() + ")$")
                + "))";
      } else {
        return hasKey;
      }
      return "("
          + hasKey
          + " AND arrayExists((k, t, v) -> has("
          + keyArray
          + ", k) AND "
          + value
          + ", keys, types, texts))";
    }

    /** Sends the double's bits, because ClickHouse may round a decimal literal differently. */
    private static String number(double value) {
      return "reinterpretAsFloat64(toInt64(" + Double.doubleToLongBits(value) + "))";
    }

    private String fields(List<String> fields, Set<String> texts) {
      String textArray = sql.array(texts);
      // The first condition lets the Bloom filter skip rows.
      return "(hasAny(texts, "
          + textArray
          + ") AND arrayExists((k, v) -> has("
          + sql.array(fields)
          + ", k) AND has("
          + textArray
          + ", v), keys, texts))";
    }
  }
}
