package io.meshspan.query.traceql;

import io.meshspan.query.traceql.ast.Field;
import io.meshspan.query.traceql.ast.Value;
import io.meshspan.query.traceql.evaluate.FieldResolver;
import io.meshspan.query.traceql.evaluate.SpanGroup;
import io.meshspan.query.traceql.evaluate.TraceTree;
import io.meshspan.query.traceql.evaluate.ValueFormat;
import io.meshspan.query.traceql.parse.ExpressionParser;
import io.meshspan.query.traceql.parse.Token;
import io.meshspan.query.traceql.parse.TokenStream;
import io.meshspan.query.traceql.parse.TraceQlException;
import io.meshspan.query.traceql.plan.ColumnScanPlan;
import io.meshspan.store.SeriesKey;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Trace;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A field whose values can be listed for completion. */
public final class TagField {
  private final Field field;

  private TagField(Field field) {
    this.field = field;
  }

  /**
   * A value as it appears in a query.
   *
   * @param type {@code string}, {@code int}, {@code float}, {@code bool} or {@code keyword}
   * @param text strings have no quotes
   */
  public record TagValue(String type, String text) {}

  /**
   * Parses a name such as {@code resource.service.name}, {@code .http.route} or {@code status}.
   *
   * @throws TraceQlException if it is invalid
   */
  public static TagField parse(String name) {
    TokenStream tokens = new TokenStream(name);
    Field field = new ExpressionParser(tokens).field();
    if (tokens.peek().kind() != Token.Kind.END) {
      throw tokens.expected("the end of the name");
    }
    return new TagField(field);
  }

  /**
   * Returns the values on the matching spans of a trace. A name without a scope is searched in all
   * scopes. Fields such as ids and durations have no values, since they are different for nearly
   * every span.
   */
  public Set<TagValue> values(TraceQl query, Trace trace) {
    if (isUnique()) {
      return Set.of();
    }
    TraceTree index = new TraceTree(trace);
    FieldResolver fields = new FieldResolver(index);
    Set<TagValue> found = new LinkedHashSet<>();
    for (SpanGroup group : query.groups(index, fields)) {
      for (Field each : scoped()) {
        group.spans().stream().forEach(i -> add(fields.of(each, i), found));
      }
    }
    return found;
  }

  /** Whether nearly every span has a different value. */
  boolean isUnique() {
    return field instanceof Field.Intrinsic intrinsic && intrinsic.isUnique();
  }

  boolean isOfAnyScope() {
    return field instanceof Field.OfScope of && of.scope() == Field.Scope.ANY;
  }

  /**
   * Whether the store's columns contain the field. For attributes without a scope, those of events
   * and links are missing.
   */
  boolean isInColumns() {
    return ColumnScanPlan.isInColumns(field);
  }

  /** The key, if the field can be a span attribute. */
  Optional<String> spanAttributeKey() {
    return ColumnScanPlan.isSpanAttribute(field)
        ? Optional.of(((Field.OfScope) field).name())
        : Optional.empty();
  }

  /** Adds the values that all spans with this series key share. */
  void addShared(SeriesKey key, Set<TagValue> to) {
    FieldResolver fields = ColumnScanPlan.fieldsOf(key);
    for (Field each : scoped()) {
      add(fields.of(each, 0), to);
    }
  }

  private List<Field> scoped() {
    if (field instanceof Field.OfScope of && of.scope() == Field.Scope.ANY) {
      return Arrays.stream(Field.Scope.values())
          .filter(scope -> scope != Field.Scope.ANY)
          .map(scope -> (Field) new Field.OfScope(scope, of.name()))
          .toList();
    }
    return List.of(field);
  }

  static void add(Value value, Set<TagValue> to) {
    if (value instanceof Value.MultiValue many) {
      many.present().forEach(each -> add(each, to));
    } else if (!(value instanceof Value.NilValue)) {
      AttributeValue attribute = ValueFormat.attribute(value);
      to.add(new TagValue(type(value), attribute.text()));
    }
  }

  private static String type(Value value) {
    if (value instanceof Value.IntValue) {
      return "int";
    }
    if (value instanceof Value.FloatValue) {
      return "float";
    }
    if (value instanceof Value.BooleanValue) {
      return "bool";
    }
    return value instanceof Value.TextValue ? "string" : "keyword";
  }

  /** The names of all intrinsic fields that can be listed, sorted. */
  public static List<String> intrinsics() {
    return Field.Intrinsic.names();
  }
}
